// The forms that add, edit and move a service. Each opens the preview in services.tsx.
import type { InputSpec, Values } from "../form_spec";
import type { Service } from "../model";
import { choicesOf, openForm } from "../parts/form";
import { app, change } from "../store";
import { say, text, visible } from "../words";

const mountFields = ["device", "directory", "fstype"] as const;

function serviceInputs({ mode, storage }: Values, isNew: boolean): InputSpec[] {
  const inputs: (InputSpec | false)[] = [
    { name: "units", label: "service.units", hint: "service.units_hint" },
    { name: "vips", label: "service.vips", hint: "service.vips_hint" },
    { name: "mode", label: "service.runs_on", isOptional: true, choices: [["", text("service.one_node")], ["everywhere", text("service.everywhere")]] },
    { name: "checks", label: "service.checks", hint: "service.checks_hint", isOptional: true, isMultiline: true },
    !mode && { name: "storage", label: "service.storage", isOptional: true, choices: [["", text("service.none")], ["shared", text("service.mount")]] },
    ...mountFields.map((name) => !mode && Boolean(storage) && { name, label: `service.${name}` as const }),
    ...(["gateway", "start_timeout", "stop_timeout"] as const).map((name) => ({ name, label: `service.${name}` as const, isOptional: true })),
    { name: "service_name", label: isNew ? "service.service_name" : "service.name", isOptional: isNew },
  ];
  return inputs.filter((one): one is InputSpec => Boolean(one));
}

const listOf = (value = "", separator = /[\s,]/) => value.split(separator).map((one) => one.trim()).filter(Boolean);

const settingsOf = ({ units, vips, checks, mode, storage: _storage, ...others }: Values) =>
  ({ ...others, units: listOf(units), vips: listOf(vips), checks: listOf(checks, /\n/), everywhere: Boolean(mode) });

export const openServiceForm = () => openForm({
  title: say("service.new"),
  inputs: (values) => serviceInputs(values, true),
  values: {},
  onSubmit(values) {
    const { units: [unit = "", ...units], vips: [vip = "", ...vips], ...others } = settingsOf(values);
    change({ service: { action: "add", name: unit, body: { ...others, unit, units, vip, vips } } });
  },
});

/** Returns only what the user has changed, so that a concurrent change of another setting is kept. */
function changedSettings(before: Record<string, unknown>, after: Record<string, unknown>) {
  const differs = (name: string) => JSON.stringify(before[name] ?? "") !== JSON.stringify(after[name] ?? "");
  const changed = Object.fromEntries(Object.keys({ ...before, ...after }).filter(differs).map((name) => [name, after[name] ?? "none"]));
  // The three settings of a file system are valid only together. The device alone removes it.
  if (mountFields.some(differs)) Object.assign(changed, { device: after.device ?? "none", directory: after.directory, fstype: after.fstype });
  return changed;
}

export function openEditForm(service: Service) {
  const { name, file_system } = service;
  const values: Values = {
    units: service.units.map((one) => one.name).join(" "), vips: service.addresses.join(" "), checks: service.checks.join("\n"),
    mode: service.everywhere ? "everywhere" : "", storage: file_system ? "shared" : "", ...file_system,
    gateway: service.gateway ?? "", start_timeout: service.start_timeout ?? "", stop_timeout: service.stop_timeout ?? "", service_name: name,
  };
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
