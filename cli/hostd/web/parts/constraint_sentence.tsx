// A constraint as one sentence, with the roles and actions of its resources.
import { h, Fragment } from "preact";
import type { Said } from "../model";
import { Name } from "./names";
import { Sentence } from "./told";
import { say } from "../words";

type Action = "start" | "stop" | "promote" | "demote";

export const RoleTag = ({ role }: { role: unknown }) => (role ? <Fragment>{" "}<span class="tag"><Name of={String(role)} /></span></Fragment> : null);

export function ConstraintSentence({ said }: { said: Said }) {
  const { resource, other, role, other_role, action, other_action, kind } = said.values;
  const names = {
    resource: <Fragment><Name of={String(resource)} /><RoleTag role={role} /></Fragment>,
    other: <Fragment><Name of={String(other)} /><RoleTag role={other_role} /></Fragment>,
  };
  if (!action) return <Sentence prefix="constraint" said={said} elements={names} />;
  return (
    <span>
      {say("constraint.actions", { ...names, action: say(`happens.${action as Action}`), other_action: say(`happens.${other_action as Action}`) })}
      {kind !== "Mandatory" && <Fragment> (<Name of={String(kind)} />)</Fragment>}
    </span>
  );
}
