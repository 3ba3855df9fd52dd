// Combines the newest events, which the live stream sends, with the older events that the user requests.
import { useEffect, useState } from "preact/hooks";
import { call } from "../api";
import type { Happening } from "../model";
import { app } from "../store";

/** The live stream sends at least this many events, if they exist. The server never splits the events of one second. */
const LIVE_EVENTS = 100;
/** One failover in a large cluster has hundreds of events. */
const OLDER_EVENTS = 500;

interface History {
  /** Newest first, without gaps. */
  events: Happening[];
  hasMore: boolean;
}

const oldestTime = (events: Happening[]) => events.at(-1)?.at ?? 0;

function withNewest(known: History, newest: Happening[]): History {
  const oldest = oldestTime(newest), older = known.events.filter((one) => one.at < oldest);
  // Unless the lists overlap, events between them can be missing. The older ones must then be requested again.
  if (!older.length || older.length === known.events.length) return { events: newest, hasMore: newest.length >= LIVE_EVENTS };
  return { events: [...newest, ...older], hasMore: known.hasMore };
}

export function useEventHistory() {
  const newest = app.state!.events;
  const [history, set] = useState(() => withNewest({ events: [], hasMore: false }, newest ?? []));
  useEffect(() => void (newest && set((known) => withNewest(known, newest))), [newest]);
  const oldest = oldestTime(history.events);
  const loadOlder = async () => {
    const answer = await call<{ events: Happening[] }>(`events?before=${oldest}&limit=${OLDER_EVENTS}`).catch(() => null);
    // A live update or a second click can change the list during the request.
    if (answer)
      set((known) => (oldestTime(known.events) !== oldest ? known : { events: [...known.events, ...answer.events], hasMore: answer.events.length >= OLDER_EVENTS }));
  };
  return { ...history, oldest, loadOlder };
}
