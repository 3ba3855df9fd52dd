// The findings of `relevo doctor`, with the failures first.
import { h, Fragment } from "preact";
import { useState } from "preact/hooks";
import { Badge, Heading, Loaded, Panel } from "../parts/layout";
import { Name, NodeName } from "../parts/names";
import { useQuery } from "../parts/query";
import { Table } from "../parts/table";
import { Told } from "../parts/told";
import { say } from "../words";

const results = { FAIL: ["bad", "checks.fail"], WARN: ["warn", "checks.warn"], NOTE: ["info", "checks.note"], PASS: ["good", "checks.pass"] } as const;
type Result = keyof typeof results;
const worstFirst = Object.keys(results) as Result[];

interface Finding {
  id: string;
  status: Result;
  host: string;
  resource: string;
  evidence: string;
  remedy: string;
  note?: boolean;
}

const resultOf = (finding: Finding) => (finding.note ? "NOTE" : finding.status);

const badge = (result: Result, suffix = "") => <Badge tone={results[result][0]}>{say(results[result][1])}{suffix}</Badge>;

function Findings({ findings }: { findings: Finding[] }) {
  const having = (result: Result) => findings.filter((one) => resultOf(one) === result);
  return (
    <Fragment>
      <p class="totals">{worstFirst.map((result) => having(result).length > 0 && badge(result, `: ${having(result).length}`))}</p>
      <Table name="findings" rows={worstFirst.flatMap(having)} keyOf={(one) => `${one.id} ${one.host} ${one.resource} ${one.evidence}`} pageSize={100} columns={[
        ["column.check", (one) => <Fragment><Name of={one.id} /><small><Name of={one.resource} />{one.resource && one.host && ", "}<NodeName of={one.host} /></small></Fragment>, "time"],
        ["column.result", (one) => badge(resultOf(one))],
        ["column.evidence", (one) => one.evidence && <Told text={one.evidence} isFirst />, "wide"],
        ["column.remedy", (one) => one.remedy && <Told text={one.remedy} isFirst />, "wide"],
      ]} />
    </Fragment>
  );
}

function Run({ again }: { again: () => void }) {
  const query = useQuery<{ findings: Finding[] }>("doctor", "");
  return (
    <Fragment>
      <Heading title="view.doctor"><button disabled={!query.answer && !query.failure} onClick={again}>{say("checks.again")}</button></Heading>
      <Panel id="doctor" title="checks.title" about={say("checks.about")}>
        <Loaded query={query}>{({ findings }) => <Findings findings={findings} />}</Loaded>
      </Panel>
    </Fragment>
  );
}

export function Doctor() {
  const [run, setRun] = useState(0);
  // Changing the key clears the previous findings, which could otherwise look current.
  return <Run key={run} again={() => setRun(run + 1)} />;
}
