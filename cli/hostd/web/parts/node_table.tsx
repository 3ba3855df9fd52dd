// The table of nodes, with the effect that the failure of each node would have.
import { h, Fragment } from "preact";
import type { ClusterNode } from "../model";
import { FenceActs } from "./fence";
import { Badge, RowButton } from "./layout";
import { NodeList, NodeName } from "./names";
import { canFailOver } from "./resources";
import { nodeTone } from "./signs";
import { actionColumn, Table } from "./table";
import { app, change, may, propose, serverNow } from "../store";
import { clock, number, say, span } from "../words";

/** Returns the time of an administrator's change, or the age of a failure. */
function since({ state, since, is_lost }: ClusterNode) {
  if (state === "online" || !since) return null;
  if (state === "standby" || state === "maintenance") return say("map.since", { time: clock(since) });
  return say(is_lost ? "map.lost" : "now.for", { time: span(serverNow() - since) });
}

function failoverTargets({ name }: ClusterNode) {
  const affected = app.state!.resources.filter((one) => one.if_fails.some(({ node }) => node === name));
  const count = affected.filter((one) => !canFailOver(one)).length;
  if (count) return <Badge tone="warn">{say("nodes.without_target", { count, all: affected.length })}</Badge>;
  return affected.length > 0 && <NodeList of={affected.flatMap((one) => one.if_fails.map(({ to }) => to))} />;
}

const links = ({ name, links }: ClusterNode) => name === app.state!.host ? <span class="aside">{say("nodes.local")}</span>
  : links && <span class={links.up < links.all ? "alarm" : ""}>{say("nodes.links", { up: links.up, all: links.all })}</span>;

const watchdog = ({ watchdog }: ClusterNode) =>
  watchdog && <span class={["hardware", "best_effort", "arming"].includes(watchdog) ? "" : "alarm"}>{say(`watchdog.${watchdog}`)}</span>;

function buttons({ name: node, short, state }: ClusterNode) {
  const isMember = state === "online" || state === "standby" || state === "maintenance";
  const order = (action: "standby" | "unstandby" | "maintenance" | "unmaintenance") =>
    <RowButton label={`act.${action}`} subject={short} onClick={() => propose({ do: action, node })} />;
  const power = (verb: "start" | "stop") =>
    may("admin") && <RowButton label={`act.${verb}`} subject={short} onClick={() => change({ power: { node, verb } })} />;
  return (
    <Fragment>
      {isMember && order(state === "online" ? "standby" : state === "standby" ? "unstandby" : "unmaintenance")}
      {state === "online" && order("maintenance")}
      {isMember ? power("stop") : state === "offline" && power("start")}
      <FenceActs node={node} isQuiet />
    </Fragment>
  );
}

export function NodeTable() {
  const { nodes } = app.state!;
  return (
    <Table name="nodes" rows={nodes} keyOf={(node) => node.name} attributesOf={(node) => ({ "data-node": node.name })} columns={[
      ["column.node", (node) => <Fragment><NodeName of={node.name} /> {node.is_dc && <span class="tag">{say("map.leads")}</span>}</Fragment>],
      ["column.state", (node) => <Fragment><Badge tone={nodeTone[node.state]}>{say(`node.${node.state}`)}</Badge><small>{since(node)}</small></Fragment>],
      ["view.resources", (node) => number(node.running), "number"],
      ["column.failover_target", failoverTargets],
      ["column.links", links],
      nodes.some((node) => node.watchdog) && ["column.watchdog", watchdog],
      may("operating") && actionColumn(buttons),
    ]} />
  );
}
