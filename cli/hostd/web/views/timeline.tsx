// What has happened, newest first, as every host of the cluster remembers it.
import { h, Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { MoveFacts, Route } from "../charts/failovers";
import type { Happening } from "../model";
import { useEventHistory } from "../parts/event_history";
import { useKept } from "../parts/kept";
import { Badge, Heading, RowButton, Search, Segments, Tabs, timeRanges } from "../parts/layout";
import { actionColumn, Table } from "../parts/table";
import { Name, NodeName, ResourceName } from "../parts/names";
import { Reason, Told } from "../parts/told";
import { matches, needsCleanup } from "../parts/resources";
import { app, may, propose, serverNow } from "../store";
import { asSeen, clock, meaning, say, text, type Word } from "../words";

/** `MOST`: more are read only by hand. */
const MOST = 1000;

/** What a sentence is about, where it has one of these ids. */
const subject = (text: string, ids: string[]) => {
  const said = meaning(text);
  return said && ids.includes(said.id) ? (said.values as { resource?: string; node?: string }) : undefined;
};
const failure = (text: string) => subject(text, ["event.operation_failed"]);
const failureIds = ["event.operation_failed", "event.node_lost", "event.resource_manager_lost", "event.fence_failed"];
const isFailure = (event: Happening) => !event.move && event.what.some((one) => subject(one, failureIds));
const kinds: [string, Word, (event: Happening) => boolean][] = [
  ["all", "kind.all", () => true],
  ["change", "kind.change", (event) => Boolean(event.user) && !event.move],
  ["move", "kind.move", (event) => Boolean(event.move)],
  ["failure", "kind.failure", isFailure],
];

const CONSEQUENCE_S = 10;
/** What the cluster did, not what somebody wanted of it. */
const isConsequence = (event: Happening) => !event.user || Boolean(event.move) || subject(event.what[0] ?? "", ["api.change_move_cleared"]) !== undefined;

/** The resource of an announcement: `Move VIP: nodo1 -> nodo2`. What came of it follows, mostly. */
const plans = [
  "event.plan_start", "event.plan_stop", "event.plan_move", "event.plan_restart", "event.plan_recover", "event.plan_promote",
  "event.plan_demote", "event.plan_reload",
];
const announced = (event: Happening) => subject(event.what[0] ?? "", plans)?.resource;

const outcomeIds = ["event.resource_started", "event.resource_stopped", "event.resource_promoted", "event.resource_demoted", "event.resource_migrated"];

/** Without the announcements whose outcome is there. */
function outcomes(events: Happening[]) {
  const finished = new Set(events.flatMap((event) => event.move?.resource ?? event.what.map((one) => subject(one, outcomeIds)?.resource)));
  return events.filter((one) => !announced(one) || !finished.has(announced(one)));
}

/** Which of the failures that count it is, and how many make the resource leave the node. */
function FailCount({ event, text }: { event: Happening; text: string }) {
  const { resource, node } = failure(text) ?? {};
  const counted = app.state!.fail_counts?.find((one) => one.node === node && (one.resource === resource || one.resource === resource?.replace(/:.*/, "")));
  const isSame = (other: string) => failure(other)?.resource === resource && failure(other)?.node === node;
  const later = (app.state!.events ?? []).filter((one) => one.what.some(isSame)).indexOf(event);
  if (!counted || later < 0 || later >= counted.count) return null;
  return <Fragment> {say("timeline.count", { count: counted.count - later, limit: counted.limit })}</Fragment>;
}

/** What only one host saw, as that it lost quorum, begins with its name. */
const Line = ({ event, text }: { event: Happening; text: string }) => <Fragment>{event.host && !event.version && !event.move && <Fragment><NodeName of={event.host} />: </Fragment>}<Told text={text} isFirst /><FailCount event={event} text={text} /></Fragment>;

const FEW = 5;

/** Draws its content only while it is open, because one failover can have thousands of events. */
function Folded({ summary, content }: { summary: string; content: () => h.JSX.Element[] }) {
  const [isOpen, set] = useState(false);
  return <details onToggle={(event) => set(event.currentTarget.open)}><summary>{summary}</summary>{isOpen && content()}</details>;
}

/** The first of many, and a way to the others. */
function Some({ of }: { of: h.JSX.Element[] }) {
  if (of.length <= FEW) return <Fragment>{of}</Fragment>;
  return (
    <Fragment>
      {of.slice(0, FEW - 1)}
      <Folded summary={text("timeline.more", { count: of.length - FEW + 1 })} content={() => of.slice(FEW - 1)} />
    </Fragment>
  );
}

const What = ({ event, heading }: { event: Happening; heading?: string }) => event.move
  ? <div class="also move"><ResourceName of={event.move.resource} /> <Route move={event.move} /><MoveFacts move={event.move} heading={heading} /></div>
  : <Fragment>{event.what.map((one) => <span class="also"><Line event={event} text={one} /></span>)}</Fragment>;

/** What somebody changed, or what has failed, together with what came of it, the newest such block first. */
function inBlocks(events: Happening[]): Happening[][] {
  const inOrder = [...events].reverse();
  // What follows from a change may be announced before the change itself is written down.
  for (let at = inOrder.length - 2; at >= 0; --at) {
    const [one, next] = [inOrder[at]!, inOrder[at + 1]!];
    if (announced(one) && !isConsequence(next) && one.at === next.at) [inOrder[at], inOrder[at + 1]] = [next, one];
  }
  const blocks: Happening[][] = [];
  const blocksByText = new Map<string, Happening[]>();
  for (const event of inOrder) {
    const last = blocks.at(-1);
    const follows = last && isConsequence(event) && !isFailure(event) && event.at - last.at(-1)!.at <= CONSEQUENCE_S;
    // A move is listed below its cause, even if an unrelated change was made while it was in progress.
    const block = (event.move && blocksByText.get(event.move.why)) || (follows ? last : []);
    if (!block.length) blocks.push(block);
    block.push(event);
    for (const text of event.what) blocksByText.set(text, block);
  }
  return blocks.reverse();
}

const time = (at: number) => <time dateTime={new Date(at * 1000).toISOString()}>{clock(at, true)}</time>;

function typeCell([event]: Happening[]) {
  if (isFailure(event!)) return <Badge tone="bad">{say("event_type.failure")}</Badge>;
  return isConsequence(event!) ? <Badge tone="idle">{say("event_type.cluster")}</Badge> : <Badge tone="info">{say("event_type.change")}</Badge>;
}

function eventCell(events: Happening[]) {
  const [event, ...consequences] = events as [Happening, ...Happening[]];
  const [first = "", ...others] = event.what;
  const shown = outcomes(consequences);
  // The moves are the result of a block, so they are not folded away behind its other events.
  const moves = shown.filter((one) => one.move);
  return (
    <Fragment>
      {event.move ? <What event={event} /> : <b><Line event={event} text={first} /></b>}
      <Some of={(event.move ? [] : others).map((one) => <span class="also"><Line event={event} text={one} /></span>)} />
      <Some of={shown.filter((one) => !one.move).map((one) => <What event={one} />)} />
      <Some of={moves.map((one) => <What event={one} heading={first} />)} />
      {moves.length > 0 && (
        <Folded summary={text("timeline.details")}
          content={() => events.map((one) => <span class="also">{time(one.at)} {one.what.map((text) => <Fragment><Told text={text} isFirst />. </Fragment>)}</span>)} />
      )}
    </Fragment>
  );
}

function userCell([event]: Happening[]) {
  const { user, client, host } = event!;
  return user && <Fragment><Name of={user} /><small><Reason text={client} />{client && host && ", "}<NodeName of={host} /></small></Fragment>;
}

function buttons(events: Happening[]) {
  const failed = events.flatMap((one) => one.what.map(failure)).find(Boolean)?.resource?.replace(/:.*/, "");
  return (
    <Fragment>
      {failed && needsCleanup(app.state!).has(failed) && <RowButton label="act.cleanup" subject={failed} onClick={() => propose({ do: "cleanup", resource: failed })} />}
      {events.some((one) => one.can_undo) && may("admin") && <button class="quiet" onClick={() => propose({ do: "undo" })}>{say("act.undo")}</button>}
    </Fragment>
  );
}

const EventTable = ({ blocks }: { blocks: Happening[][] }) => (
  <Table name="timeline" rows={blocks} keyOf={([event]) => `${event!.at} ${event!.what[0]}`} empty="timeline.none" pageSize={MOST} columns={[
    ["column.time", ([event]) => time(event!.at), "time"],
    ["column.type", typeCell, "time"],
    ["column.event", eventCell, "wide"],
    ["column.user", userCell, "user"],
    may("operating") && actionColumn(buttons),
  ]} />
);

export const EventsHeading = () => (
  <Fragment>
    <Heading title="view.events" />
    <Tabs label="view.events" tabs={[["events", "timeline.log"], ["failovers", "view.failovers"]]} current={app.view} />
  </Fragment>
);

export function Timeline() {
  const { events, hasMore, oldest, loadOlder } = useEventHistory();
  const [wanted, want] = useState(app.about);
  const [node, setNode] = useState("");
  const [reach, setReach] = useState(Infinity);
  const [kind, setKind] = useState("all");
  const isWanted = kinds.find(([name]) => name === kind)![2];
  const fits = (one: Happening) =>
    matches(wanted, ...one.what, ...one.what.map(asSeen), one.user, one.client) && matches(node, ...one.what) && serverNow() - one.at < reach && isWanted(one);
  // A span of time is shown whole.
  useEffect(() => {
    if (hasMore && events.length < MOST && reach < Infinity && serverNow() - oldest < reach) void loadOlder();
  }, [reach, oldest, hasMore]);
  const { fail_counts, troubles, resources } = app.state!;
  const shown = useKept(
    () => <EventTable blocks={inBlocks(events).filter((block) => block.some(fits))} />,
    0, [events, wanted, node, reach, kind, fail_counts, troubles, resources.length, Math.floor(serverNow() / 60)]);
  return (
    <Fragment>
      <EventsHeading />
      <div class="filters">
        <Search value={wanted} set={want} />
        <select aria-label={text("timeline.kind")} value={kind} onChange={(event) => setKind(event.currentTarget.value)}>
          {kinds.map(([name, word]) => <option value={name}>{say(word)}</option>)}
        </select>
        <select aria-label={text("timeline.node")} value={node} onChange={(event) => setNode(event.currentTarget.value)}>
          <option value="">{say("timeline.any_node")}</option>
          {app.state!.nodes.map((one) => <option value={one.name}>{one.short}</option>)}
        </select>
        <Segments label="timeline.time" options={timeRanges} value={reach} set={setReach} />
      </div>
      {(app.state!.events || events.length > 0) && <div class="panel">{shown}</div>}
      {hasMore && <button onClick={loadOlder}>{say("timeline.older")}</button>}
    </Fragment>
  );
}
