// The building blocks of a view: its heading, tabs, panels, badges and common controls.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import type { Query } from "./query";
import { Sign, type Tone } from "./signs";
import { Reason } from "./told";
import { say, text, type Word } from "../words";

export const Heading = ({ title, children }: { title: Word; children?: ComponentChildren }) => (
  <div class="heading"><h1>{say(title)}</h1><span class="acts">{children}</span></div>
);

/** Links to the parts of a view. Each tab is a route and its label. */
export const Tabs = ({ label, tabs, current }: { label: Word; tabs: [string, Word][]; current: string }) => (
  <nav class="tabs" aria-label={text(label)}>
    {tabs.map(([route, word]) => <a href={`#/${route}`} aria-current={route === current ? "page" : undefined}>{say(word)}</a>)}
  </nav>
);

interface PanelProps {
  id: string;
  title: Word;
  about?: ComponentChildren;
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

export const Panel = ({ id, title, about, actions, children }: PanelProps) => (
  <section class="panel" aria-labelledby={id}>
    <header>
      <div><h2 id={id}>{say(title)}</h2>{about && <p class="aside">{about}</p>}</div>
      {actions && <div class="acts">{actions}</div>}
    </header>
    {children}
  </section>
);

/** Shows why the server refused a query. The header already reports a host that does not respond. */
export const QueryFailure = ({ failure }: Pick<Query<unknown>, "failure">) =>
  failure?.status ? <p class="note bad" role="alert"><Reason text={failure.message} /></p> : null;

/** Shows the answer of a query, or why there is none. */
export function Loaded<T>({ query: { answer, failure }, children }: { query: Query<T>; children: (answer: T) => ComponentChildren }) {
  if (failure?.status) return <QueryFailure failure={failure} />;
  return answer ? <Fragment>{children(answer)}</Fragment> : <p class="empty" role="status" aria-busy="true">{say("table.loading")}</p>;
}

export const Badge = ({ tone, children }: { tone: Tone; children: ComponentChildren }) => <span class="badge"><Sign tone={tone} /><span>{children}</span></span>;

/** A button in a table row. Screen readers announce its subject, because each row has the same label. */
export const RowButton = ({ label, subject, onClick }: { label: Word; subject: string; onClick: () => void }) => (
  <button class="quiet" aria-label={`${text(label)} ${subject}`} onClick={onClick}>{say(label)}</button>
);

export const Search = ({ value, set }: { value: string; set: (value: string) => void }) => (
  <input type="search" aria-label={text("search.label")} placeholder={text("search.hint")} value={value} onInput={(event) => set(event.currentTarget.value)} />
);

/** A row of buttons, of which one is selected. */
export function Segments<T>({ label, options, value, set }: { label: Word; options: [T, Word][]; value: T; set: (value: T) => void }) {
  return (
    <span class="spans" role="group" aria-label={text(label)}>
      {options.map(([option, word]) => <button class="quiet" aria-pressed={option === value} onClick={() => set(option)}>{say(word)}</button>)}
    </span>
  );
}

/** The time ranges of the event list and the placement chart, in seconds. */
export const timeRanges: [number, Word][] = [[3600, "time.hour"], [86400, "time.day"], [604800, "time.week"], [Infinity, "time.all"]];

/** Labelled values. An entry without a value is left out. */
export const Facts = ({ of }: { of: [Word, ComponentChildren][] }) => (
  <dl class="facts">{of.map(([label, value]) => (value ? <div><dt>{say(label)}</dt><dd>{value}</dd></div> : null))}</dl>
);
