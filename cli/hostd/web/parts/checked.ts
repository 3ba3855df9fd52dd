// What is being typed, checked by the server as a preview would: quietly, after a pause, one question at a time. The
// newest text counts, and nobody hears of a question without an answer.
import { useEffect, useState } from "preact/hooks";
import { call, type Failure } from "../api";
import type { Order, Said } from "../model";
import { app, may } from "../store";
import type { Values } from "../form_spec";

type Faults = Record<string, Said>;

interface Question {
  order: Order;
  tell: (faults: Faults) => void;
}

const PAUSE_MS = 500;
const LIMIT_MS = 10_000;

let newest: Question | null = null;
let pause = 0;
let isAsking = false;

async function ask(): Promise<void> {
  pause = 0;
  const question = newest;
  // An open preview has asked the same.
  if (isAsking || !question || app.order) return;
  isAsking = true;
  const faults = await call("plan", question.order, LIMIT_MS).then(
    () => ({}),
    (failure: Failure) => (failure.details as { fields?: Faults }).fields,
  );
  isAsking = false;
  if (question === newest) {
    newest = null;
    if (faults) question.tell(faults);
  } else if (!pause) return ask();
}

/**
 * What the server has against the values of a form, by field; only of those that somebody has written, and as long as they stay.
 * `order`: what the form would send now. Null: nothing was typed, or the page itself knows that it is wrong.
 */
export function useChecked(order: Order | null, typed: Values): Faults {
  const [answer, setAnswer] = useState<{ typed: Values; faults: Faults }>({ typed: {}, faults: {} });
  useEffect(() => {
    if (!order || !may("admin")) return;
    const question = { order, tell: (faults: Faults) => setAnswer({ typed, faults }) };
    newest = question;
    clearTimeout(pause);
    pause = setTimeout(ask, PAUSE_MS);
    return () => void (newest === question && (newest = null));
  }, [JSON.stringify(order)]);
  return Object.fromEntries(Object.entries(answer.faults).filter(([name]) => typed[name] !== undefined && typed[name] === answer.typed[name]));
}
