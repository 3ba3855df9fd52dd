// The journal of a service from all nodes, with the newest entry first.
import { h, Fragment } from "preact";
import { useState } from "preact/hooks";
import { Loaded, Segments, timeRanges } from "../parts/layout";
import { Name, NodeName } from "../parts/names";
import { useQuery } from "../parts/query";
import { Table } from "../parts/table";
import { Told } from "../parts/told";
import { app } from "../store";
import { clock, say, text, visible } from "../words";

const LINES = 500;

interface Log {
  entries: { time_us: number; node: string; source: string; message: string }[];
  problems: string[];
}

/** Joins the lines that a program wrote together, such as a traceback, so that they are read from top to bottom. */
function rowsOf(entries: Log["entries"]) {
  const rows: (Log["entries"][0] & { index: number })[] = [];
  entries.forEach((one, index) => {
    const last = rows[0];
    if (last?.node === one.node && last.source === one.source && one.time_us - last.time_us < 1e5) last.message += `\n${one.message}`;
    else rows.unshift({ ...one, index });
  });
  return rows;
}

const Entries = ({ path }: { path: string }) => (
  <Loaded query={useQuery<Log>(path, "")}>
    {({ entries, problems }) => (
      <Fragment>
        {problems.map((one) => <p class="note warn" role="alert"><Told text={one} isFirst /></p>)}
        <div class="panel">
          <Table name="timeline journal" rows={rowsOf(entries)} keyOf={(one) => String(one.index)} pageSize={100} empty="service.no_entries" columns={[
            ["column.time", (one) => <time>{clock(one.time_us / 1e6, true)}</time>, "time"],
            ["column.node", (one) => <NodeName of={one.node} />, "time"],
            ["service.message", (one) => <code>{`${one.source}: ${one.message}`.split("\n").map(visible).join("\n")}</code>, "wide"],
          ]} />
        </div>
      </Fragment>
    )}
  </Loaded>
);

export function ServiceLog() {
  const [node, setNode] = useState("");
  const [age, setAge] = useState(Infinity);
  const [run, setRun] = useState(0);
  const path = `services/logs/${encodeURIComponent(app.about)}?lines=${LINES}&node=${encodeURIComponent(node)}&since=${age < Infinity ? age : ""}`;
  return (
    <Fragment>
      <div class="heading">
        <h1>{say("service.logs_of", { name: <Name of={app.about} /> })}</h1>
        <span class="aside">{say("service.log_limit", { count: LINES })}</span>
      </div>
      <div class="filters">
        <select aria-label={text("column.node")} value={node} onChange={(event) => setNode(event.currentTarget.value)}>
          <option value="">{text("service.all_nodes")}</option>
          {app.state!.nodes.map((one) => <option value={one.name}>{visible(one.short)}</option>)}
        </select>
        <Segments label="column.time" options={timeRanges} value={age} set={setAge} />
        <button onClick={() => setRun(run + 1)}>{say("service.refresh")}</button>
      </div>
      {/* Changing the key clears the previous entries, which could otherwise look current. */}
      <Entries key={`${path} ${run}`} path={path} />
    </Fragment>
  );
}
