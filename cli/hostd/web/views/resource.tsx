// One resource: why it runs where it runs, and its settings.
import { h, Fragment } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { FailoverPanel } from "../charts/failovers";
import { PlacementPanel, usePlacement } from "../charts/placement";
import type { Agent, Explanation, Order, Pair, Parameter, Resource, Said, Settings } from "../model";
import { useChecked } from "../parts/checked";
import { AddConstraint, ConstraintActions } from "../parts/constraint_actions";
import { ConstraintSentence } from "../parts/constraint_sentence";
import { dictionary, fault, Fields, showFirstFault, withUndeclared } from "../parts/fields";
import type { Values } from "../form_spec";
import { openForm } from "../parts/form";
import { Facts, Panel, QueryFailure } from "../parts/layout";
import { Name, NodeList, ResourceLink } from "../parts/names";
import { configurationVersion, useQuery } from "../parts/query";
import { expectedDowntime, failoverTarget, ResourceState, ResourceTable, uptime } from "../parts/resource_table";
import { canRestart, enableRequest, hasProblem, isFenceDevice, moveRequest, resourcesById, treesOf } from "../parts/resources";
import { Reason, Sentence } from "../parts/told";
import { app, faultsOf, forgetFault, may, propose } from "../store";
import { say, text, visible } from "../words";
import { PlacementScores, PromotionScores } from "./scores";

/** What is configured, to be changed: parameters of the agent, or what the cluster is told of the resource. */
function Form({ id, what, configured, declared }: { id: string; what: "update" | "meta"; configured: Pair[]; declared: Parameter[] }) {
  const parameters = withUndeclared(declared, configured);
  const [typed, set] = useState<Values>(dictionary());
  // Input that was applied would otherwise hide a later change of the same value, and revert it with the next edit.
  useEffect(() => void (app.applied?.do === what && set(dictionary())), [app.applied]);
  const [isTried, setTried] = useState(false);
  const now = (name: string) => configured.find((one) => one.name === name);
  const changed = Object.entries(typed).filter(([name, value]) => (now(name)?.secret ? value !== "" : value !== (now(name)?.value ?? "")));
  const isWrong = parameters.some((one) => fault(one, typed[one.name], now(one.name) !== undefined));
  const order: Order | null = changed.length && !isWrong ? { do: what, resource: id, parameters: Object.fromEntries(changed) } : null;
  const faults = dictionary(useChecked(order, typed), faultsOf(what, id));
  const submit = (event: Event) => {
    event.preventDefault();
    setTried(true);
    if (isWrong) showFirstFault();
    else if (order) propose(order);
  };
  return (
    <form class="content" onSubmit={submit}>
      <Fields parameters={parameters} now={configured} typed={typed} showAll={isTried} faults={faults} isRare={what === "meta"} idPrefix={what === "meta" ? "meta" : "field"}
        type={(name, value) => set((before) => dictionary(before, { [name]: value }))} />
      {changed.length > 0 && <button class="main">{say("act.preview")}</button>}
    </form>
  );
}

const times = ["interval", "timeout", "start-delay"];
/** `20s`, `2min`, `PT1M`. */
const TIME = /^(\d+\s*([um]s(ec)?|s(ec)?|m(in)?|hr?)?|P.+)$/i;

/** How often the agent is asked, and how long it may take. */
function Operation({ resource, operation }: { resource: string; operation: Record<string, string> }) {
  const [typed, type] = useState<Values>({});
  const { id: _, name = "", ...options } = operation;
  const wanted = { ...options, ...typed };
  const bad = Object.entries(typed).filter(([one, value]) => times.includes(one) && value && !TIME.test(value)).map(([one]) => [one, { id: "time", values: {}, text: "" }]);
  const isChanged = Object.entries(typed).some(([one, value]) => value !== (options[one] ?? ""));
  const parameters = Object.fromEntries(Object.entries(wanted).filter(([, value]) => value !== ""));
  const order: Order | null = isChanged && !bad.length ? { do: "operation", resource, name, parameters } : null;
  const faults: Record<string, Said> = { ...useChecked(order, typed), ...faultsOf("operation", resource, name), ...Object.fromEntries(bad) };
  const submit = (event: Event) => {
    event.preventDefault();
    if (order) propose(order);
    else if (bad.length) showFirstFault();
  };
  return (
    <form class="relate" onSubmit={submit}>
      <b><Name of={name} /></b>
      {[...new Set(["interval", "timeout", ...Object.keys(options)])].map((one) => (
        <label><Name of={one} />
          <input size={8} value={wanted[one] ?? ""} autocomplete="off" spellcheck={false} aria-invalid={Boolean(faults[one])}
            onInput={(event) => (forgetFault(one), type({ ...typed, [one]: event.currentTarget.value.trim() }))} />
          {faults[one] && <b class="alarm" role="alert"><Sentence prefix="field" said={faults[one]} /></b>}
        </label>
      ))}
      {isChanged && <button>{say("act.preview")}</button>}
    </form>
  );
}

function Rest({ settings, constraints }: { settings: Settings; constraints: Settings["constraints"] }) {
  const pairs = (one: object) => Object.entries(one).filter(([name]) => name !== "id").map(([name, value]) => `${name}=${value}`).join("  ");
  // A command changes the first operation of its name.
  const canChange = (one: Record<string, string>) => may("admin") && settings.operations.find(({ name }) => name === one.name) === one;
  return (
    <Fragment>
      <Panel id="constraints" title="view.constraints" actions={<AddConstraint resource={settings.clone || settings.id} />}>
        {!constraints.length && <p class="empty">{say("resource.no_constraints")}</p>}
        <ul class="plain">
          {constraints.map((one) => <li key={one.id}><ConstraintSentence said={one.said} /><ConstraintActions id={one.id} edit={one.edit} /></li>)}
        </ul>
      </Panel>
      <div class="panel content">
        <details>
          <summary>{say("resource.more")}</summary>
          <ul class="plain code">
            {settings.operations.map((one) => <li key={JSON.stringify(one)}>{canChange(one) ? <Operation resource={settings.id} operation={one} /> : visible(pairs(one))}</li>)}
          </ul>
          <pre tabIndex={0}>{settings.xml}</pre>
        </details>
      </div>
    </Fragment>
  );
}

const openCloneForm = (resource: string) => openForm({
  title: say("clone.title", { resource: <Name of={resource} /> }),
  about: say("clone.warning"),
  inputs: [
    { name: "promotable", label: "column.type", isOptional: true, choices: [["", text("collection.clone")], ["true", text("collection.promotable")]] },
    { name: "clone-max", label: "clone.instances", hint: "clone.instances_hint", isOptional: true },
  ],
  values: {},
  toOrder: (parameters) => ({ do: "clone", resource, parameters }),
});

/** `settings` is null until the server has answered. */
function Buttons({ id, resource, settings }: { id: string; resource?: Resource; settings: Settings | null }) {
  const button = (request: Order & { do: "move" | "switchover" | "restart" | "disable" | "cleanup" | "clear" | "unclone" | "delete" }) =>
    <button onClick={() => propose(request)}>{say(`act.${request.do}`)}</button>;
  const canClone = may("admin") && resource && !resource.inside && !isFenceDevice(resource);
  const move = resource && moveRequest(app.state!, resource.id);
  // A move of a resource in a clone constrains the clone, unless a command has named the resource itself.
  const isConstrained = settings?.constraints.some((one) => one.id.startsWith("cli-"));
  return (
    <span class="acts">
      {move && button(move)}
      {resource && canRestart(resource) && button({ do: "restart", resource: id })}
      {resource?.state === "disabled" ? <button onClick={() => propose(enableRequest(resource))}>{say("act.enable")}</button> : button({ do: "disable", resource: id })}
      {button({ do: "cleanup", resource: id })}
      {button({ do: "clear", resource: (!isConstrained && settings?.clone) || id })}
      {canClone && (resource.copy === undefined ? <button onClick={() => openCloneForm(id)}>{say("act.clone")}</button> : button({ do: "unclone", resource: id }))}
      {may("admin") && button({ do: "delete", resource: id })}
    </span>
  );
}

const Status = ({ resource }: { resource: Resource }) => (
  <div class="panel content status">
    <Facts of={[
      ["column.state", <ResourceState resource={resource} />],
      ["column.node", resource.nodes.length > 0 && <span class="where"><NodeList of={resource.nodes} /></span>],
      ["column.uptime", uptime(resource)],
      ["column.failover_target", failoverTarget(resource)],
      ["column.expected_downtime", expectedDowntime(resource)],
      ["column.member_of", resource.inside && <ResourceLink of={resource.inside} />],
    ]} />
    {hasProblem(resource, app.state!) && resource.state !== "stopped" && resource.state !== "unknown" && resource.about && <p class="alarm"><Reason text={resource.about} /></p>}
  </div>
);

export function ResourceView({ id }: { id: string }) {
  const state = app.state!;
  const { answer: settings, failure } = useQuery<Settings>(`resource/${encodeURIComponent(id)}`, configurationVersion());
  // The state does not list a cloned group, whose instances are those of its clone.
  const resource = resourcesById(state).get(id) ?? resourcesById(state).get(settings?.clone ?? "");
  const { answer: cloneSettings } = useQuery<Settings>(settings?.clone ? `resource/${encodeURIComponent(settings.clone)}` : "", configurationVersion());
  const { answer: explanation } = useQuery<Explanation>(`explain/${encodeURIComponent(id)}`, `${state.revision} ${resource?.nodes}`);
  const { answer: agent, failure: agentFailure } = useQuery<Agent>(settings?.agent ? `agents/${encodeURIComponent(settings.agent)}` : "", "");
  const placement = usePlacement();
  const instances = useMemo(() => state.resources.filter((one) => one.id === resource?.id || one.inside === resource?.id), [state.resources, resource?.id]);
  if (failure?.status === 404)
    return <p class="alone">{say("resource.gone", { resource: <Name of={id} /> })} <a href="#/resources">{say("view.resources")}</a></p>;
  const tree = treesOf(state).find((one) => one.summary.id === resource?.id);
  // The constraints of a clone also apply to the resources in it.
  const constraints = [...new Map([settings, settings?.clone ? cloneSettings : null].flatMap((one) => one?.constraints ?? []).map((one) => [one.id, one])).values()];
  const scores = explanation && { resource: settings?.clone || id, explanation, constraints };
  return (
    <Fragment>
      <header class="subject" data-resource={id}>
        <h1><Name of={id} /></h1>
        {settings && <span class="aside">{tree?.kind ? say(`collection.${settings.class === "group" ? "group" : tree.kind}`) : <Name of={settings.agent || settings.class} />}</span>}
        <a href={`#/events/${encodeURIComponent(id)}`}>{say("resource.history")}</a>
        {may("operating") && <Buttons id={id} resource={resource} settings={settings} />}
      </header>
      <QueryFailure failure={failure ?? agentFailure} />
      {tree?.kind ? <div class="panel"><ResourceTable trees={[tree]} expandAll /></div> : resource && <Status resource={resource} />}
      {scores && <Fragment><PromotionScores {...scores} /><PlacementScores {...scores} /></Fragment>}
      {instances.length > 0 && <PlacementPanel query={placement} resources={instances} pageSize={8} />}
      {instances.length > 0 && <FailoverPanel query={placement} includes={(moved) => moved === id || resourcesById(state).get(moved)?.inside === resource?.id} pageSize={3} />}
      {settings && (agent || agentFailure) && Boolean(agent?.parameters.length || settings.parameters.length) && (
        <Panel id="parameters" title="resource.settings"><Form id={id} what="update" configured={settings.parameters} declared={agent?.parameters ?? []} /></Panel>
      )}
      {settings && <Panel id="meta" title="resource.options"><Form id={id} what="meta" configured={settings.meta} declared={settings.options} /></Panel>}
      {settings && <Rest settings={settings} constraints={constraints} />}
    </Fragment>
  );
}
