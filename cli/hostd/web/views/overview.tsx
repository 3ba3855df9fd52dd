// The first view: the key figures, the current problems, the resources and nodes, and the latest failovers.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import { FailoverPanel } from "../charts/failovers";
import { PlacementPanel, usePlacement } from "../charts/placement";
import type { Resource } from "../model";
import { fencingStatus } from "../parts/fence";
import { Heading, Panel } from "../parts/layout";
import { NodeName } from "../parts/names";
import { NodeTable } from "../parts/node_table";
import { ResourceTable } from "../parts/resource_table";
import { canFailOver, hasProblem, isActive, isFenceDevice, isUnchecked, treesOf } from "../parts/resources";
import { resourceTone, Sign, type Tone } from "../parts/signs";
import { Troubles } from "../parts/troubles";
import { app } from "../store";
import { number, say, type Word } from "../words";

const Tile = ({ route, title, tone, value, note }: { route: string; title: Word; tone: Tone; value: ComponentChildren; note: ComponentChildren }) => (
  <li><a href={`#/${route}`}><span>{say(title)}<Sign tone={tone} /></span><b>{value}</b><small>{note}</small></a></li>
);

const ratio = (part: number, all: number) => `${number(part)} / ${number(all)}`;

function Tiles() {
  const state = app.state!, { cluster, nodes, resources } = state;
  const online = nodes.filter((one) => one.state === "online").length;
  const enabled = resources.filter((one) => one.state !== "disabled"), active = enabled.filter(isActive).length;
  const problems = resources.filter((one) => hasProblem(one, state));
  // A resource that is down has no forecast, and counts as not ready.
  const isDown = (one: Resource) => !isFenceDevice(one) && ["failed", "blocked", "stopped", "unknown"].includes(one.state);
  const forecast = resources.filter((one) => isDown(one) || (one.if_fails.length && one.takeover));
  const possible = forecast.filter((one) => !isDown(one) && canFailOver(one)), blocked = forecast.length - possible.length;
  const unchecked = possible.filter((one) => isUnchecked(one.takeover)).length, ready = possible.length - unchecked;
  const fencing = fencingStatus(state);
  return (
    <ul class="tiles">
      <Tile route="nodes" title="tile.nodes" value={ratio(online, nodes.length)} note={cluster.dc && say("tile.dc", { node: <NodeName of={cluster.dc} /> })}
        tone={nodes.some((one) => one.state === "unclean") ? "bad" : online < nodes.length ? "warn" : "good"} />
      <Tile route="resources" title="tile.resources" value={ratio(active, enabled.length)} note={say("tile.problems", { count: problems.length })}
        tone={problems.some((one) => resourceTone[one.state] === "bad") ? "bad" : problems.length ? "warn" : active < enabled.length ? "busy" : "good"} />
      <Tile route="resources" title="tile.failover" value={ratio(ready, forecast.length)}
        note={unchecked && !blocked ? say("tile.unchecked", { count: unchecked }) : say("tile.not_ready", { count: blocked })}
        tone={cluster.verdict === "down" ? "bad" : blocked ? "warn" : !forecast.length || unchecked ? "idle" : "good"} />
      <Tile route="nodes" title="tile.quorum" value={cluster.all_votes ? ratio(cluster.votes, cluster.all_votes) : "–"}
        tone={!cluster.quorate ? "bad" : cluster.may_fail ? "good" : "warn"} note={say(cluster.quorate ? "tile.tolerated" : "page.no_quorum", { count: cluster.may_fail })} />
      <Tile route="fencing" title="view.fencing" tone={fencing.tone} value={say(fencing.label)} note={say("tile.devices", { count: fencing.devices })} />
    </ul>
  );
}

function Dashboard() {
  const placement = usePlacement();
  return (
    <Fragment>
      <Panel id="resources" title="view.resources"><ResourceTable trees={treesOf(app.state!)} pageSize={8} /></Panel>
      <Panel id="nodes" title="view.nodes"><NodeTable /></Panel>
      <PlacementPanel query={placement} resources={app.state!.resources} pageSize={8} />
      <FailoverPanel query={placement} pageSize={5} />
    </Fragment>
  );
}

export function Overview() {
  // A host on which the cluster is stopped knows nothing about resources and nodes.
  const isRunning = app.state!.nodes.length > 0;
  return (
    <Fragment>
      <Heading title="view.overview"><span class="aside">{say("now.seen_from", { host: <NodeName of={app.state!.host} /> })}</span></Heading>
      {isRunning && <Tiles />}
      <Troubles urgent />
      <Troubles urgent={false} />
      {isRunning && <Dashboard />}
    </Fragment>
  );
}
