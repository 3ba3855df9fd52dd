// Reads a route of the API, and reads it again when its data may have changed.
import { useEffect, useRef, useState } from "preact/hooks";
import { call, type Failure } from "../api";
import { pause } from "../pause";
import { app } from "../store";

const RETRY_MS = 2000;
/** After a request, the next one waits this many times as long as the request took, but at most RETRY_MS. */
const PAUSE_FACTOR = 4;

export interface Query<T> {
  answer: T | null;
  failure: Failure | null;
}

/** Returns a value that changes with the configuration, but not with the status. */
export const configurationVersion = () => app.state!.revision.split(".", 2).join(".");

/**
 * Requests `path` whenever `version` changes, unless `path` is empty. The previous answer stays until the next one arrives.
 * Requests run one at a time with a pause between them, so a busy cluster causes no backlog.
 */
export function useQuery<T>(path: string, version: unknown): Query<T> {
  const [query, set] = useState<Query<T>>({ answer: null, failure: null });
  const previous = useRef(Promise.resolve());
  useEffect(() => {
    let isCurrent = path !== "";
    const read = async () => {
      if (!isCurrent) return;
      const began = performance.now();
      try {
        set({ answer: await call<T>(path), failure: null });
      } catch (error) {
        const failure = error as Failure;
        set(({ answer }) => ({ answer, failure }));
        if (failure.status === 0 || failure.status === 503) setTimeout(enqueue, RETRY_MS);
      }
      await pause(Math.min(RETRY_MS, PAUSE_FACTOR * (performance.now() - began)));
    };
    const enqueue = () => void (previous.current = previous.current.then(read));
    enqueue();
    return () => void (isCurrent = false);
  }, [path, version]);
  return query;
}
