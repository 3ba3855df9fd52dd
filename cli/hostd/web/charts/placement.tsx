// Shows on which node each resource ran over time. A gap means that the resource ran nowhere.
import { h, Fragment } from "preact";
import { useMemo, useState } from "preact/hooks";
import { nodeClass, percent, Swatch, TimeAxis } from "./axis";
import type { Period, Placement, Resource } from "../model";
import { Loaded, Panel, Segments, timeRanges } from "../parts/layout";
import { NodeName, ResourceLink, shortName } from "../parts/names";
import { useQuery, type Query } from "../parts/query";
import { groupBy, isActive, primitiveId } from "../parts/resources";
import { usePage } from "../parts/table";
import { app, serverNow } from "../store";
import { clock, say, text } from "../words";

const LANE_PX = 22;
/** A period that covers less of the chart than this has no label. */
const LABEL_FRACTION = 0.08;
const DESCRIBED_PERIODS = 10;

export const usePlacement = () => useQuery<Placement>("placement", app.state!.journal);

/** Corrects the recorded periods with the current state. The history is limited, and records nothing during a power failure. */
function reconcile(recorded: Period[], instances: Resource[]): Period[] {
  const periods = recorded.map((period) => {
    if (period.to !== null || instances.some((one) => one.nodes.includes(period.node))) return period;
    return { ...period, to: recorded.find((later) => later.from > period.from)?.from ?? period.from };
  });
  for (const { id, nodes, since, state } of instances.filter(isActive))
    for (const node of nodes) {
      const here = periods.filter((one) => one.node === node);
      if (here.some((one) => one.to === null)) continue;
      periods.push({ resource: id, node, from: Math.max(since, here.at(-1)?.to ?? 0), to: null, promoted: state === "promoted" });
    }
  return periods;
}

const labelOf = ({ node, promoted }: Period) => (promoted ? `${shortName(node)} (${text("state.promoted")})` : shortName(node));
const describe = (period: Period) =>
  text(period.to === null ? "chart.open_period" : "chart.period", { node: labelOf(period), from: clock(period.from, true), to: clock(period.to ?? 0, true) });

/** Draws the periods of one resource. A clone has one lane for each node. */
function Lanes({ periods, isClone, from, to }: { periods: Period[]; isClone: boolean; from: number; to: number }) {
  const shown = periods.filter((one) => (one.to ?? to) > from);
  const lanes = isClone ? [...new Set(shown.map((one) => one.node))].sort() : [];
  return (
    <svg class="lanes" width="100%" height={Math.max(1, lanes.length) * LANE_PX} role="img"
      aria-label={shown.slice(-DESCRIBED_PERIODS).map(describe).join("; ") || text("map.nowhere")}>
      {shown.map((period) => {
        const begin = Math.max(period.from, from), width = Math.max(((period.to ?? to) - begin) / (to - from), 0.002);
        return (
          <svg class={`${nodeClass(period.node)}${period.promoted ? " promoted" : ""}`} x={percent(Math.min((begin - from) / (to - from), 1 - width))}
            y={Math.max(0, lanes.indexOf(period.node)) * LANE_PX} width={percent(width)} height={LANE_PX}>
            <title>{describe(period)}</title>
            <rect width="100%" height="100%" />
            {width > LABEL_FRACTION && <text x="6" y="15">{labelOf(period)}</text>}
          </svg>
        );
      })}
    </svg>
  );
}

interface Props {
  resources: Resource[];
  pageSize: number;
}

function Chart({ placement, resources, pageSize, range }: Props & { placement: Placement; range: number }) {
  const rows = useMemo(() => {
    const recorded = groupBy(placement.periods, (one) => primitiveId(one.resource));
    const moves = groupBy(placement.moves, (one) => primitiveId(one.resource));
    return [...groupBy(resources, (one) => one.id)]
      .map(([id, instances]) => ({ id, instances, periods: reconcile(recorded.get(id) ?? [], instances), movedAt: moves.get(id)?.[0]!.at ?? 0 }))
      .sort((a, b) => b.movedAt - a.movedAt);
  }, [placement, resources]);
  const [page, pager] = usePage(rows, pageSize);
  if (!rows.length) return <p class="empty">{say(app.state!.resources.length ? "table.no_match" : "now.none")}</p>;
  // The time of the server is known only to the second.
  const to = serverNow() + 1, from = Math.min(to - 10, Math.max(to - range, placement.since || to));
  return (
    <Fragment>
      <div class="chart placement">
        {page.map(({ id, instances, periods }) => (
          <Fragment key={id}><ResourceLink of={id} /><Lanes periods={periods} isClone={instances[0]!.copy !== undefined} from={from} to={to} /></Fragment>
        ))}
        <TimeAxis from={from} to={to} />
        <ul class="legend">
          {app.state!.nodes.map(({ name }) => <li><Swatch colour={nodeClass(name)} /><NodeName of={name} /></li>)}
          <li><Swatch colour="inactive" />{say("map.nowhere")}</li>
        </ul>
      </div>
      {pager}
    </Fragment>
  );
}

export function PlacementPanel({ query, ...props }: Props & { query: Query<Placement> }) {
  const [range, setRange] = useState(86400);
  return (
    <Panel id="placement" title="chart.placement" actions={<Segments label="timeline.time" options={timeRanges} value={range} set={setRange} />}>
      <Loaded query={query}>{(placement) => <Chart placement={placement} range={range} {...props} />}</Loaded>
    </Panel>
  );
}
