// The buttons that add, edit and delete constraints.
import { h, Fragment } from "preact";
import type { Editable } from "../model";
import type { InputSpec, Values } from "../form_spec";
import { openForm } from "./form";
import { RowButton } from "./layout";
import { treesOf } from "./resources";
import { defaultQualifiers, qualifierChoices, qualifierLabel, type ConstraintType, type Qualifier } from "./roles";
import { app, may, propose } from "../store";
import { say, text } from "../words";

export function ConstraintActions({ id, edit }: { id: string; edit: Editable }) {
  if (!may("admin")) return null;
  return (
    <span class="acts">
      {Object.keys(edit).length > 0 && <RowButton label="act.edit" subject={id} onClick={() => propose({ do: "constraint", id, ...edit })} />}
      <RowButton label="act.delete" subject={id} onClick={() => propose({ do: "constraint_delete", id })} />
    </span>
  );
}

/** The preview asks for the score or the kind, because it shows their effect. */
function openConstraintForm(kind: ConstraintType, resource: string) {
  const suggestions = treesOf(app.state!).map((tree) => tree.summary.id);
  const inputs = (values: Values): InputSpec[] => {
    const defaults = defaultQualifiers(kind, values.resource, values.other);
    // A role or an action is offered only for a promotable clone.
    const qualifier = (name: Qualifier): InputSpec[] =>
      defaults[name] ? [{ name, label: qualifierLabel(name), initial: defaults[name], choices: qualifierChoices(name, kind === "location") }] : [];
    const rest: Record<ConstraintType, InputSpec[]> = {
      location: [
        { name: "score", label: "relate.how", choices: [["INFINITY", text("relate.prefers")], ["-INFINITY", text("relate.avoids")]] },
        { name: "node", label: "column.node", choices: app.state!.nodes.map((one) => [one.name, one.short]) },
      ],
      colocation: [
        { name: "score", label: "relate.how", choices: [["INFINITY", text("relate.together")], ["-INFINITY", text("relate.apart")]] },
        { name: "other", label: "relate.other", suggestions },
        ...qualifier("other_role"),
      ],
      order: [{ name: "other", label: "relate.after", suggestions }, ...qualifier("other_action")],
    };
    return [{ name: "resource", label: "column.resource", suggestions }, ...qualifier("role"), ...qualifier("action"), ...rest[kind]];
  };
  openForm({
    title: say(`constraints.new_${kind}`),
    inputs,
    values: { resource },
    toOrder: (values) => kind === "order" ? { do: "after", kind: "Mandatory", ...values }
      : { do: kind === "location" ? "prefer" : values.score === "INFINITY" ? "together" : "apart", ...values },
  });
}

export const AddConstraint = ({ resource = "" }: { resource?: string }) => (
  <Fragment>
    {may("admin") && (["location", "colocation", "order"] as const).map((kind) => (
      <button onClick={() => openConstraintForm(kind, resource)}>{say(`constraints.add_${kind}`)}</button>
    ))}
  </Fragment>
);
