// Lists failovers and planned moves with their cause, and splits each downtime into its phases.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import { percent, Swatch } from "./axis";
import type { Move, Phases, Placement } from "../model";
import { Badge, Facts, Loaded, Panel } from "../parts/layout";
import { NodeName, ResourceName } from "../parts/names";
import type { Query } from "../parts/query";
import { isFenceDevice, primitiveId } from "../parts/resources";
import { Table, type Column } from "../parts/table";
import { Told } from "../parts/told";
import { app } from "../store";
import { clock, duration, say, type Word } from "../words";

const phaseNames = ["detection", "fencing", "stop", "start"] as const;
type PhaseName = (typeof phaseNames)[number];

/** The bar is hidden from screen readers, because the table has the same numbers. */
function PhaseBar({ phases }: { phases: Phases }) {
  const lengths = phaseNames.map((name) => phases[`${name}_ms`]);
  const before = (index: number) => lengths.slice(0, index).reduce((sum, one) => sum + one, 0);
  const total = before(lengths.length) || 1;
  return (
    <svg class="phases" width="100%" height="8" aria-hidden="true">
      {phaseNames.map((name, index) => <rect class={`phase-${name}`} x={percent(before(index) / total)} width={percent(lengths[index]! / total)} height="8" />)}
    </svg>
  );
}

function phaseOf(move: Move, name: PhaseName) {
  const ms = move.phases?.[`${name}_ms`];
  return ms ? <Fragment><Swatch colour={`phase-${name}`} />{duration(ms)}</Fragment> : null;
}

export const Route = ({ move }: { move: Move }) => <span><NodeName of={move.from} /> → <NodeName of={move.to} /></span>;
const causeOf = (move: Move) => (move.why ? <Told text={move.why} isFirst /> : say("failovers.unknown_cause"));

/** The details of one move, for the event list. The cause is left out if it is the `heading` of the row. */
export const MoveFacts = ({ move, heading }: { move: Move; heading?: string }) => (
  <Fragment>
    <Facts of={[["column.cause", move.why !== heading && causeOf(move)], ["column.node_choice", move.why_there && <Told text={move.why_there} isFirst />]]} />
    <Facts of={[["column.downtime", move.out_ms && duration(move.out_ms)], ...phaseNames.map((name): [Word, ComponentChildren] => [`phase.${name}`, phaseOf(move, name)])]} />
  </Fragment>
);

/** The move of a fence device interrupts nothing. */
function withoutFenceDevices(moves: Placement["moves"]) {
  const devices = new Set(app.state!.resources.filter(isFenceDevice).map((one) => one.id));
  return moves.filter((one) => !devices.has(primitiveId(one.resource)));
}

interface Props {
  query: Query<Placement>;
  /** Selects the resources by their ID. */
  includes?: (resource: string) => boolean;
  pageSize: number;
}

export const FailoverPanel = ({ query, includes = () => true, pageSize }: Props) => (
  <Panel id="failovers" title="kind.move">
    <Loaded query={query}>
      {({ moves }) => (
        <Table name="failovers" rows={withoutFenceDevices(moves).filter((one) => includes(primitiveId(one.resource)))} pageSize={pageSize} empty="failovers.none"
          keyOf={(move) => `${move.at} ${move.resource} ${move.to}`} columns={[
            ["column.resource", (move) => <Fragment><ResourceName of={move.resource} /><small><Route move={move} /></small></Fragment>],
            ["column.time", (move) => clock(move.at, true), "time"],
            ["column.cause", (move) => <Badge tone={move.is_fault ? "warn" : "info"}>{causeOf(move)}</Badge>, "cause wide"],
            ...phaseNames.map((name): Column<Move> => [`phase.${name}`, (move) => phaseOf(move, name), `number ${name}`]),
            ["column.downtime", ({ out_ms, phases }) => Boolean(out_ms) && <Fragment><b>{duration(out_ms!)}</b>{phases && <PhaseBar phases={phases} />}</Fragment>, "number downtime wide"],
          ]} />
      )}
    </Loaded>
  </Panel>
);
