// The services of `relevo service`: their list, and the dialog that previews and applies a change.
import { h, Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, type Failure } from "../api";
import { go } from "../keys";
import type { Plan, Service, ServiceChange } from "../model";
import { Badge, Panel, RowButton } from "../parts/layout";
import { Name, NodeList, NodeName } from "../parts/names";
import { Actions, SameAs, Warnings } from "../parts/plan";
import { useQuery } from "../parts/query";
import { useSending } from "../parts/sending";
import { Sheet } from "../parts/sheet";
import { Sign } from "../parts/signs";
import { actionColumn, Table } from "../parts/table";
import { Told } from "../parts/told";
import { app, change, may } from "../store";
import { meaning, say, type Word } from "../words";
import { FilePanel } from "./service_files";
import { MirrorPanel } from "./service_mirrors";
import { moveTargets, openEditForm, openMoveForm } from "./service_form";

/** The server ends each wait according to the timeouts of the units, which can be hours. */
const LIMIT_MS = 24 * 3_600_000;

const tones = { running: "good", degraded: "warn", disabled: "idle", stopped: "bad" } as const;

/** Shows the state, and the cluster's notices about the units, such as a manual override. */
function stateCell({ state, units, guarded, local_data }: Service) {
  const notices = app.state!.troubles.filter(({ text }) => {
    const notice = meaning(text);
    return notice?.id.startsWith("unit_guard.") && units.some((one) => one.name === notice.values.unit);
  });
  return (
    <Fragment>
      <Badge tone={notices.length && state === "running" ? "warn" : tones[state]}>{say(`service.${state}`)}</Badge>
      {notices.map(({ text }) => <small class="warn"><Told text={text} isFirst /></small>)}
      {!guarded && <small class="warn">{say("service.unguarded")}</small>}
      {local_data?.map((path) => <small>{say("resources.data_in", { path: <Name of={path} /> })}</small>)}
    </Fragment>
  );
}

function buttons(service: Service) {
  const { name, state } = service, isRunning = state === "running" || state === "degraded";
  const button = (action: ServiceChange["action"], label: Word) =>
    <RowButton label={label} subject={name} onClick={() => change({ service: { action, name, body: { service: name } } })} />;
  return (
    <Fragment>
      {isRunning && moveTargets(service).length > 0 && <RowButton label="act.move" subject={name} onClick={() => openMoveForm(service)} />}
      {isRunning && button("restart", "act.restart")}
      {state !== "running" && button("start", "act.start")}
      {state !== "disabled" && button("stop", "act.stop")}
      {may("admin") && (
        <Fragment>
          <RowButton label="service.logs" subject={name} onClick={() => go("logs", name)} />
          <RowButton label="act.edit" subject={name} onClick={() => openEditForm(service)} />
          {button("remove", "service.remove")}
        </Fragment>
      )}
    </Fragment>
  );
}

const details = (lines: string[]) => lines.map((one) => <small><Name of={one} /></small>);

export function ServicePanel() {
  const services = useQuery<{ services: Service[] }>("services", app.state!.revision).answer?.services;
  // After a failover during an upgrade, the answer can come from a release that does not list the units.
  if (!services?.[0]?.units) return null;
  return (
    <Fragment>
      <Panel id="services" title="service.title">
        <Table name="services" rows={services} keyOf={(one) => one.name} columns={[
          ["service.name", (one) => <Fragment><Name of={one.name} />{details(one.units.flatMap(({ name, members }) => (members.length ? members : name)))}</Fragment>],
          ["column.state", stateCell, "state"],
          ["service.vips", (one) => <Fragment>{one.addresses.map((address) => <div><Name of={address} /></div>)}{one.everywhere && one.node && <small><NodeName of={one.node} /></small>}</Fragment>],
          ["service.runs_on", (one) => one.unit_nodes.length > 0 && <NodeList of={one.unit_nodes} />],
          ["service.checks", (one) => details(one.checks), "wide"],
          may("operating") && actionColumn(buttons),
        ]} />
      </Panel>
      <MirrorPanel services={services} />
      <FilePanel services={services} />
    </Fragment>
  );
}

const Messages = ({ texts, tone }: { texts?: string[]; tone: "info" | "warn" }) => (
  <ul class="warnings">{texts?.map((one) => <li><Sign tone={tone} /><Told text={one} isFirst /></li>)}</ul>
);

/** Previews a change, sends it, and shows the result that the server has verified. */
export function ServiceDialog({ action, name, body }: ServiceChange) {
  const path = action === "add" ? "services" : `services/${action}`;
  const { phase, send, said } = useSending(LIMIT_MS);
  const [plan, setPlan] = useState<Plan | null>(null);
  const [problem, setProblem] = useState<Failure | null>(null);
  const [result, setResult] = useState<{ messages: string[]; warnings: string[] } | null>(null);
  useEffect(() => void call<Plan>(`${path}/plan`, body, LIMIT_MS).then(setPlan, setProblem), []);
  // The form returns with its values, unless the change was sent.
  const close = () => change({ service: null, ...((result || phase === "sending") && { form: null }) });
  const submit = async (event: Event) => {
    event.preventDefault();
    if (result) close();
    else setResult(await send(path, body));
  };
  const refusal = plan?.refusal ?? problem?.message;
  return (
    <Sheet title={say(`service.ask_${action}`, { name: <Name of={name} /> })} onClose={close}>
      <form onSubmit={submit}>
        {!plan && !problem && <p role="status">{say(action === "add" || action === "update" ? "service.checking" : "plan.planning")}</p>}
        {!result && plan?.checks && (
          <ul class="warnings checks">
            {plan.checks.map(({ node, passed }) => <li><Sign tone={passed ? "good" : "bad"} /><span>{say(passed ? "service.passed" : "service.failed", { node: <NodeName of={node} /> })}</span></li>)}
          </ul>
        )}
        {refusal !== undefined && <p class="note bad" role="alert">{refusal ? <Told text={refusal} isFirst /> : say("login.silent")}</p>}
        {plan && !result && !refusal && (
          <Fragment>
            <Messages texts={plan.messages} tone="info" />
            <Actions plan={plan} isSent={false} isRestart={action === "restart"} />
            <Warnings plan={plan} />
            <SameAs command={plan.same_as} />
          </Fragment>
        )}
        {said}
        {result && <Fragment><Messages texts={result.messages} tone="info" /><Messages texts={result.warnings} tone="warn" /></Fragment>}
        <p class="outcome" role="status">{result ? <Fragment><Sign tone="good" />{say("outcome.good")}</Fragment> : phase === "sending" && say("plan.sending")}</p>
        <footer>
          {!result && <button type="button" onClick={close}>{say(phase === "sending" ? "do.close" : "do.cancel")}</button>}
          <button class="main" disabled={!plan || Boolean(refusal) || phase === "sending"}>{say(result ? "do.close" : action === "add" ? "service.do_add" : action === "remove" ? "do.recipient_delete" : `do.${action}`)}</button>
        </footer>
      </form>
    </Sheet>
  );
}
