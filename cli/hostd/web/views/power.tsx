// Starts the cluster on a host, or stops it there. Stopping moves what runs there, so its plan is shown first, and the
// name has to be typed.
import { h, Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call } from "../api";
import type { Plan } from "../model";
import { NodeName } from "../parts/names";
import { Actions, Guard, SameAs, Warnings } from "../parts/plan";
import { useSending } from "../parts/sending";
import { Sheet } from "../parts/sheet";
import { Told } from "../parts/told";
import { app, change } from "../store";
import { say } from "../words";

const LIMIT_MS = 130_000;

const words = {
  start: { ask: "start.ask", about: "start.about", begun: "start.begun", done: "start.done", go: "do.start" },
  stop: { ask: "stop.ask", about: "stop.about", begun: "stop.begun", done: "stop.done", go: "do.stop" },
} as const;

export function Power({ node, verb }: { node: string; verb: "start" | "stop" }) {
  const { phase, send, said } = useSending(LIMIT_MS);
  const [plan, setPlan] = useState<Plan | null>(null);
  const [typed, type] = useState("");
  const isStop = verb === "stop";
  const [problem, setProblem] = useState("");
  const body = isStop ? { nodes: [node], check_quorum: true } : { nodes: [node] };
  // The preview follows the cluster, because another node can fail while the dialog is open.
  useEffect(() => {
    if (!isStop || phase !== "asking") return;
    call<Plan>("cluster/stop/plan", body).then((next) => { setPlan(next); setProblem(""); }, (error: Error) => { setPlan(null); setProblem(error.message); });
  }, [app.state?.revision]);
  const close = () => change({ power: null });
  const known = app.state?.nodes.find((one) => one.name === node);
  const short = known?.short ?? node;
  const isDown = !known || known.state === "offline" || known.state === "unclean";
  const isDone = isDown === isStop;
  // An answer may get lost with the address that the page came from.
  const isOver = phase === "sent" || isDone;
  const submit = (event: Event) => {
    event.preventDefault();
    if (isOver) close();
    else void send(`cluster/${verb}`, body);
  };
  const word = words[verb];
  return (
    <Sheet title={say(word.ask, { node: <NodeName of={node} /> })} onClose={close}>
      <form onSubmit={submit}>
        {!isOver && said}
        {phase === "asking" && <p>{say(word.about)}</p>}
        {plan && <Actions plan={plan} isSent={phase === "sending" || isOver} />}
        {phase === "asking" && isStop && (
          <Fragment>
            {plan && <Warnings plan={plan} />}
            {(plan?.refusal || problem) && <p class="alarm"><Told text={plan?.refusal ?? problem} /></p>}
            <SameAs command={`relevo cluster stop ${node}`} />
            {!plan?.refusal && <Guard word="plan.type_name" name={short} kind="text" value={typed} set={type} />}
          </Fragment>
        )}
        <p class="outcome" role="status">{isOver ? say(isDone ? word.done : word.begun) : phase === "sending" ? say(word.begun) : ""}</p>
        <footer>
          {!isOver && <button type="button" onClick={close}>{say("do.cancel")}</button>}
          <button class="main" disabled={phase === "sending" || (isStop && !isOver && (typed !== short || Boolean(plan?.refusal)))}>{say(isOver ? "do.close" : word.go)}</button>
        </footer>
      </form>
    </Sheet>
  );
}
