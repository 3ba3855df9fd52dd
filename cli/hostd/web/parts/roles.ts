// The roles and actions that a constraint on a promotable clone can have, and their defaults.
import type { Editable } from "../model";
import { cloneOf } from "./resources";
import { app } from "../store";
import { text, type Word } from "../words";

export type ConstraintType = "location" | "colocation" | "order";
export const qualifiers = ["other_action", "action", "role", "other_role"] as const;
export type Qualifier = (typeof qualifiers)[number];

export const qualifierLabel = (name: Qualifier): Word => `qualifier.${name}`;

/** Returns the values of a role or an action with their labels. A location constraint cannot select the unpromoted role. */
export function qualifierChoices(name: Qualifier, isLocation: boolean): [string, string][] {
  if (name.endsWith("action")) return (["start", "promote", "demote", "stop"] as const).map((one) => [one, text(`action.${one}`)]);
  return (["Promoted", "Unpromoted", "Started"] as const).filter((one) => !isLocation || one !== "Unpromoted").map((one) => [one, text(`instances.${one}`)]);
}

/**
 * Returns the default role or action for each resource of a new constraint that is a promotable clone.
 * That is the promoted role, unless the other resource is an ordinary clone, which has an instance for every replica too.
 */
export function defaultQualifiers(type: ConstraintType, resource = "", other = ""): Editable {
  const [own, its] = [resource, other].map((id) => cloneOf(app.state!, id.trim())?.kind);
  const isPromotable = own === "promotable", isOtherPromotable = its === "promotable";
  if (type === "order")
    return {
      ...(isOtherPromotable && { other_action: own === "clone" ? "start" : "promote" }),
      ...(isPromotable && { action: isOtherPromotable ? "promote" : "start" }),
    };
  return {
    ...(isPromotable && { role: its === "clone" ? "Started" : "Promoted" }),
    ...(isOtherPromotable && { other_role: own === "clone" ? "Started" : "Promoted" }),
  };
}
