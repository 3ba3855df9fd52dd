// Every change passes here: first what it would do, then the same list as it happens.
import { h, Fragment } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { Choice } from "../parts/choice";
import { showFirstFault } from "../parts/fields";
import { Name, NodeName } from "../parts/names";
import { Actions, Guard, progressOf, SameAs, Warnings } from "../parts/plan";
import { qualifiers } from "../parts/roles";
import { Sheet } from "../parts/sheet";
import { Sign } from "../parts/signs";
import { Strength } from "../parts/strength";
import { Sentence, Told } from "../parts/told";
import type { Doing, Editable, Order } from "../model";
import { go } from "../keys";
import { change, isStale } from "../store";
import { say, text, type Word } from "../words";
import { useChange } from "./change";

/** What is chosen here, and not where the change was proposed. */
const choices: Partial<Record<Doing, (keyof Editable)[]>> = {
  move: ["node"], switchover: ["node"], ban: ["node"], prefer: ["score", "role"], together: ["score", ...qualifiers], apart: ["score", ...qualifiers],
  after: ["kind", ...qualifiers], constraint: ["node", "score", "kind", ...qualifiers],
};
/** Their fields are on the page behind the sheet. */
const forms: Doing[] = ["create", "update", "meta", "operation"];

const subject = (order: Order) => ({
  node: <NodeName of={order.node ?? ""} />,
  resource: <Name of={order.resource ?? order.id ?? ""} />,
  other: <Name of={order.other ?? ""} />,
  name: <Name of={order.name ?? ""} />,
  value: <Name of={order.value ?? ""} />,
});

function questionOf(order: Order): Word {
  if (order.do === "property" && !order.value) return "ask.property_reset";
  if (order.do === "after" && (order.action ?? order.other_action)) return "ask.order";
  return order.do === "prefer" && order.score?.startsWith("-") ? "ask.avoid" : `ask.${order.do}`;
}

export function Preview({ order }: { order: Order }) {
  const [chosen, choose] = useState<Editable>({});
  const whole = { ...order, ...chosen };
  const { node, ...strength } = Object.fromEntries((choices[order.do] ?? []).map((name) => [name, whole[name]])) as Editable;
  const { phase, plan, problem, faults, send, waits } = useChange(whole, node !== "");
  // What is wrong with a value stands where it was typed.
  const isForForm = forms.includes(order.do) && Object.keys(faults).length > 0;
  useEffect(() => {
    if (!isForForm) return;
    change({ faults: { order, fields: faults }, ...(!problem && { order: null }) });
    showFirstFault();
  }, [faults]);
  const [typed, type] = useState("");
  const [password, setPassword] = useState("");
  const mustName = plan?.confirm_name ?? "";
  const isOver = phase === "sent" || phase === "in_force" || phase === "failed";
  const isRunning = waits && (phase === "sending" || phase === "unknown");
  useLayoutEffect(() => void (isOver && change({ applied: order })), [isOver]);
  // The form that proposed the change returns with its values, unless the change was sent.
  const close = () => change({ order: null, ...((isOver || phase === "sending" || phase === "unknown") && { form: null }) });
  const tones = isOver && plan ? progressOf(plan, order.do === "restart") : [];
  const outcome = waits ? (phase === "failed" ? "bad" : "good") : tones.includes("busy") ? "busy" : tones.includes("bad") ? "bad" : "good";
  const canSend = (phase === "ready" || phase === "password") && !isStale() && (!mustName || typed === mustName) &&
    (phase !== "password" || password !== "");
  const submit = (event: Event) => {
    event.preventDefault();
    // What was made is shown next, and what is gone is not.
    if (isOver && order.do === "create") go("resource", order.id);
    if (isOver && (order.do === "delete" || order.do === "unclone")) go("resources");
    if (isOver) return close();
    if (canSend) void send(password);
  };
  return (
    <Sheet title={say(questionOf(whole), subject(whole))} onClose={close}>
      <form onSubmit={submit}>
        {order.do === "switchover" && !isOver && !isRunning && <p>{say("switchover.about")}</p>}
        {node !== undefined && !isOver && !isRunning && <Choice resource={order.resource ?? ""} node={node} isSwitchover={order.do === "switchover"} choose={(node) => choose({ ...chosen, node })} />}
        {!isOver && <Strength isBond={order.do !== "prefer" && order.node === undefined} {...strength} faults={faults} choose={(part) => choose({ ...chosen, ...part })} />}
        {problem && <p class="note bad" role="alert">{problem.word ? say(problem.word) : <Told text={problem.text} isFirst />}</p>}
        {!isForForm && Object.entries(faults).map(([name, said]) => name !== "score" && <p class="note bad" role="alert"><Sentence prefix="field" said={said} /></p>)}
        {phase === "planning" && <p role="status">{say("plan.planning")}</p>}
        {plan && <Actions plan={plan} isSent={isOver || isRunning} isRestart={order.do === "restart"} isAborted={phase === "failed"} />}
        {plan && !isOver && !isRunning && (
          <Fragment>
            <Warnings plan={plan} />
            <SameAs command={plan.same_as} />
            {mustName && <Guard word="plan.type_name" name={mustName} kind="text" value={typed} set={type} />}
          </Fragment>
        )}
        {phase === "password" && <Guard word="plan.password" kind="password" value={password} set={setPassword} />}
        <p class="outcome" role="status">
          {isOver && <Fragment><Sign tone={outcome} />{say(phase === "in_force" ? "plan.in_force" : phase === "failed" ? "switchover.failed" : `outcome.${outcome}`)}</Fragment>}
          {phase === "sending" && say(order.do === "fence" ? "plan.fencing" : "plan.sending")}
          {phase === "unknown" && say("plan.unknown")}
        </p>
        <footer>
          {!isOver && <button type="button" onClick={close}>{say(isRunning ? "do.close" : "do.cancel")}</button>}
          {isOver ? <button class="main">{say("do.close")}</button>
            : <button class="main" disabled={!canSend} title={isStale() ? text("plan.stale") : ""}>{say(`do.${order.do}`)}</button>}
        </footer>
      </form>
    </Sheet>
  );
}
