// The services of `relevo service`: their list, and the dialogs that add and remove one.
import { h, Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, type Failure } from "../api";
import type { Plan, ServiceChange } from "../model";
import type { InputSpec, Values } from "../form_spec";
import { openForm } from "../parts/form";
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
import { say, text } from "../words";

/** The server reverts an addition that has not finished by then. */
const LIMIT_MS = 30 * 60_000;

interface Service {
  name: string;
  unit: string;
  address: string | null;
  state: "running" | "degraded" | "disabled" | "stopped";
  node: string | null;
  unit_nodes: string[];
}

const tones = { running: "good", degraded: "warn", disabled: "idle", stopped: "bad" } as const;

export function ServicePanel() {
  const services = useQuery<{ services: Service[] }>("services", app.state!.revision).answer?.services;
  if (!services?.length) return null;
  return (
    <Panel id="services" title="service.title">
      <Table name="services" rows={services} keyOf={(one) => one.name} columns={[
        ["service.name", (one) => <Fragment><Name of={one.name} /><small><Name of={one.unit} /></small></Fragment>],
        ["column.state", (one) => <Badge tone={tones[one.state]}>{say(`service.${one.state}`)}</Badge>],
        ["service.vip", (one) => <Fragment><Name of={one.address ?? ""} />{one.node && <small><NodeName of={one.node} /></small>}</Fragment>],
        ["service.runs_on", (one) => <NodeList of={one.unit_nodes} />],
        may("admin") && actionColumn<Service>(({ name }) => (
          <RowButton label="service.remove" subject={name} onClick={() => change({ service: { path: "services/remove", name, body: { service: name } } })} />
        )),
      ]} />
    </Panel>
  );
}

function serviceInputs({ mode, check, storage }: Values): InputSpec[] {
  const inputs: (InputSpec | false)[] = [
    { name: "unit", label: "service.unit", hint: "service.unit_hint" },
    { name: "vip", label: "service.vip", hint: "service.vip_hint" },
    { name: "mode", label: "service.runs_on", isOptional: true, choices: [["", text("service.one_node")], ["everywhere", text("service.everywhere")]] },
    { name: "check", label: "service.check", isOptional: true, choices: [["", text("service.none")], ["http", "HTTP"], ["tcp", "TCP"]] },
    check === "http" && { name: "http", label: "service.http" },
    check === "tcp" && { name: "tcp", label: "service.tcp" },
    !mode && { name: "storage", label: "service.storage", isOptional: true, choices: [["", text("service.none")], ["shared", text("service.mount")]] },
    ...(["device", "directory", "fstype"] as const).map((name) => !mode && Boolean(storage) && { name, label: `service.${name}` as const }),
    { name: "gateway", label: "service.gateway", isOptional: true },
    { name: "start_timeout", label: "service.start_timeout", isOptional: true },
    { name: "service_name", label: "service.service_name", isOptional: true },
  ];
  return inputs.filter((one): one is InputSpec => Boolean(one));
}

export const openServiceForm = () => openForm({
  title: say("service.new"),
  inputs: serviceInputs,
  values: {},
  onSubmit: ({ mode, check: _check, storage: _storage, ...values }) =>
    change({ service: { path: "services", name: values.unit!, body: { ...values, everywhere: Boolean(mode) } } }),
});

const Messages = ({ texts, tone }: { texts?: string[]; tone: "info" | "warn" }) => (
  <ul class="warnings">{texts?.map((one) => <li><Sign tone={tone} /><Told text={one} isFirst /></li>)}</ul>
);

/** Previews an addition or a removal, sends it, and shows the result that the server has verified. */
export function ServiceDialog({ path, name, body }: ServiceChange) {
  const isAddition = path === "services";
  const { phase, send, said } = useSending(LIMIT_MS);
  const [plan, setPlan] = useState<Plan | null>(null);
  const [problem, setProblem] = useState<Failure | null>(null);
  const [result, setResult] = useState<{ messages: string[]; warnings: string[] } | null>(null);
  useEffect(() => void call<Plan>(`${path}/plan`, body, LIMIT_MS).then(setPlan, setProblem), []);
  // The form returns with its values, unless the service was added or is being added.
  const close = () => change({ service: null, ...((result || phase === "sending") && { form: null }) });
  const submit = async (event: Event) => {
    event.preventDefault();
    if (result) close();
    else setResult(await send(path, body));
  };
  const refusal = plan?.refusal ?? problem?.message;
  return (
    <Sheet title={say(isAddition ? "service.ask_add" : "service.ask_remove", { name: <Name of={name} /> })} onClose={close}>
      <form onSubmit={submit}>
        {!plan && !problem && <p role="status">{say(isAddition ? "service.checking" : "plan.planning")}</p>}
        {!result && plan?.checks && (
          <ul class="warnings checks">
            {plan.checks.map(({ node, passed }) => <li><Sign tone={passed ? "good" : "bad"} /><span>{say(passed ? "service.passed" : "service.failed", { node: <NodeName of={node} /> })}</span></li>)}
          </ul>
        )}
        {refusal !== undefined && <p class="note bad" role="alert">{refusal ? <Told text={refusal} isFirst /> : say("login.silent")}</p>}
        {plan && !result && !refusal && (
          <Fragment>
            <Messages texts={plan.messages} tone="info" />
            <Actions plan={plan} isSent={false} />
            <Warnings plan={plan} />
            <SameAs command={plan.same_as} />
          </Fragment>
        )}
        {said}
        {result && <Fragment><Messages texts={result.messages} tone="info" /><Messages texts={result.warnings} tone="warn" /></Fragment>}
        <p class="outcome" role="status">{result ? <Fragment><Sign tone="good" />{say("outcome.good")}</Fragment> : phase === "sending" && say("plan.sending")}</p>
        <footer>
          {!result && <button type="button" onClick={close}>{say(phase === "sending" ? "do.close" : "do.cancel")}</button>}
          <button class="main" disabled={!plan || Boolean(refusal) || phase === "sending"}>{say(result ? "do.close" : isAddition ? "service.do_add" : "do.recipient_delete")}</button>
        </footer>
      </form>
    </Sheet>
  );
}
