// Resources as rows, nodes as columns. A card glides to the column that it moves to. On a narrow screen each node is a list.
import { h, Fragment } from "preact";
import { useLayoutEffect, useRef, useState, useEffect } from "preact/hooks";
import type { ClusterNode, Resource } from "../model";
import { FenceActs } from "../parts/fence";
import { useKept } from "../parts/kept";
import { Name, NodeName } from "../parts/names";
import { placesOf } from "../parts/resources";
import { nodeTone, resourceTone, Sign } from "../parts/signs";
import { Reason } from "../parts/told";
import { app, change, may, propose, serverNow } from "../store";
import { byName, clock, number, say, span, text } from "../words";

const GLIDE_MS = 450;
const NARROW = "(max-width: 600px)";

function useNarrow() {
  const [isNarrow, set] = useState(matchMedia(NARROW).matches);
  useEffect(() => {
    const query = matchMedia(NARROW);
    const follow = () => set(query.matches);
    query.addEventListener("change", follow);
    return () => query.removeEventListener("change", follow);
  }, []);
  return isNarrow;
}

/** Moves each card from where it was drawn last to where it is now. */
function useGlide(box: { current: HTMLElement | null }) {
  const places = useRef(new Map<string, DOMRect>());
  useLayoutEffect(() => {
    const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    const seen = new Map<string, DOMRect>();
    for (const card of box.current?.querySelectorAll<HTMLElement>("[data-card]") ?? []) {
      const now = card.getBoundingClientRect();
      const before = places.current.get(card.dataset.card!);
      seen.set(card.dataset.card!, now);
      const x = before ? before.left - now.left : 0;
      if (!isCalm && Math.abs(x) > now.width / 2)
        card.animate([{ transform: `translateX(${x}px)` }, { transform: "none" }], { duration: GLIDE_MS, easing: "ease-in-out" });
    }
    places.current = seen;
  }, [app.state]);
}

const DRAGGED = "application/x-relevo-resource";

function Card({ resource }: { resource: Resource }) {
  const { id, state, since } = resource;
  const isNew = since > 0 && serverNow() - since < 60;
  return (
    <a class={`card ${resourceTone[state]}`} data-row data-resource={id} data-card={`${id}/${resource.copy ?? 0}`}
      href={`#/resource/${encodeURIComponent(id)}`} draggable={may("operating")}
      onDragStart={(event) => event.dataTransfer?.setData(DRAGGED, id)}>
      <Sign tone={resourceTone[state]} />
      <span><Name of={id} /> <small>{say(`state.${state}`)}{isNew && ` ${span(serverNow() - since)}`}</small></span>
    </a>
  );
}

const PowerButton = ({ node, verb }: { node: ClusterNode; verb: "start" | "stop" }) => (
  <button class={verb === "stop" ? "quiet" : ""} aria-label={`${text(`act.${verb}`)} ${node.short}`} onClick={() => change({ power: { node: node.name, verb } })}>
    {say(`act.${verb}`)}
  </button>
);

/** Since when it is not at work: for what somebody decided that is a time, for what has happened an age. */
function Since({ node }: { node: ClusterNode }) {
  if (node.state === "online" || !node.since) return null;
  if (node.state === "standby" || node.state === "maintenance") return <Fragment> {say("map.since", { time: clock(node.since) })}</Fragment>;
  return <Fragment>{node.is_lost ? ", " : " "}{say(node.is_lost ? "map.lost" : "now.for", { time: span(serverNow() - node.since) })}</Fragment>;
}

function NodeHead({ node }: { node: ClusterNode }) {
  const isUp = node.state === "online";
  const isAway = node.state === "standby" || node.state === "maintenance";
  const act = (what: "standby" | "unstandby" | "maintenance" | "unmaintenance") => (
    <button class={what === "maintenance" ? "quiet" : ""} aria-label={`${text(`act.${what}`)} ${node.short}`} onClick={() => propose({ do: what, node: node.name })}>
      {say(`act.${what}`)}
    </button>
  );
  return (
    <div class="nodehead" data-row data-node={node.name} tabIndex={-1}>
      <span><b><NodeName of={node.name} /></b>{node.is_dc && <small> {say("map.leads")}</small>}</span>
      <span class="line"><Sign tone={nodeTone[node.state]} />{say(`node.${node.state}`)}<Since node={node} /></span>
      {node.links && node.links.up > 0 && (
        <small class={node.links.up < node.links.all ? "alarm" : ""}>{say("map.links", { up: node.links.up, all: node.links.all, time: `${number(node.links.ms)}\u00a0ms` })}</small>
      )}
      {node.watchdog && (
        <small class={["hardware", "best_effort", "arming"].includes(node.watchdog) ? "" : "alarm"}>{say(`watchdog.${node.watchdog}`)}</small>
      )}
      <span class="acts">
        {may("operating") && (isUp || isAway) && act(node.state === "standby" ? "unstandby" : isUp ? "standby" : "unmaintenance")}
        {may("admin") && (isUp || isAway) && <PowerButton node={node} verb="stop" />}
        {may("operating") && isUp && act("maintenance")}
        {may("admin") && node.state === "offline" && <PowerButton node={node} verb="start" />}
        <FenceActs node={node.name} isQuiet={isUp || isAway} />
      </span>
    </div>
  );
}

/** Where a card may be dropped: the same as `Move...` with this node chosen. */
const drop = (node: string) => ({
  onDragOver: (event: DragEvent) => event.dataTransfer?.types.includes(DRAGGED) && event.preventDefault(),
  onDrop: (event: DragEvent) => {
    const resource = event.dataTransfer?.getData(DRAGGED);
    if (!resource) return;
    event.preventDefault();
    propose({ do: "move", resource, node });
  },
});

/** Members of a group or copies stand in one row. */
function rowsOf(resources: Resource[]) {
  const rows = new Map<string, Resource[]>();
  for (const one of resources) {
    const name = one.inside || one.id;
    rows.set(name, [...(rows.get(name) ?? []), one]);
  }
  return [...rows].sort(([a], [b]) => byName(a, b));
}

const cards = (list: Resource[]) => list.map((one) => <Card key={`${one.id}/${one.copy ?? 0}`} resource={one} />);

function Lists({ nodes, resources }: { nodes: ClusterNode[]; resources: Resource[] }) {
  const idle = resources.filter((one) => !placesOf(one).length);
  return (
    <Fragment>
      {nodes.map((node) => {
        const here = resources.filter((one) => placesOf(one).includes(node.name));
        return (
          <section class="nodecard" key={node.name}>
            <NodeHead node={node} />
            {here.length ? cards(here) : <p class="aside">{say("map.nothing")}</p>}
          </section>
        );
      })}
      {idle.length > 0 && <section class="nodecard"><h2>{say("map.nowhere")}</h2>{cards(idle)}</section>}
    </Fragment>
  );
}

/** A resource, a group or copies: a cell for each node. */
function Row({ name, list, nodes, hasIdle }: { name: string; list: Resource[]; nodes: ClusterNode[]; hasIdle: boolean }) {
  const newest = Math.max(...list.map((one) => one.since));
  return useKept(() => (
    <tr>
      <th scope="row"><Name of={name} />{list[0]!.about && !list[0]!.inside && <small class="aside"> <Reason text={list[0]!.about} /></small>}</th>
      {nodes.map((node) => (
        <td key={node.name} {...drop(node.name)}>{cards(list.filter((one) => placesOf(one).includes(node.name)))}</td>
      ))}
      {hasIdle && <td>{cards(list.filter((one) => !placesOf(one).length))}</td>}
    </tr>
  ), newest, [hasIdle, ...list]);
}

export function MapView() {
  const box = useRef<HTMLDivElement>(null);
  const isNarrow = useNarrow();
  useGlide(box);
  const { nodes, resources } = app.state!;
  const hasIdle = resources.some((one) => !placesOf(one).length);
  return (
    <div ref={box}>
      <h1 class="unseen">{say("view.map")}</h1>
      {isNarrow ? <Lists nodes={nodes} resources={resources} /> : (
        <div class="scroll" tabIndex={0} role="region" aria-label={text("view.map")}>
          <table class="map">
            <thead>
              <tr>
                <td />
                {nodes.map((node) => <th scope="col" key={node.name} {...drop(node.name)}><NodeHead node={node} /></th>)}
                {hasIdle && <th scope="col">{say("map.nowhere")}</th>}
              </tr>
            </thead>
            <tbody>
              {rowsOf(resources).map(([name, list]) => <Row key={name} name={name} list={list} nodes={nodes} hasIdle={hasIdle} />)}
            </tbody>
          </table>
        </div>
      )}
    </div>
  );
}
