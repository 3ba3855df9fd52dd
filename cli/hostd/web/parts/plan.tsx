// What a plan says: its actions, as they will be or as they happen, its warnings, and the command that does the same.
import { h, Fragment } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Plan, Resource } from "../model";
import { About, Name, NodeName } from "./names";
import { groupBy, isActive, isFenceDevice, unclearedFailures } from "./resources";
import { Sign, type Tone } from "./signs";
import { Sentence, Told } from "./told";
import { app } from "../store";
import { asSeen, say, type Word } from "../words";

const MAX_ACTIONS = 100;

const hasFailed = (one: Resource) => one.state === "failed" || one.state === "blocked";

/** How far an action is, by what the cluster says now. */
function progress(plan: Plan, { resource, from, to, role }: Plan["actions"][number], now: Resource[]): Tone {
  const isIdle = app.state?.cluster.idle !== false;
  // A failed instance of a clone on another node does not concern this action.
  if (now.some((one) => hasFailed(one) && (one.copy === undefined || one.nodes.includes(from) || one.nodes.includes(to)))) return "bad";
  const hasRole = now.some((one) => one.nodes.includes(to || from) && one.state === "promoted") === (role === "Promoted");
  if (role && !hasRole) return isIdle && now.some((one) => hasFailed(one) || unclearedFailures(app.state!).has(one.id)) ? "bad" : "busy";
  const isThere = (node: string) => now.some((one) => one.nodes.includes(node) && one.state !== "starting" && one.state !== "stopping");
  // The state of the resource does not show whether a restart, a role change or the stop of a clone instance is over.
  const needsIdle = from === to || (!to && now.some((one) => one.copy !== undefined));
  if (needsIdle && !isIdle) return "busy";
  if (to ? isThere(to) : !now.some((one) => one.nodes.includes(from))) return "good";
  if (isIdle && now.some(hasFailed)) return "bad";
  // The node can keep another instance of a globally unique clone, or the resource that replaces the clone.
  const isUnique = app.state?.collections?.some((one) => one.unique && one.id === now[0]?.inside);
  if (!to && isIdle && (isUnique || plan.actions.some((one) => one.resource === resource && one.to === from))) return "good";
  // It could not stay where it was to go, and runs elsewhere.
  const [only, ...copies] = now;
  return only?.state === "started" && !copies.length && !only.nodes.includes(from) ? "bad" : "busy";
}

const epochOf = (version = "") => Number(version.split(".")[1]);

/** A restart is two configuration changes: one stops the resource, and one starts it. Its plan lists only the stops. */
function restartProgress(plan: Plan, now: Resource[]): Tone {
  const stops = plan.actions.filter((one) => one.resource === now[0]?.id && !one.to).length;
  // An instance of a clone that had failed before the restart is not part of it.
  const isRunning = now.filter(isActive).length >= Math.max(1, stops) && !now.some((one) => one.state === "starting" || one.state === "stopping");
  if (isRunning) return epochOf(app.state?.revision) >= epochOf(plan.version) + 2 ? "good" : "busy";
  return now.some((one) => hasFailed(one) && (one.copy === undefined || app.state?.cluster.idle !== false)) ? "bad" : "busy";
}

/** How far each action is. What is shown from before the change tells nothing of it. */
export function progressOf(plan: Plan, isRestart: boolean): Tone[] {
  const instances = groupBy(app.state?.resources ?? [], (one) => one.id);
  return plan.actions.map((action) => {
    const now = instances.get(action.resource) ?? [];
    return app.state?.revision === plan.version ? "busy" : isRestart ? restartProgress(plan, now) : progress(plan, action, now);
  });
}

export function Actions({ plan, isSent, isRestart = false, isAborted = false }: { plan: Plan; isSent: boolean; isRestart?: boolean; isAborted?: boolean }) {
  if (!plan.actions.length) return <p>{say("plan.nothing")}</p>;
  const tones = isSent ? progressOf(plan, isRestart).map((tone) => (isAborted && tone === "busy" ? "bad" : tone)) : [];
  return (
    <ul class="actions">
      {plan.actions.slice(0, MAX_ACTIONS).map((action, index) => {
        const { resource, from, to, role, completes, about_ms } = action;
        const isDevice = app.state!.resources.some((one) => one.id === resource && isFenceDevice(one));
        const tone = tones[index];
        return (
          <li key={action.text} title={asSeen(action.text)}>
            {tone && <Sign tone={tone} />}
            <Name of={resource} />
            <span>{completes === false ? <Told text={action.text} />
              : from && to && from !== to ? <Fragment><NodeName of={from} /> → <NodeName of={to} /></Fragment>
              : from === to && role ? say(role === "Promoted" ? "plan.promoted" : "plan.demoted", { node: <NodeName of={to} /> })
              : from === to ? <Told text={action.text} />
              : say(to ? "plan.starts" : isRestart ? "plan.restarts" : "plan.stops", { node: <NodeName of={to || from} /> })}</span>
            <span class="aside">{tone ? say(`progress.${tone as "good" | "busy" | "bad"}`) : about_ms && !isDevice ? <About ms={about_ms} /> : ""}</span>
          </li>
        );
      })}
      {plan.actions.length > MAX_ACTIONS && <li>{say("timeline.more", { count: plan.actions.length - MAX_ACTIONS })}</li>}
    </ul>
  );
}

/** Good to know, and no reason to hesitate. */
const calm = ["page_moves", "uncertified"];

export const Warnings = ({ plan }: { plan: Plan }) => (
  <ul class="warnings">
    {plan.warnings.map((said) => <li><Sign tone={typeof said === "object" && calm.includes(said.id) ? "info" : "warn"} /><Sentence prefix="warning" said={said} /></li>)}
  </ul>
);

/** To be typed elsewhere. */
export function Command({ about, command }: { about: Word; command: string }) {
  const [isCopied, setCopied] = useState(false);
  const copy = () => navigator.clipboard.writeText(command).then(() => setCopied(true), () => {});
  return (
    <p class="same">
      {say(about)} <code>{command.split(/(--[a-z-]+)/).map((part, index) => (index % 2 ? <span class="option">{part}</span> : part))}</code>
      <button type="button" class="quiet" onClick={copy}>{say(isCopied ? "plan.copied" : "plan.copy")}</button>
    </p>
  );
}

export const SameAs = ({ command }: { command: string }) => <Command about="plan.same_as" command={command} />;

/** The name of what is at stake, where a wrong click would cost much; the password, where it was long ago. */
export function Guard({ word, name, kind, value, set }: { word: "plan.type_name" | "plan.password"; name?: string; kind: "text" | "password"; value: string; set: (to: string) => void }) {
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  return (
    <label><span>{say(word, { name: <b><Name of={name ?? ""} /></b> })}</span>
      <input ref={field} type={kind as "text"} value={value} autocomplete={kind === "password" ? "current-password" : "off"}
        spellcheck={false} onInput={(event) => set(event.currentTarget.value)} />
    </label>
  );
}
