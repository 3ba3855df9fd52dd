// Questions to the server. The cookie alone is worth nothing: each request bears the key that the login gave, too.
import type { Session } from "./model";
import { app, change, isStale, noSheets } from "./store";
import { hear } from "./words";

const BASE = "/relevo/v1/";
const KEY = "relevo.key";

export class Failure extends Error {
  constructor(
    /** 0: there was no answer, so nobody knows whether it was carried out. */
    readonly status: number,
    readonly id: string,
    message: string,
    readonly details: unknown = {},
  ) {
    super(message);
  }
}

export const keyNow = () => localStorage.getItem(KEY) ?? "";
export const hasKey = () => keyNow() !== "";

/** A file that is sent with PUT. With an `etag`, the server refuses it if the configuration has changed. */
export class Upload {
  constructor(readonly file: Blob, readonly etag?: string) {}
}

export async function request(path: string, signal: AbortSignal, body?: object): Promise<Response> {
  const key = keyNow();
  const headers: Record<string, string> = { "X-Relevo-Key": key };
  const upload = body instanceof Upload ? body : null;
  if (body) headers["Content-Type"] = upload ? "application/yaml" : "application/json";
  // A browser repeats a request whose connection was reset, and a restart can move the address of this page.
  if (path === "services/restart") headers["Idempotency-Key"] = crypto.randomUUID();
  if (upload?.etag) headers["If-Match"] = upload.etag;
  const answer = await fetch(BASE + path, {
    method: upload ? "PUT" : body ? "POST" : "GET",
    headers,
    body: upload?.file ?? (body ? JSON.stringify(body) : null),
    cache: "no-store",
    signal,
  });
  // A late response to a request of the previous session must not end the current one.
  if (answer.status === 401 && path !== "login" && path !== "confirm" && key === keyNow()) endSession("login.ended");
  return answer;
}

/** What waits for an answer that cannot come any more: its connection led to where the address was. */
const waiting = new Set<AbortController>();
export const giveUpWaiting = () => waiting.forEach((one) => one.abort());

export async function call<T>(path: string, body?: object, limit = 60_000): Promise<T> {
  const control = new AbortController();
  const timer = setTimeout(() => control.abort(), limit);
  waiting.add(control);
  try {
    const answer = await request(path, control.signal, body);
    if (answer.ok && answer.headers.get("Content-Type")?.startsWith("application/yaml")) return (await answer.blob()) as T;
    const data = await answer.json();
    hear(data.error ?? data);
    if (answer.ok) return data as T;
    const { id = "failed", message = "", details = {} } = data.error ?? {};
    throw new Failure(answer.status, id, message, details);
  } catch (error) {
    throw error instanceof Failure ? error : new Failure(0, "no_answer", "");
  } finally {
    clearTimeout(timer);
    waiting.delete(control);
  }
}

export async function logIn(user: string, password: string) {
  const { key, ...session } = await call<Session & { key: string }>("login", { user, password });
  localStorage.setItem(KEY, key);
  change({ session, ended: null });
}

function endSession(ended: "login.ended" | "login.out") {
  localStorage.removeItem(KEY);
  change({ session: null, state: null, ended, ...noSheets });
}

export async function logOut() {
  const key = keyNow();
  await call("logout", {}).catch(() => {});
  // If the response was lost, the user may have logged in again by now.
  if (!hasKey() || keyNow() === key) endSession("login.out");
}

const RENEW_AFTER_S = 60;
let renewed = 0;
/** Somebody is at the keyboard: the time in which changes need no password begins anew. */
export async function stayActive() {
  if (!app.session || Math.abs(Date.now() / 1000 - renewed) < RENEW_AFTER_S) return;
  renewed = Date.now() / 1000;
  const answer = await call<{ change_until: number }>("me", { active: true }).catch(() => null);
  if (answer && app.session) change({ session: { ...app.session, change_until: answer.change_until } });
}

/** Reads the user's role again, so that the controls follow a role change without a reload. */
export async function refreshRole() {
  if (!app.session || document.hidden || isStale()) return;
  const answer = await call<Session>("me", undefined, 4000).catch(() => null);
  if (answer && answer.user === app.session?.user && answer.role !== app.session.role) change({ session: { ...app.session, role: answer.role } });
}

/** Another tab has logged in or out. */
export function followOtherTabs(start: () => void) {
  addEventListener("storage", (event) => {
    if (event.key !== KEY) return;
    if (event.newValue) start();
    else change({ session: null, state: null, ended: "login.out", ...noSheets });
  });
}
