// A new resource: an agent, a name, and the agent's own parameters.
import { h, Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call } from "../api";
import type { Agent, Order } from "../model";
import { useChecked } from "../parts/checked";
import { dictionary, fault, Fields, showFirstFault } from "../parts/fields";
import type { Values } from "../form_spec";
import { English } from "../parts/names";
import { Sentence } from "../parts/told";
import { app, faultsOf, forgetFault, may, propose } from "../store";
import { say, type Word } from "../words";

const NAME = /^[A-Za-z_][A-Za-z0-9_.-]*$/;

function idFault(id: string): Word | null {
  if (!NAME.test(id)) return "new.bad_id";
  return app.state!.resources.some((one) => one.id === id || one.inside === id) ? "new.taken" : null;
}

export function NewResource() {
  const isDevice = app.about === "stonith";
  const [names, setNames] = useState<string[]>([]);
  const [wanted, want] = useState("");
  const [agent, setAgent] = useState<Agent | null>(null);
  const [isUnknown, setUnknown] = useState(false);
  const [id, setId] = useState("");
  const [group, setGroup] = useState("");
  const [typed, set] = useState<Values>(dictionary());
  const [isTried, setTried] = useState(false);
  useEffect(() => void call<{ agents: string[] }>("agents").then((answer) => setNames(answer.agents.filter((one) => !isDevice || one.startsWith("stonith:"))), () => {}), []);
  // Whoever types fast is done before the names have come.
  useEffect(() => {
    let isCurrent = true;
    setAgent(null);
    setUnknown(false);
    if (names.includes(wanted))
      call<Agent>(`agents/${encodeURIComponent(wanted)}`).then((facts) => isCurrent && setAgent(facts), () => isCurrent && setUnknown(true));
    return () => void (isCurrent = false);
  }, [wanted, names]);
  const wrongId = idFault(id);
  const isComplete = agent && !wrongId && !agent.parameters.some((one) => fault(one, typed[one.name], false));
  // `typed` can also have values for an agent that was selected earlier.
  const parameters = Object.fromEntries(Object.entries(typed).filter(([name, value]) => value !== "" && agent?.parameters.some((one) => one.name === name)));
  const order: Order | null = isComplete ? { do: "create", id, agent: agent.name, parameters, ...(group && { group }) } : null;
  const faults = dictionary(useChecked(order, { ...typed, id, group }), faultsOf("create"));
  if (!may("admin")) return <p class="alone">{say("new.role")}</p>;
  // Members of a clone have numbers.
  const groups = [...new Set(app.state!.resources.filter((one) => one.inside && one.copy === undefined).map((one) => one.inside))];
  const isNone = isTried && !names.includes(wanted);
  const submit = (event: Event) => {
    event.preventDefault();
    setTried(true);
    if (order) propose(order);
    else showFirstFault();
  };
  return (
    <Fragment>
      <h1>{say(isDevice ? "fencing.new_device" : "new.title")}</h1>
      <form class="panel content" onSubmit={submit}>
        <div class="field">
          <label for="new-agent">{say("new.agent")}<small> {say("field.must")}</small></label>
          <input id="new-agent" list="agents" autocomplete="off" spellcheck={false} placeholder={isDevice ? "stonith:fence_ipmilan" : "ocf:heartbeat:IPaddr2"} aria-invalid={isUnknown || isNone}
            aria-describedby="new-agent-about" onInput={(event) => want(event.currentTarget.value.trim())} />
          <datalist id="agents">{names.map((name) => <option value={name} />)}</datalist>
          <p class="aside" id="new-agent-about">{isUnknown && <b class="alarm">{say("new.no_facts")}</b>}{isNone && <b class="alarm">{say("new.no_agent")}</b>}{agent && <English text={agent.about.trim().split("\n\n")[0]!} />}</p>
        </div>
        <div class="field">
          <label for="new-id">{say("new.id")}<small> {say("field.must")}</small></label>
          <input id="new-id" value={id} autocomplete="off" spellcheck={false} aria-invalid={Boolean(faults.id) || (wrongId !== null && (id !== "" || isTried))}
            aria-describedby="new-id-about" onInput={(event) => (forgetFault("id"), setId(event.currentTarget.value))} />
          <p class="aside" id="new-id-about">{wrongId && (id !== "" || isTried) && <b class="alarm">{say(wrongId)}</b>}{!wrongId && faults.id && <b class="alarm"><Sentence prefix="field" said={faults.id} /></b>}</p>
        </div>
        <div class="field">
          <label for="new-group">{say("new.group")}</label>
          <input id="new-group" list="groups" value={group} autocomplete="off" spellcheck={false} aria-invalid={Boolean(faults.group)}
            aria-describedby="new-group-about" onInput={(event) => (forgetFault("group"), setGroup(event.currentTarget.value))} />
          <datalist id="groups">{groups.map((name) => <option value={name} />)}</datalist>
          <p class="aside" id="new-group-about">{faults.group && <b class="alarm"><Sentence prefix="field" said={faults.group} /> </b>}{say("new.group_about")}</p>
        </div>
        {agent && <Fields parameters={agent.parameters} now={[]} typed={typed} showAll={isTried} faults={faults} type={(name, value) => set((before) => dictionary(before, { [name]: value }))} />}
        <button class="main">{say("act.preview")}</button>
      </form>
    </Fragment>
  );
}
