// Cut a node's power, also while it counts as online: it may hang. Or say that it has none, where it is lost.
import { h, Fragment } from "preact";
import type { State } from "../model";
import { isActive, isFenceDevice } from "./resources";
import type { Tone } from "./signs";
import { app, may, propose } from "../store";
import { say, text, type Word } from "../words";

export function FenceActs({ node, isQuiet = false }: { node: string; isQuiet?: boolean }) {
  if (!may("admin")) return null;
  const known = app.state?.nodes.find((one) => one.name === node);
  const act = (what: "fence" | "fence_confirm") => (
    <button class={isQuiet ? "quiet" : ""} aria-label={`${text(`act.${what}`)} ${known?.short ?? node}`} onClick={() => propose({ do: what, node })}>{say(`act.${what}`)}</button>
  );
  return (
    <Fragment>
      {app.state?.cluster.can_fence && act("fence")}
      {known?.state === "unclean" && act("fence_confirm")}
    </Fragment>
  );
}

/** Summarizes whether the cluster could fence a node now. */
export function fencingStatus({ cluster, troubles, resources }: State): { isEnabled: boolean; tone: Tone; label: Word; devices: number } {
  const has = (id: string) => troubles.some((one) => one.id === id);
  const instances = resources.filter(isFenceDevice), devices = new Set(instances.map((one) => one.id)).size;
  if (has("no_fencing")) return { isEnabled: false, tone: "warn", label: "fencing.disabled", devices };
  const tone = !cluster.can_fence || has("fence_failed") ? "bad" : instances.every(isActive) ? "good" : "warn";
  return { isEnabled: true, tone, label: "fencing.enabled", devices };
}
