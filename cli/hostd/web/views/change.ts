// A change on its way: planned, looked at, sent once. An answer that got lost is never made good by sending again: the
// same change is planned anew, and what is left to do shows whether it is in force.
import { useEffect, useRef, useState } from "preact/hooks";
import { call, Failure } from "../api";
import type { Order, Plan, Said } from "../model";
import { pause } from "../pause";
import { app, change, isStale } from "../store";
import type { Word } from "../words";

export type Phase = "choosing" | "planning" | "ready" | "password" | "sending" | "unknown" | "sent" | "in_force" | "refused" | "failed";

interface Problem {
  word?: Word;
  text: string;
}

const problems: Record<string, Word> = {
  changed: "problem.changed",
  no_answer: "problem.no_answer",
  no_quorum: "problem.no_quorum",
  wrong_password: "login.wrong",
  confirm: "problem.confirm",
};

/** What a refusal says of single fields, and what belongs to none of them. */
interface Details {
  fields?: Record<string, Said>;
  rest?: string;
}

const problemOf = ({ id, message }: Failure): Problem => ({ word: problems[id], text: message });

/** The longest wait that the server allows. */
const WAIT_S = 600;
const SETTLE_MS = 2000;

/** Waits until the cluster has been idle for a moment. It is also idle briefly between the two steps of a switchover. */
async function untilSettled(isWanted: () => boolean) {
  const idleRevision = () => !isStale() && app.state?.cluster.idle && app.state.revision;
  for (let before = null; isWanted() && (!before || before !== idleRevision()); await pause(SETTLE_MS)) before = idleRevision();
}

export function useChange(order: Order, isComplete: boolean) {
  const [phase, setPhase] = useState<Phase>("choosing");
  const [plan, setPlan] = useState<Plan | null>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  const [faults, setFaults] = useState<Record<string, Said>>({});
  // An answer to what was asked before the last choice is of no use.
  const turn = useRef(0);
  // The state does not show whether a switchover is over, so the server reports its verified result.
  const waits = order.do === "switchover";

  const ask = async (afterwards: (made: Plan) => Phase) => {
    const own = ++turn.current;
    setPhase("planning");
    try {
      const made = await call<Plan>("plan", order);
      if (own !== turn.current) return;
      const next = afterwards(made);
      // What is in force is shown with what it does, not with the nothing that is left.
      if (next !== "in_force") setPlan(made);
      setPhase(next);
    } catch (error) {
      if (own !== turn.current) return;
      const failure = error as Failure;
      if (failure.status === 0) {
        await pause(1000);
        if (own === turn.current) return ask(afterwards);
        return;
      }
      const { fields, rest = "" } = failure.details as Details;
      setPlan(null);
      setFaults(fields ?? {});
      setProblem(!fields ? problemOf(failure) : rest ? { text: rest } : null);
      setPhase("refused");
    }
  };

  useEffect(() => {
    setProblem(null);
    setFaults({});
    if (isComplete) void ask(() => "ready");
    return () => void ++turn.current;
  }, [JSON.stringify(order), isComplete]);

  /** The answer got lost, probably with the host that had the address. */
  const findOut = async () => {
    setPhase("unknown");
    const own = ++turn.current;
    do await pause(500);
    while (isStale() && own === turn.current);
    if (waits) await untilSettled(() => own === turn.current);
    if (own !== turn.current) return;
    setProblem({ word: waits ? "problem.not_switched" : "problem.no_answer", text: "" });
    await ask((made) => {
      change({ next: "" });
      if (made.in_force) setProblem(null);
      return made.in_force ? "in_force" : "ready";
    });
  };

  const send = async (password: string) => {
    if (!plan) return;
    const needsPassword = phase === "password";
    setPhase("sending");
    setProblem(null);
    try {
      if (needsPassword) await call("confirm", { password });
    } catch (error) {
      setProblem(problemOf(error as Failure));
      return setPhase("password");
    }
    app.next = (plan.warnings as Said[]).find((one) => one.id === "page_moves")?.values.to as string;
    try {
      const limit = waits ? (WAIT_S + 10) * 1000 : order.do === "fence" ? 150_000 : 65_000;
      const { settled, reason = "" } = await call<{ settled?: boolean; reason?: string }>(waits ? `apply?wait=${WAIT_S}` : "apply", { ...order, digest: plan.digest }, limit);
      if (settled === false) setProblem({ text: reason });
      setPhase(settled === false ? "failed" : "sent");
    } catch (error) {
      const failure = error as Failure;
      // A browser repeats a request whose connection was reset, so a conflict can be with the first attempt.
      if (failure.status === 0 || (waits && failure.status === 409)) return findOut();
      change({ next: "" });
      setProblem(problemOf(failure));
      if (failure.id === "confirm") return setPhase("password");
      if (failure.status !== 409) return setPhase("refused");
      // When a change takes the connection away, browsers send it again by themselves: the second answer is that nothing is left to do.
      const left = failure.details as Plan;
      if (left.in_force) setProblem(null);
      else setPlan(left);
      setPhase(left.in_force ? "in_force" : "ready");
    }
  };
  return { phase, plan, problem, faults, send, waits };
}
