// What the server says, in the page's language: by the ids and values that come with it.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import type { Move, Said } from "../model";
import { English, joined, Name, NodeName } from "./names";
import { serverNow } from "../store";
import { meaning, say, saySentence, seconds, span, visible, wordFor } from "../words";

const nodes = ["node", "place", "from", "to", "host"];

function Value({ name, value }: { name: string; value: unknown }) {
  if (typeof value === "object" && value) return <Words said={value as Said} />;
  return nodes.includes(name) ? <NodeName of={String(value)} /> : <Name of={String(value)} />;
}

function Words({ said }: { said: Said }) {
  const { parts, between } = said.values as { parts?: Said[]; between?: string };
  if (parts) return <span>{parts.map((one, index) => <Fragment>{index > 0 && between}<Words said={one} /></Fragment>)}</span>;
  const values = Object.entries(said.values).map(([name, value]) => [name, value === "" ? "" : <Value name={name} value={value} />]);
  return <span>{saySentence(said, Object.fromEntries(values))}</span>;
}

/** A sentence of the server. One without words is marked: there should be none. */
export function Told({ text }: { text: string }) {
  const said = meaning(text);
  return said ? <Words said={said} /> : <span class="unsaid" lang="en" dir="auto">{visible(text)}</span>;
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

/** What has an id of its own, and values for the words of that. */
export function Sentence({ prefix, said }: { prefix: string; said: Said | string }) {
  if (typeof said === "string") return <Told text={said} />;
  const key = wordFor(prefix, said);
  if (!key) return <Told text={said.text} />;
  const values = Object.entries(said.values).map(([name, value]) => [name, asText(name, value)]);
  return <span>{say(key, Object.fromEntries(values))}</span>;
}

/** From where to where, for how long it was missing, why, and why there. */
export const MoveText = ({ move }: { move: Move }) => (
  <Fragment>
    <NodeName of={move.from} /> → <NodeName of={move.to} />
    {move.out_ms ? <Fragment>, {say("move.without", { time: seconds(move.out_ms) })}</Fragment> : ""}
    {move.why && <Fragment>: <Told text={move.why} /></Fragment>}
    {move.why_there && <Fragment>{move.why ? "; " : ": "}<Told text={move.why_there} /></Fragment>}
  </Fragment>
);
