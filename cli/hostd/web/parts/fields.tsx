// The parameters of an agent as a form, made from what the agent says of itself.
import { h } from "preact";
import type { Pair, Parameter, Said } from "../model";
import type { Values } from "../form_spec";
import { Name } from "./names";
import { Reason, Sentence } from "./told";
import { forgetFault, may } from "../store";
import { say, text, visible, type Word } from "../words";

/** Merges records whose keys are parameter names. The result inherits nothing, so `constructor` is an ordinary key. */
export const dictionary = <T,>(...parts: Record<string, T>[]): Record<string, T> => Object.assign(Object.create(null), ...parts);

/** Adds a text field for each configured value that the metadata does not describe. */
export const withUndeclared = (declared: Parameter[], configured: Pair[]): Parameter[] => [
  ...declared,
  ...[...new Map(configured.map(({ name, secret }) => [name, secret]))].filter(([name]) => !declared.some((one) => one.name === name))
    .map(([name, secret]) => ({ name, secret, about: "", type: "string", default: "", required: false, choices: [] })),
];

/** What is wrong with a value, as far as the agent's types say. */
export function fault(parameter: Parameter, value: string | undefined, isSet: boolean): Word | null {
  if (!value) return parameter.required && !parameter.default && !(value === undefined && isSet) ? "field.required" : null;
  if (parameter.type === "integer" && !/^[-+]?\d+$/.test(value)) return "field.integer";
  if (parameter.type === "boolean" && !/^(true|false|yes|no|on|off|1|0)$/i.test(value)) return "field.boolean";
  return null;
}

/** After the next drawing: a fault that nobody sees would make the button look dead. */
export const showFirstFault = () => setTimeout(() => {
  const field = document.querySelector<HTMLElement>("main [aria-invalid=true]");
  field?.closest("details")?.setAttribute("open", "");
  field?.focus();
});

interface Props {
  parameters: Parameter[];
  /** As it is configured. */
  now: Pair[];
  /** What was typed. */
  typed: Values;
  type: (name: string, value: string) => void;
  /** Faults of fields that nobody has touched are not shown yet. */
  showAll: boolean;
  /** What the server has said of them. */
  faults: Record<string, Said>;
  /** Few people need them: those that are not set stay out of sight. */
  isRare?: boolean;
  /** Starts the element IDs, because a parameter and a meta attribute can have the same name. */
  idPrefix?: string;
}

function Field({ parameter, now, typed, type, showAll, faults, idPrefix = "field" }: Omit<Props, "parameters" | "isRare"> & { parameter: Parameter }) {
  const { name, about, default: standard, required, secret } = parameter;
  const set = now.find((one) => one.name === name);
  const value = typed[name] ?? set?.value ?? "";
  const wrong = typed[name] !== undefined || showAll ? fault(parameter, typed[name] ?? (set && !secret ? set.value : undefined), set !== undefined) : null;
  const isWrong = wrong !== null || faults[name] !== undefined;
  const change = (value: string) => {
    forgetFault(name);
    type(name, value);
  };
  const choices = parameter.choices.length || parameter.type !== "boolean" ? parameter.choices : ["true", "false"];
  const id = `${idPrefix}-${name}`;
  return (
    <div class="field">
      <label for={id}><Name of={name} />{required && <small> {say("field.must")}</small>}</label>
      {choices.length ? (
        <select id={id} value={value} disabled={!may("admin")} aria-invalid={isWrong} aria-describedby={`${id}-about`}
          onChange={(event) => change(event.currentTarget.value)}>
          <option value="">{standard ? text("field.default", { value: standard }) : ""}</option>
          {[...new Set([...choices, value])].filter(Boolean).map((one) => <option value={one}>{visible(one)}</option>)}
        </select>
      ) : (
        <input id={id} type={(secret ? "password" : "text") as "text"} value={value} readOnly={!may("admin")} spellcheck={false} autocomplete="off"
          placeholder={secret && set ? text("field.secret_set") : visible(standard ?? "")} aria-invalid={isWrong}
          aria-describedby={`${id}-about`} onInput={(event) => change(event.currentTarget.value)} />
      )}
      <p id={`${id}-about`} class="aside">
        {wrong ? <b class="alarm">{say(wrong)} </b> : faults[name] && <b class="alarm"><Sentence prefix="field" said={faults[name]} /> </b>}
        <Reason text={(about ?? "").trim().split("\n\n")[0]!} />
      </p>
    </div>
  );
}

export function Fields({ parameters, ...rest }: Props) {
  const isSet = (name: string) => rest.now.some((one) => one.name === name);
  const first = parameters.filter((one) => one.required || isSet(one.name));
  const others = parameters.filter((one) => !first.includes(one));
  const fields = (list: Parameter[]) => list.map((one) => <Field key={one.name} parameter={one} {...rest} />);
  return (
    <div>
      {fields(first)}
      {others.length > 0 && (
        <details open={!first.length && !rest.isRare}>
          <summary>{say("field.more", { count: others.length })}</summary>
          {fields(others)}
        </details>
      )}
    </div>
  );
}
