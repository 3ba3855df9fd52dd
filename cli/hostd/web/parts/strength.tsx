// How firmly a constraint holds: a score, or for an order its kind. For a promotable clone, also its roles or actions.
import { h, Fragment } from "preact";
import type { Editable, Said } from "../model";
import { qualifierChoices, qualifierLabel, qualifiers } from "./roles";
import { Sentence } from "./told";
import { say } from "../words";

const kinds = ["Mandatory", "Optional", "Serialize"] as const;

interface Props extends Editable {
  /** Of two resources to each other, or of one to a node. */
  isBond: boolean;
  faults: Record<string, Said>;
  choose: (part: Editable) => void;
}

export const Strength = ({ isBond, score, kind, faults, choose, ...values }: Props) => (
  <Fragment>
    {score !== undefined && (
      <label>{say(isBond ? "choice.bond" : "choice.score")}
        <input value={score} autocomplete="off" spellcheck={false} aria-invalid={Boolean(faults.score)} aria-describedby="score-fault"
          onFocus={(event) => event.currentTarget.select()} onInput={(event) => choose({ score: event.currentTarget.value.trim() })} />
        <span id="score-fault">{faults.score && <b class="alarm" role="alert"><Sentence prefix="field" said={faults.score} /></b>}</span>
      </label>
    )}
    {qualifiers.map((name) => values[name] !== undefined && (
      <label>{say(qualifierLabel(name))}
        <select name={name} value={values[name]} onChange={(event) => choose({ [name]: event.currentTarget.value })}>
          {qualifierChoices(name, !isBond).map(([value, title]) => <option value={value}>{title}</option>)}
        </select>
      </label>
    ))}
    {kind !== undefined && (
      <label>{say("choice.kind")}
        <select value={kind} onChange={(event) => choose({ kind: event.currentTarget.value })}>
          {kinds.map((one) => <option value={one}>{say(`bond.${one}`)}</option>)}
        </select>
      </label>
    )}
  </Fragment>
);
