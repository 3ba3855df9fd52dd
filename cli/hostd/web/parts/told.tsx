// What the server says, in the page's language: by the ids and values that come with it.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import type { Said } from "../model";
import { English, joined, Name, NodeName } from "./names";
import { serverNow } from "../store";
import { isUntranslated, listOf, meaning, patternOf, say, span, visible, wordFor } from "../words";

/** The names of the values that hold a node name. */
const nodes = ["node", "from", "to", "host", "origin", "target"];
/** Matches a pattern that ends inside a quoted command. A command needs the full name of a node. */
const IN_COMMAND = /'(pcs|relevo|crm)[^']*$/;

/** Capitalizes an ordinary first word, but not the name of an option or a command. */
const capitalized = (text: string) => text.replace(/^(?!relevo |pcs )\p{Ll}(?=\p{Ll}*( |: |$))/u, (letter) => letter.toUpperCase());

/** `isFirst`, here and below: the message begins a sentence. The messages of the catalogue begin in lower case. */
function Value({ name, value, isFirst = false }: { name: string; value: unknown; isFirst?: boolean }) {
  if (typeof value === "object" && value) return <Words said={value as Said} isFirst={isFirst} />;
  if (value === "" || value === undefined) return null;
  return nodes.includes(name) ? <NodeName of={String(value)} /> : <Name of={String(value)} />;
}

function Words({ said, isFirst = false }: { said: Said; isFirst?: boolean }) {
  const list = listOf(said);
  if (list)
    return <span>{list.parts.map((one, index) => <Fragment>{index > 0 && list.between}<Value name="" value={one} isFirst={isFirst && !index} /></Fragment>)}</span>;
  const pieces = patternOf(said);
  if (!pieces) return <English text={said.text} />;
  return (
    <span>
      {pieces.map((piece, index) => {
        const before = pieces.slice(0, index).join("");
        const begins = isFirst && !before;
        if (index % 2 === 0) return begins ? capitalized(piece) : piece;
        return <Value name={IN_COMMAND.test(before) ? "" : piece} value={said.values[piece]} isFirst={begins} />;
      })}
    </span>
  );
}

/** Displays a message of the server. A message without a translation gets the class `unsaid`, for which tests search. */
export function Told({ text, isFirst = false }: { text: string; isFirst?: boolean }) {
  const said = meaning(text);
  return said && !isUntranslated(said) ? <Words said={said} isFirst={isFirst} /> : <span class="unsaid" lang="en" dir="auto">{visible(text)}</span>;
}

/** The same where an agent or a program may have said it: that stays as it is. */
export function Reason({ text }: { text: string }) {
  const said = meaning(text);
  return said ? <Words said={said} /> : <English text={text} />;
}

const asText = (name: string, value: unknown): ComponentChildren => {
  if (name === "since") return span(serverNow() - Number(value));
  if (name === "why" || name === "text") return <Reason text={String(value)} />;
  if (Array.isArray(value)) return joined(value.map((one) => <Name of={String(one)} />));
  return <Value name={name} value={value} />;
};

/** What has an id of its own, and values for the words of that. `elements` replace the values of the same names. */
export function Sentence({ prefix, said, elements }: { prefix: string; said: Said | string; elements?: Record<string, ComponentChildren> }) {
  if (typeof said === "string") return <Told text={said} isFirst />;
  const key = wordFor(prefix, said);
  if (!key) return <Told text={said.text} isFirst />;
  const values = Object.entries(said.values).map(([name, value]) => [name, asText(name, value)]);
  return <span>{say(key, { ...Object.fromEntries(values), ...elements })}</span>;
}
