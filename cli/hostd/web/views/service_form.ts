// The forms that add, edit and move a service. Each opens the preview in services.tsx.
import type { InputSpec, Translated, Values } from "../form_spec";
import type { Service } from "../model";
import { choicesOf, openForm } from "../parts/form";
import { app, change } from "../store";
import { languageNow, say, text, visible } from "../words";

/** An option that has an input. cli/plans/service/options.toml describes the members. */
interface ServiceOption {
  name: string;
  kind: "text" | "list" | "flag";
  label: Translated;
  hint?: Translated;
  required?: boolean;
  lines?: boolean;
  mount?: boolean;
  input?: string;
  off?: Translated;
  on?: Translated;
}
/** pack.py defines this constant. */
declare const SERVICE_OPTIONS: ServiceOption[];

/** The members of a request body. A text that is not set is missing. */
type Settings = Record<string, string | string[] | boolean | undefined>;

const mountFields = SERVICE_OPTIONS.filter((one) => one.mount).map((one) => one.name);

function inputOf({ name, input = name, label, hint, required, lines, off, on }: ServiceOption): InputSpec {
  const choices: InputSpec["choices"] = off && on && [["", off[languageNow()]], [name, on[languageNow()]]];
  return { name: input, label, hint, isOptional: !required, isMultiline: lines, choices };
}

function serviceInputs({ mode, storage }: Values, isNew: boolean): InputSpec[] {
  const storageInput: InputSpec = { name: "storage", label: "service.storage", isOptional: true, choices: [["", text("service.none")], ["shared", text("service.mount")]] };
  return SERVICE_OPTIONS.flatMap((option) => {
    const input = inputOf(option);
    // An existing service must keep a name.
    if (option.name === "service_name" && !isNew) return { ...input, label: "service.name", isOptional: false };
    if (!option.mount) return input;
    // A service that runs on all nodes cannot have a shared file system.
    if (mode) return [];
    return [...(option.name === mountFields[0] ? [storageInput] : []), ...(storage ? [input] : [])];
  });
}

const settingsOf = (values: Values): Settings => Object.fromEntries(SERVICE_OPTIONS.map(({ name, input = name, kind, lines }) => {
  const value = values[input] ?? "";
  if (kind === "list") return [name, value.split(lines ? /\n/ : /[\s,]/).map((one) => one.trim()).filter(Boolean)];
  return [name, kind === "flag" ? Boolean(value) : value || undefined];
}));

/** Returns only what the user has changed, so that a concurrent change of another setting is kept. */
function changedSettings(before: Settings, after: Settings): Settings {
  const differs = (name: string) => JSON.stringify(before[name]) !== JSON.stringify(after[name]);
  const changed = Object.fromEntries(Object.keys(after).filter(differs).map((name) => [name, after[name] ?? "none"]));
  // The three settings of a file system are valid only together. The device alone removes it.
  if (mountFields.some(differs)) Object.assign(changed, { device: after.device ?? "none", directory: after.directory, fstype: after.fstype });
  return changed;
}

export const openServiceForm = () => openForm({
  title: say("service.new"),
  inputs: (values) => serviceInputs(values, true),
  values: {},
  onSubmit(values) {
    const settings = changedSettings(settingsOf({}), settingsOf(values));
    const [unit = "", ...units] = (settings.units ?? []) as string[], [vip = "", ...vips] = (settings.vips ?? []) as string[];
    change({ service: { action: "add", name: unit, body: { ...settings, unit, units, vip, vips } } });
  },
});

export function openEditForm(service: Service) {
  const { name, file_system } = service;
  // The status has each other setting under the name of its option.
  const current: Record<string, unknown> = { ...service, ...file_system, units: service.units.map((one) => one.name), vips: service.addresses, service_name: name };
  const values: Values = { storage: file_system ? "shared" : "" };
  for (const { name: option, input = option, lines } of SERVICE_OPTIONS) {
    const value = current[option] || "";
    values[input] = Array.isArray(value) ? value.join(lines ? "\n" : " ") : value === true ? option : String(value);
  }
  openForm({
    title: say("service.edit", { name: visible(name) }),
    inputs: (entered) => serviceInputs(entered, false),
    values,
    onSubmit: (entered) => change({ service: { action: "update", name, body: { service: name, ...changedSettings(settingsOf(values), settingsOf(entered)) } } }),
  });
}

export const moveTargets = ({ node }: Service) => app.state!.nodes.filter((one) => one.state === "online" && one.name !== node).map((one) => one.name);

export function openMoveForm(service: Service) {
  const { name } = service, targets = moveTargets(service);
  const onSubmit = ({ node }: Values) => change({ service: { action: "move", name, body: { service: name, node } } });
  if (targets.length === 1) return onSubmit({ node: targets[0]! });
  openForm({ title: say("service.ask_move", { name: visible(name) }), inputs: [{ name: "node", label: "choice.where", choices: choicesOf(targets) }], values: {}, onSubmit });
}
