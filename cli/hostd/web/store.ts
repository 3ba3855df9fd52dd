// What the whole page knows. Whoever changes it has the page drawn again; the views keep only what is being typed.
import type { Order, Said, ServiceChange, Session, State } from "./model";
import type { FormSpec } from "./form_spec";
import { redraw } from "./redraw";

const views = ["overview", "resources", "nodes", "constraints", "fencing", "events", "failovers", "doctor", "settings", "resource", "new", "logs"] as const;
export type ViewName = (typeof views)[number];
/** The addresses of earlier releases, which may be in bookmarks. */
const formerNames = new Map([["now", "overview"], ["map", "nodes"], ["timeline", "events"]]);

export interface App {
  /** Undefined: not known yet. Null: nobody is logged in. */
  session: Session | null | undefined;
  state: State | null;
  /** When the server was heard last, by this browser's clock. */
  heard: number;
  /** When we began to listen: a hidden page rests. */
  begun: number;
  /** What the server's clock is ahead of ours. Unit: s. */
  ahead: number;
  view: ViewName;
  /** The resource or service that the view is about, or the tab of the settings. */
  about: string;
  /** The change that is being looked at. */
  order: Order | null;
  /** The last change that the server has accepted. */
  applied: Order | null;
  /** The node to which a change that this page has sent moves its address. A new revision, a refusal or a new preview clears it. */
  next?: string;
  /** What the server says of the values of a form, by field, and the order that the form has sent. */
  faults: { order: Order; fields: Record<string, Said> } | null;
  /** The node on which the cluster shall be started or stopped. */
  power: { node: string; verb: "start" | "stop" } | null;
  /** The service that is being changed. */
  service: ServiceChange | null;
  /** The dialog that collects the values of a change. It is hidden during the preview. */
  form: FormSpec | null;
  /** The groups and clones that the user has expanded or collapsed. */
  expanded: Map<string, boolean>;
  showKeys: boolean;
  /** The server has no place for another page of this user. */
  isCrowded: boolean;
  /** Why the login page is shown again: a key of the words. */
  ended: "login.ended" | "login.out" | null;
}

export const app: App = {
  session: undefined,
  state: null,
  heard: 0,
  begun: 0,
  ahead: 0,
  view: "overview",
  about: "",
  order: null,
  applied: null,
  faults: null,
  power: null,
  service: null,
  form: null,
  expanded: new Map(),
  showKeys: false,
  isCrowded: false,
  ended: null,
};

/** No sheet above the page: somebody went elsewhere, or is logged out. */
export const noSheets = { order: null, applied: null, faults: null, power: null, service: null, form: null, showKeys: false };

export function change(part: Partial<App>) {
  Object.assign(app, part);
  redraw();
}

/** The server's time. Unit: s. */
export const serverNow = () => Date.now() / 1000 + app.ahead;

export const SILENCE_MS = 2500;
/** Nothing was heard for so long that what is shown may be wrong. */
export const isStale = () => Math.abs(Date.now() - app.heard) > SILENCE_MS;

/** The node to which the cluster moves the address that this page comes from. */
export const comingHost = () => {
  const address = location.hostname.replace(/[[\]]/g, "");
  // The server announces each move, but a browser discards unread data when the connection is reset.
  return app.next || app.state?.resources.find((one) => one.moves_to && one.about.split("/")[0] === address)?.moves_to;
};

export const may = (role: "operating" | "admin") =>
  app.session?.role === "admin" || (role === "operating" && app.session?.role === "operating");

/** Opens the preview of a change. Nothing is changed without it. */
export const propose = (order: Order) => change({ order, faults: null });

/** `name`: of an operation. */
export function faultsOf(what: Order["do"], resource?: string, name?: string): Record<string, Said> {
  const { order, fields = {} } = app.faults ?? {};
  return order?.do === what && order.resource === resource && order.name === name ? fields : {};
}

/** Somebody writes another value: what was said of the old one is over. */
export function forgetFault(name: string) {
  if (!app.faults?.fields[name]) return;
  const { [name]: _, ...fields } = app.faults.fields;
  change({ faults: { ...app.faults, fields } });
}

export function readAddress() {
  const [name = "", about = ""] = location.hash.replace(/^#\/?/, "").replace(/^settings\/doctor$/, "doctor").split("/");
  let decoded = "";
  try {
    decoded = decodeURIComponent(about);
  } catch {
    // A mistyped address leads to the first view.
  }
  const view = views.find((one) => one === (formerNames.get(name) ?? name) && ((one !== "resource" && one !== "logs") || decoded)) ?? "overview";
  change({ view, about: decoded, ...noSheets });
}
