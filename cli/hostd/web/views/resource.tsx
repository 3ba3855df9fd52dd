// One resource: why it runs where it runs, and its settings.
import { h, Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, Failure } from "../api";
import type { Agent, Editable, Explanation, Order, Pair, Parameter, Said, Settings } from "../model";
import { useChecked } from "../parts/checked";
import { fault, Fields, showFirstFault, type Values } from "../parts/fields";
import { Facts } from "../parts/facts";
import { joined, Name, NodeName, Place } from "../parts/names";
import { canMove, merged } from "../parts/resources";
import { resourceTone, Sign } from "../parts/signs";
import { Reason, Sentence, Told } from "../parts/told";
import { app, faultsOf, forgetFault, may, propose } from "../store";
import { say, text, visible } from "../words";

/** Asked again when the configuration or the place changes; what was there stays until the answer comes. */
function useAnswer<T>(path: string, mark: string) {
  const [answer, set] = useState<T | null>(null);
  const [failure, fail] = useState<Failure | null>(null);
  useEffect(() => {
    let isCurrent = true;
    if (path)
      call<T>(path).then(
        (value) => isCurrent && (set(value), fail(null)),
        (error) => isCurrent && fail(error),
      );
    return () => void (isCurrent = false);
  }, [path, mark]);
  return { answer, failure };
}

/** Another value for it, or its end. */
function ConstraintActs({ id, edit }: { id: string; edit: Editable }) {
  if (!may("admin")) return null;
  return (
    <span class="acts">
      {Object.keys(edit).length > 0 && <button class="quiet" onClick={() => propose({ do: "constraint", id, ...edit })}>{say("act.edit")}</button>}
      <button class="quiet" onClick={() => propose({ do: "constraint_delete", id })}>{say("act.delete")}</button>
    </span>
  );
}

function Why({ explanation, constraints }: { explanation: Explanation; constraints: Settings["constraints"] }) {
  /** A constraint as the same sentence as further below. */
  const sentenceOf = (id: string) => id && constraints.find((one) => one.id === id)?.said;
  return (
    <section>
      <h2 id="why">{say("resource.why")}</h2>
      {explanation.verdict && <p><Told text={explanation.verdict} isFirst /></p>}
      <div class="scroll" tabIndex={0} role="region" aria-labelledby="why">
        <table class="why">
          <tbody>
            {explanation.nodes.map((node) => (
              <tr key={node.name} class={node.name === explanation.node ? "here" : ""}>
                <th scope="row"><NodeName of={node.name} /></th>
                <td class="score">{visible(String(node.score))}</td>
                <td>
                  {node.unusable && <p><Told text={node.unusable} /></p>}
                  {node.reasons.map((one) => (
                    <p>{sentenceOf(one.constraint) ? <Sentence prefix="constraint" said={sentenceOf(one.constraint)!} /> : <Told text={one.text} isFirst />}
                      {String(one.amount) !== one.edit.score && <small class="aside" title={one.constraint}> {visible(String(one.amount))}</small>}
                      {one.constraint && <ConstraintActs id={one.constraint} edit={one.edit} />}
                    </p>
                  ))}
                  {!node.reasons.length && !node.unusable && <p class="aside">{say("resource.no_reason")}</p>}
                  {(node.change ?? []).length > 0 && (
                    <p class="aside">{say("resource.to_run_there")} {joined(node.change!.map((one) => <Told text={one} />))}
                      {node.can_bring && may("admin") && (
                        <button class="quiet" onClick={() => propose({ do: "bring", resource: explanation.id, node: node.name })}>{say("act.preview")}</button>
                      )}
                    </p>
                  )}
                  {node.name !== explanation.node && !node.unusable && node.score !== "-INFINITY" && may("admin") && (
                    <button onClick={() => propose({ do: "prefer", resource: explanation.id, node: node.name, score: "INFINITY" })}>{say("act.prefer")}</button>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

/** What is configured, to be changed: parameters of the agent, or what the cluster is told of the resource. */
function Form({ id, what, configured, parameters }: { id: string; what: "update" | "meta"; configured: Pair[]; parameters: Parameter[] }) {
  const [typed, set] = useState<Values>({});
  const [isTried, setTried] = useState(false);
  const now = (name: string) => configured.find((one) => one.name === name);
  const changed = Object.entries(typed).filter(([name, value]) => (now(name)?.secret ? value !== "" : value !== (now(name)?.value ?? "")));
  const isWrong = parameters.some((one) => fault(one, typed[one.name], now(one.name) !== undefined));
  const order: Order | null = changed.length && !isWrong ? { do: what, resource: id, parameters: Object.fromEntries(changed) } : null;
  const faults = { ...useChecked(order, typed), ...faultsOf(what, id) };
  const submit = (event: Event) => {
    event.preventDefault();
    setTried(true);
    if (isWrong) showFirstFault();
    else if (order) propose(order);
  };
  return (
    <form onSubmit={submit}>
      <Fields parameters={parameters} now={configured} typed={typed} showAll={isTried} faults={faults} isRare={what === "meta"}
        type={(name, value) => set((before) => ({ ...before, [name]: value }))} />
      {may("admin") && <button class="main" disabled={!changed.length}>{say("act.preview")}</button>}
    </form>
  );
}

const bonds = { together: { score: "INFINITY" }, apart: { score: "-INFINITY" }, after: { kind: "Mandatory" } } as const;

/** Binds it to another resource. The preview says whether another constraint is against it. */
function Relate({ id }: { id: string }) {
  const [how, choose] = useState<"together" | "apart" | "after">("together");
  const [other, set] = useState("");
  const others = [...new Set(app.state!.resources.map((one) => one.inside || one.id))].filter((one) => one !== id);
  if (!others.length) return null;
  const submit = (event: Event) => {
    event.preventDefault();
    propose({ do: how, resource: id, other, ...bonds[how] });
  };
  return (
    <form class="relate" onSubmit={submit}>
      <Name of={id} />
      <select aria-label={text("relate.how")} value={how} onChange={(event) => choose(event.currentTarget.value as typeof how)}>
        {(["together", "apart", "after"] as const).map((one) => <option value={one}>{say(`relate.${one}`)}</option>)}
      </select>
      <select aria-label={text("relate.other")} value={other} onChange={(event) => set(event.currentTarget.value)}>
        <option value="" />
        {others.map((one) => <option value={one}>{visible(one)}</option>)}
      </select>
      <button disabled={!other}>{say("act.preview")}</button>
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

function Rest({ settings }: { settings: Settings }) {
  const pairs = (one: object) => Object.entries(one).filter(([name]) => name !== "id").map(([name, value]) => `${name}=${value}`).join("  ");
  // A command changes the first operation of its name.
  const canChange = (one: Record<string, string>) => may("admin") && settings.operations.find(({ name }) => name === one.name) === one;
  return (
    <Fragment>
      <section>
        <h2>{say("resource.constraints")}</h2>
        {!settings.constraints.length && <p class="aside">{say("resource.no_constraints")}</p>}
        <ul class="plain">
          {settings.constraints.map((one) => (
            <li key={one.id}><Sentence prefix="constraint" said={one.said} />
              <ConstraintActs id={one.id} edit={one.edit} />
            </li>
          ))}
        </ul>
        {may("admin") && <Relate id={settings.id} />}
      </section>
      <section>
        <details>
          <summary>{say("resource.more")}</summary>
          <ul class="plain code">
            {settings.operations.map((one) => <li key={JSON.stringify(one)}>{canChange(one) ? <Operation resource={settings.id} operation={one} /> : visible(pairs(one))}</li>)}
          </ul>
          <pre tabIndex={0}>{settings.xml}</pre>
        </details>
      </section>
    </Fragment>
  );
}

export function ResourceView({ id }: { id: string }) {
  const resource = merged(app.state!.resources).find((one) => one.id === id);
  const mark = `${app.state!.revision} ${resource?.nodes}`;
  const { answer: settings, failure } = useAnswer<Settings>(`resource/${encodeURIComponent(id)}`, mark);
  const { answer: explanation } = useAnswer<Explanation>(`explain/${encodeURIComponent(id)}`, mark);
  const { answer: agent } = useAnswer<Agent>(settings?.agent ? `agents/${encodeURIComponent(settings.agent)}` : "", "");
  if (failure?.status === 404)
    return <p class="alone">{say("resource.gone", { resource: <Name of={id} /> })} <a href="#/now">{say("view.now")}</a></p>;
  // A group or a clone is off when all of it is.
  const parts = resource ? [resource] : app.state!.resources.filter((one) => one.inside === id);
  const isOff = parts.length > 0 && parts.every((one) => one.state === "disabled");
  const act = (what: "move" | "enable" | "disable" | "cleanup" | "clear" | "delete") =>
    <button onClick={() => propose({ do: what, resource: id, ...(what === "move" && { node: "" }) })}>{say(`act.${what}`)}</button>;
  return (
    <Fragment>
      <header class="subject" data-resource={id}>
        <h1><Name of={id} /></h1>
        {settings && <span class="aside"><Name of={settings.agent || settings.class} /></span>}
        {resource && <span class="where"><Sign tone={resourceTone[resource.state]} /><b>{say(`state.${resource.state}`)}</b> <Place resource={resource} /></span>}
        {resource && (resource.state === "failed" || resource.state === "blocked") && resource.about && <p class="alarm"><Reason text={resource.about} /></p>}
        {may("operating") && (
          <span class="acts">{canMove(resource) && act("move")}{act(isOff ? "enable" : "disable")}{act("cleanup")}{act("clear")}{may("admin") && act("delete")}</span>
        )}
        <a href={`#/timeline/${encodeURIComponent(id)}`}>{say("resource.history")}</a>
      </header>
      {resource && <Facts resource={resource} />}
      {explanation && <Why explanation={explanation} constraints={settings?.constraints ?? []} />}
      {settings && agent && (
        <section>
          <h2>{say("resource.settings")}</h2>
          <Form id={id} what="update" configured={settings.parameters} parameters={agent.parameters} />
        </section>
      )}
      {settings && (
        <section>
          <h2>{say("resource.options")}</h2>
          <Form id={id} what="meta" configured={settings.meta} parameters={settings.options} />
        </section>
      )}
      {settings && <Rest settings={settings} />}
    </Fragment>
  );
}
