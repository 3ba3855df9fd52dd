// Shows the round-trip time of each link between the serving host and the other nodes.
import { h, Fragment } from "preact";
import { seriesClass, Swatch, TimeAxis } from "./axis";
import { useKept } from "../parts/kept";
import { Badge, Loaded, Panel } from "../parts/layout";
import { Name, NodeName } from "../parts/names";
import { useQuery } from "../parts/query";
import { Table } from "../parts/table";
import { app, serverNow } from "../store";
import { milliseconds, say, text } from "../words";

interface Link {
  node: string;
  link: number;
  address: string;
  /** The round-trip time is null while the link is down. */
  samples: [at: number, microseconds: number | null][];
}

const SAMPLE_INTERVAL_S = 5;

const valuesOf = (link: Link) => link.samples.flatMap(([, value]) => (value === null ? [] : [value]));
const format = (microseconds: number) => Number.isFinite(microseconds) && milliseconds(microseconds / 1000);

/** Returns a round upper limit for the vertical axis. */
function axisLimit(highest: number) {
  const unit = 10 ** Math.floor(Math.log10(highest));
  return [2, 4, 6, 8, 10].find((factor) => factor * unit >= highest)! * unit;
}

/** Returns an SVG path in a box of 100 by 100. The line has a gap where the link was down or was not sampled. */
function pathOf({ samples }: Link, from: number, to: number, limit: number) {
  return samples.map(([at, value], index) => {
    if (value === null) return "";
    const before = samples[index - 1];
    const point = `${((100 * (at - from)) / (to - from)).toFixed(2)} ${(100 - (100 * value) / limit).toFixed(2)}`;
    return before && before[1] !== null && at - before[0] <= 4 * SAMPLE_INTERVAL_S ? `L${point}` : `M${point}h0.01`;
  }).join("");
}

/** The first link to a node has the colour that the node has in the other charts. */
function colourOf({ node, link }: Link) {
  const { nodes } = app.state!;
  return seriesClass(nodes.findIndex((one) => one.name === node) + link * nodes.length);
}

function latest({ samples }: Link) {
  const value = samples.at(-1)![1];
  return value === null ? <Badge tone="bad">{say("chart.link_down")}</Badge> : format(value);
}

const Chart = ({ links }: { links: Link[] }) => useKept(() => {
  const to = Math.max(...links.map((one) => one.samples.at(-1)![0]));
  const from = Math.min(to - 4 * SAMPLE_INTERVAL_S, ...links.map((one) => one.samples[0]![0]));
  const limit = axisLimit(Math.max(100, ...links.map((one) => Math.max(...valuesOf(one)))));
  return (
    <Fragment>
      <div class="chart latency">
        <div class="scale" aria-hidden="true">{[1, 0.5, 0].map((part) => <span>{format(part * limit)}</span>)}</div>
        <svg width="100%" height="140" viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label={text("chart.latency")}>
          <path class="grid" d={[0, 25, 50, 75, 100].map((at) => `M0 ${at}H100M${at} 0V100`).join("")} />
          {links.map((link) => <path class={colourOf(link)} d={pathOf(link, from, to, limit)} />)}
        </svg>
        <TimeAxis from={from} to={to} />
      </div>
      <Table name="links" rows={links} pageSize={8} keyOf={(one) => `${one.node} ${one.link}`} columns={[
        ["column.node", (one) => <Fragment><Swatch colour={colourOf(one)} /><NodeName of={one.node} /></Fragment>],
        ["column.link", (one) => one.link],
        ["column.address", (one) => <Name of={one.address} />],
        ["column.latest", latest, "number"],
        ["column.mean", (one) => format(valuesOf(one).reduce((sum, value) => sum + value, 0) / valuesOf(one).length), "number"],
        ["column.maximum", (one) => format(Math.max(...valuesOf(one))), "number"],
      ]} />
    </Fragment>
  );
}, 0, [links]);

export function LatencyPanel() {
  const query = useQuery<{ links: Link[] }>("latency", Math.floor(serverNow() / SAMPLE_INTERVAL_S));
  return (
    <Panel id="latency" title="chart.latency" about={say("chart.latency_about", { host: <NodeName of={app.state!.host} /> })}>
      <Loaded query={query}>{({ links }) => (links.length ? <Chart links={links} /> : <p class="empty">{say("chart.no_samples")}</p>)}</Loaded>
    </Panel>
  );
}
