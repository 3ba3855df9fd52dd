// The server's stream of states. When the address moves to another host, the old connection gets neither an end nor a
// reset: silence is what tells.
import { giveUpWaiting, keyNow, request } from "./api";
import type { State } from "./model";
import { pause } from "./pause";
import { redraw } from "./redraw";
import { app, change, comingHost, isStale, SILENCE_MS } from "./store";
import { hear } from "./words";

const HIDDEN_MS = 30_000;
/** The kernel doubles its waits for a lost first packet: a new try is faster. Slow lines get more time after a while. */
const tryLimit = (tries: number) => (tries < 6 ? 1000 : 4000);
const betweenTries = (tries: number) => (tries < 20 ? 300 : 1500);

let control: AbortController | null = null;
let isWanted = false;
let isRunning = false;
/** Who listens: the stream of somebody who has logged out is not that of who comes next. */
let listener = "";

/** The server speaks every second. Where a silence is expected, it need not be long. */
const silence = () => (comingHost() ? 1500 : SILENCE_MS);

/** In a list that has changed a number stands for what had that place before. */
function withChange(state: State, news: object): State {
  const known: Record<string, unknown> = { ...state };
  for (const [name, value] of Object.entries(news)) {
    const before = known[name];
    known[name] = Array.isArray(value) && Array.isArray(before) ? value.map((one) => (typeof one === "number" ? before[one] : one)) : value;
  }
  return known as unknown as State;
}

function take(text: string) {
  const lines = text.split("\n");
  const name = lines.find((line) => line.startsWith("event: "))?.slice(7);
  const data = lines.filter((line) => line.startsWith("data: ")).map((line) => line.slice(6)).join("\n");
  if (name !== "state" && name !== "change") return;
  // After a logout the stream goes on for a moment. What is new in a state that is not here is of no use.
  if (!app.session || (name === "change" && !app.state)) return;
  const news = JSON.parse(data) as Partial<State>;
  const state = name === "change" && app.state ? withChange(app.state, news) : (news as State);
  if (news.said || news.events) hear(state);
  if (news.revision) app.next = "";
  if (news.now) app.ahead = news.now - Date.now() / 1000;
  change({ state });
}

/** Ends when the stream does. True when there was one. */
async function listen(limit: number): Promise<boolean> {
  const own = (control = new AbortController());
  listener = keyNow();
  let timer = setTimeout(() => own.abort(), limit);
  let hasHeard = false, hasState = false;
  try {
    const answer = await request("live", own.signal);
    change({ isCrowded: answer.status === 429 });
    if (!answer.ok || !answer.body) return false;
    const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let rest = ""; ; ) {
      // The connection limit ends with the headers. In a large cluster, the first state can take longer.
      clearTimeout(timer);
      timer = setTimeout(() => own.abort(), silence());
      const { done, value } = await reader.read();
      if (done) return hasHeard;
      // What was asked on the connection before has no answer to expect.
      if (!hasHeard && Date.now() - app.heard >= silence()) giveUpWaiting();
      hasHeard = true;
      const events = (rest + value).split("\n\n");
      rest = events.pop() ?? "";
      events.forEach(take);
      // A heartbeat before the first state does not make the state of the previous connection current.
      hasState ||= events.some((one) => one.startsWith("event: state\n"));
      if (!hasState) continue;
      if (isStale()) redraw();
      app.heard = Date.now();
    }
  } catch {
    return hasHeard;
  } finally {
    clearTimeout(timer);
    own.abort();
    redraw();
  }
}

async function run() {
  if (isRunning) return;
  isRunning = true;
  for (let tries = 0; isWanted && app.session; ) {
    // The monotonic clock is needed here. If the time of day were set back, the pause would last that much longer.
    const begun = performance.now();
    tries = (await listen(tryLimit(tries))) ? 0 : tries + 1;
    await pause(begun + betweenTries(tries) - performance.now());
  }
  isRunning = false;
}

export function startLive() {
  if (!isWanted) app.begun = Date.now();
  if (listener !== keyNow()) control?.abort();
  isWanted = true;
  void run();
}

/** A browser has six connections to a host: tabs that nobody looks at leave theirs to the others. */
export function restWhileHidden() {
  let timer = 0;
  document.addEventListener("visibilitychange", () => {
    clearTimeout(timer);
    if (!document.hidden) return startLive();
    timer = window.setTimeout(() => {
      isWanted = false;
      control?.abort();
    }, HIDDEN_MS);
  });
}
