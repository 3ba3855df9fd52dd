// A dialog that collects the values of a change, and then opens its preview. Cancelling the preview returns to the dialog.
import { h } from "preact";
import type { FormSpec, InputSpec } from "../form_spec";
import { Sheet } from "./sheet";
import { change, propose } from "../store";
import { languageNow, say, visible } from "../words";

export const openForm = (form: FormSpec) => change({ form });
export const choicesOf = (values: string[]) => values.map((one): [string, string] => [one, visible(one)]);

const caption = (words: InputSpec["label"]) => (typeof words === "string" ? say(words) : words[languageNow()]);

export function Input({ spec, value, set }: { spec: InputSpec; value: string; set: (value: string) => void }) {
  const { name, label, hint, isOptional, isMultiline, choices, suggestions } = spec;
  const id = `input-${name}`;
  const common = { id, value, required: !isOptional, "aria-describedby": hint && `${id}-hint` };
  return (
    <div class="input">
      <label for={id}>{caption(label)}</label>
      {choices ? (
        <select {...common} onChange={(event) => set(event.currentTarget.value)}>
          {choices.map(([choice, title]) => <option value={choice}>{title}</option>)}
        </select>
      ) : isMultiline ? (
        <textarea {...common} rows={3} autocapitalize="none" spellcheck={false} onInput={(event) => set(event.currentTarget.value)} />
      ) : (
        <input {...common} list={suggestions && `${id}-list`} autocomplete="off" autocapitalize="none" spellcheck={false} onInput={(event) => set(event.currentTarget.value)} />
      )}
      {suggestions && <datalist id={`${id}-list`}>{suggestions.map((one) => <option value={one} />)}</datalist>}
      {hint && <small id={`${id}-hint`}>{caption(hint)}</small>}
    </div>
  );
}

export function FormDialog({ form }: { form: FormSpec }) {
  const close = () => change({ form: null });
  const inputs = Array.isArray(form.inputs) ? form.inputs : form.inputs(form.values);
  const valueOf = ({ name, initial, choices }: InputSpec) => form.values[name] ?? initial ?? choices?.[0]?.[0] ?? "";
  const submit = (event: Event) => {
    event.preventDefault();
    const values = Object.fromEntries(inputs.map((one) => [one.name, valueOf(one).trim()]).filter(([, value]) => value));
    if (form.toOrder) propose(form.toOrder(values));
    else form.onSubmit?.(values);
  };
  return (
    <Sheet title={form.title} onClose={close}>
      <form onSubmit={submit}>
        {form.about && <p>{form.about}</p>}
        {inputs.map((one) => <Input key={one.name} spec={one} value={valueOf(one)} set={(value) => openForm({ ...form, values: { ...form.values, [one.name]: value } })} />)}
        <footer>
          <button type="button" onClick={close}>{say("do.cancel")}</button>
          <button class="main">{say("act.preview")}</button>
        </footer>
      </form>
    </Sheet>
  );
}
