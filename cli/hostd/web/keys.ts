// Keys for who would rather not reach for the mouse. None of them changes anything without the preview.
import { moveRequest } from "./parts/resources";
import { redraw } from "./redraw";
import { app, change, isStale, may, propose } from "./store";

const STORED = "relevo.keys";
export const areKeysOn = () => localStorage.getItem(STORED) !== "off";
export function switchKeys() {
  localStorage.setItem(STORED, areKeysOn() ? "off" : "on");
  redraw();
}

export const go = (view: string, about = "") => {
  location.hash = `#/${view}${about && `/${encodeURIComponent(about)}`}`;
};

const rows = () => [...document.querySelectorAll<HTMLElement>("[data-row]")];

/** What the keyboard is at: the row with the focus, else the first one with a resource, or with a node. */
function at(kind: "resource" | "node"): string {
  const focused = document.activeElement?.closest<HTMLElement>(`[data-${kind}]`);
  return (focused ?? document.querySelector<HTMLElement>(`[data-${kind}]`))?.dataset[kind] ?? "";
}

function step(by: number) {
  const all = rows();
  const now = all.findIndex((row) => row.contains(document.activeElement));
  all[now < 0 ? 0 : Math.min(all.length - 1, Math.max(0, now + by))]?.focus();
}

const nodeState = (name: string) => app.state?.nodes.find((node) => node.name === name)?.state;

const commands: Record<string, () => void> = {
  "/": () => {
    const field = document.querySelector<HTMLElement>("input[type=search]");
    if (field) field.focus();
    else go("events");
  },
  j: () => step(1),
  k: () => step(-1),
  ArrowDown: () => step(1),
  ArrowUp: () => step(-1),
  w: () => at("resource") && go("resource", at("resource")),
  m: () => {
    const request = app.state && may("operating") && moveRequest(app.state, at("resource"));
    if (request) propose(request);
  },
  c: () => at("resource") && may("operating") && propose({ do: "cleanup", resource: at("resource") }),
  s: () => {
    const node = at("node");
    if (node && may("operating")) propose({ do: nodeState(node) === "standby" ? "unstandby" : "standby", node });
  },
  "?": () => change({ showKeys: true }),
  "g n": () => go("overview"),
  "g m": () => go("nodes"),
  "g r": () => go("resources"),
  "g c": () => go("constraints"),
  "g f": () => go("fencing"),
  "g s": () => go("settings"),
  "g t": () => go("events"),
};

export function listenToKeys() {
  let before = "";
  addEventListener("keydown", (event) => {
    const target = event.target as HTMLElement;
    const isTyping = target.closest("input, textarea, select, dialog") !== null;
    if (isTyping || event.ctrlKey || event.altKey || event.metaKey || !areKeysOn() || !app.session) return;
    if (event.key === "Enter" && target.matches("[data-row]")) return target.querySelector("a")?.click();
    // Arrows go on scrolling until somebody has chosen a row.
    if (event.key.startsWith("Arrow") && !target.closest("[data-row]")) return;
    const command = commands[`${before} ${event.key}`] ?? commands[event.key];
    before = event.key;
    if (!command || (isStale() && command === commands[event.key] && "mcs".includes(event.key))) return;
    event.preventDefault();
    command();
  });
}
