// Describes a dialog that collects the values of a change. parts/form.tsx shows it.
import type { ComponentChildren } from "preact";
import type { Order } from "./model";
import type { Language, Word } from "./words";

export type Values = Record<string, string>;

/** A text that is not in the words of the web UI. */
export type Translated = Record<Language, string>;

export interface InputSpec {
  name: string;
  label: Word | Translated;
  hint?: Word | Translated;
  isOptional?: boolean;
  isMultiline?: boolean;
  /** The allowed values, each with its label. */
  choices?: [string, string][];
  /** The default value. Without it, the first choice is the default. */
  initial?: string;
  /** Values to complete the text with. Other values are allowed too. */
  suggestions?: string[];
}

export interface FormSpec {
  title: ComponentChildren;
  about?: ComponentChildren;
  /** A function, if the inputs depend on what the user has entered. */
  inputs: InputSpec[] | ((values: Values) => InputSpec[]);
  values: Values;
  /** Exactly one of these is set. `onSubmit` is for a request that has its own preview. */
  toOrder?: (values: Values) => Order;
  onSubmit?: (values: Values) => void;
}
