// What is sent without a plan: the password is asked for where it was long ago, and a failure says what is known.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { call, Failure } from "../api";
import { Sheet } from "./sheet";
import { Reason } from "./told";
import { say, type Word } from "../words";

const problems: Record<string, Word> = { wrong_password: "login.wrong", confirm: "problem.confirm", no_answer: "sending.silent" };

export function useSending(limit: number) {
  const [phase, setPhase] = useState<"asking" | "password" | "sending" | "sent">("asking");
  const [failure, setFailure] = useState<Failure | null>(null);
  const [password, setPassword] = useState("");
  /** The answer, or nothing after a failure. */
  const send = async <T,>(path: string, body?: object): Promise<T | null> => {
    setPhase("sending");
    setFailure(null);
    // The form can stay open, and its next password prompt must be empty.
    setPassword("");
    try {
      if (phase === "password") await call("confirm", { password });
      const answer = await call<T>(path, body, limit);
      setPhase("sent");
      return answer;
    } catch (error) {
      const { id } = error as Failure;
      setFailure(error as Failure);
      setPhase(id === "confirm" || id === "wrong_password" ? "password" : "asking");
      return null;
    }
  };
  const problem = failure && problems[failure.id];
  const said = (
    <Fragment>
      {failure && <p class="note bad" role="alert">{problem ? say(problem) : <Reason text={failure.message} />}</p>}
      {phase === "password" && (
        <label class="input">{say("plan.password")}
          <input type="password" autocomplete="current-password" value={password} onInput={(event) => setPassword(event.currentTarget.value)} />
        </label>
      )}
    </Fragment>
  );
  return { phase, send, said };
}

const DIALOG_LIMIT_MS = 20_000;

interface Props<T> {
  title: ComponentChildren;
  submit: Word;
  path: string;
  body: object;
  /** Returns what to show after a success. If that is nothing, the dialog closes. */
  result?: (answer: T) => ComponentChildren;
  onClose: () => void;
  children: ComponentChildren;
}

/** A dialog that sends one request. */
export function RequestDialog<T>({ title, submit, path, body, result, onClose, children }: Props<T>) {
  const { phase, send, said } = useSending(DIALOG_LIMIT_MS);
  const [outcome, setOutcome] = useState<ComponentChildren>(null);
  const onSubmit = async (event: Event) => {
    event.preventDefault();
    if (outcome) return onClose();
    const answer = await send<T>(path, body);
    const shown = answer && result?.(answer);
    if (shown) setOutcome(shown);
    else if (answer) onClose();
  };
  return (
    <Sheet title={title} onClose={onClose}>
      <form onSubmit={onSubmit}>
        {outcome ? <div role="status">{outcome}</div> : children}
        {said}
        <footer>
          {!outcome && <button type="button" onClick={onClose}>{say("do.cancel")}</button>}
          <button class="main" disabled={phase === "sending"}>{say(outcome ? "do.close" : submit)}</button>
        </footer>
      </form>
    </Sheet>
  );
}
