// What is known of a resource besides its place: how it came there, and who takes over.
import { h } from "preact";
import type { Resource } from "../model";
import { NodeName } from "./names";
import { MoveText } from "./told";
import { app } from "../store";
import { clock, say, seconds } from "../words";

/** `isShort`: only what must be known. The rest stands on the resource's own page, and with its node. */
export function Facts({ resource, isShort = false }: { resource: Resource; isShort?: boolean }) {
  const move = isShort ? null : resource.last_move;
  // Where the votes are the reason, the same holds for all.
  const shown = resource.if_fails.filter((one) => !isShort || (!one.to && app.state!.cluster.may_fail > 0));
  if (!move && !shown.length) return null;
  return (
    <dl class="facts">
      {move && <div><dt>{say("now.last_move")}</dt><dd>{clock(move.at)} <MoveText move={move} /></dd></div>}
      {shown.map(({ node, to, about_ms }) => (
        <div key={node}>
          <dt>{say("now.if_fails", { node: <NodeName of={node} /> })}</dt>
          <dd class={to ? "" : "alarm"}>
            {to ? say("now.takes", { node: <NodeName of={to} />, time: seconds(about_ms) }) : say("now.no_failover")}
          </dd>
        </div>
      ))}
    </dl>
  );
}
