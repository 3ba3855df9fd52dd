// The nodes with their actions, the resources on each node, and the latency of the links.
import { h, Fragment } from "preact";
import { useMemo } from "preact/hooks";
import { nodeClass, Swatch } from "../charts/axis";
import { LatencyPanel } from "../charts/latency";
import type { Resource } from "../model";
import { Heading, Panel } from "../parts/layout";
import { Name, NodeName } from "../parts/names";
import { NodeTable } from "../parts/node_table";
import { cloneOf, moveRequest, placesOf, replicaNodes } from "../parts/resources";
import { resourceTone, Sign } from "../parts/signs";
import { usePage } from "../parts/table";
import { app, may, propose } from "../store";
import { say } from "../words";

const DRAGGED = "application/x-relevo-resource";

function Card({ resource: { id, state } }: { resource: Resource }) {
  const move = may("operating") && moveRequest(app.state!, id);
  // A switchover moves the promoted role, so only the promoted instance can be dragged.
  const canDrag = Boolean(move && (move.do === "move" || state === "promoted"));
  return (
    <a class="card" data-row data-resource={id} href={`#/resource/${encodeURIComponent(id)}`} draggable={canDrag}
      onDragStart={(event) => canDrag && event.dataTransfer?.setData(DRAGGED, id)}>
      <Sign tone={resourceTone[state]} /><Name of={id} /><small>{say(`state.${state}`)}</small>
    </a>
  );
}

/** Dropping a card opens the same preview as `Move...` or `Switch over...`. */
const dropTarget = (node: string) => ({
  "data-drop": node,
  onDragOver: (event: DragEvent) => event.dataTransfer?.types.includes(DRAGGED) && event.preventDefault(),
  onDrop: (event: DragEvent) => {
    const move = moveRequest(app.state!, event.dataTransfer?.getData(DRAGGED) ?? "");
    if (!move) return;
    event.preventDefault();
    // If the target of a switchover has no replica, the dialog asks for another node.
    propose({ ...move, node: move.do === "move" || replicaNodes(cloneOf(app.state!, move.resource!)).includes(node) ? node : "" });
  },
});

/** Lists the resources on a node. Without a node, it lists those that run nowhere. */
function Cards({ node }: { node?: string }) {
  const { resources } = app.state!;
  const here = useMemo(() => resources.filter((one) => (node ? placesOf(one).includes(node) : !placesOf(one).length)), [resources]);
  const [page, pager] = usePage(here, 10);
  if (!node && !here.length) return null;
  return (
    <div {...(node && dropTarget(node))}>
      <h3>{node ? <Fragment><Swatch colour={nodeClass(node)} /><NodeName of={node} /></Fragment> : say("map.nowhere")}</h3>
      {page.map((one) => <Card key={`${one.id}/${one.copy}`} resource={one} />)}
      {!here.length && <p class="aside">{say("map.nothing")}</p>}
      {pager}
    </div>
  );
}

export const Nodes = () => (
  <Fragment>
    <Heading title="view.nodes">{may("admin") && <a class="button" href="#/settings/hosts">{say("nodes.add")}</a>}</Heading>
    <div class="panel"><NodeTable /></div>
    <Panel id="by-node" title="nodes.resources" about={may("operating") && say("nodes.drag")}>
      <div class="board">{app.state!.nodes.map(({ name }) => <Cards key={name} node={name} />)}<Cards /></div>
    </Panel>
    {app.state!.nodes.length > 1 && <LatencyPanel />}
  </Fragment>
);
