// The page's words in the language that was chosen. Both languages have the same keys.
import type { ComponentChildren } from "preact";
import { pause } from "./pause";
import englishDialogs from "./words/dialogs.en.json";
import englishViews from "./words/en.json";
import type { Said } from "./model";
import { redraw } from "./redraw";

/** The texts of es.json and dialogs.es.json, in the order of the English keys. pack.py defines this constant. */
declare const SPANISH_WORDS: string[];

const en = { ...englishViews, ...englishDialogs };
const es = Object.fromEntries(Object.keys(en).map((key, index) => [key, SPANISH_WORDS[index]])) as typeof en;

export type Word = keyof typeof en;
export type Language = "en" | "es";
const all: Record<Language, Record<Word, string>> = { en, es };

const STORED = "relevo.language";
const first = localStorage.getItem(STORED) ?? navigator.language.slice(0, 2);
let language: Language = first === "es" ? "es" : "en";
document.documentElement.lang = language;

/** Made once: that takes longer than a thousand uses, and a large cluster has that many dates on a page. */
const formsOf = (language: Language) => {
  const clock = { hour: "2-digit", minute: "2-digit", hourCycle: "h23" } as const;
  return {
    minute: new Intl.DateTimeFormat(language, clock),
    second: new Intl.DateTimeFormat(language, { ...clock, second: "2-digit" }),
    names: new Intl.Collator(language, { numeric: true }),
    day: new Intl.DateTimeFormat(language, { day: "numeric", month: "short" }),
    year: new Intl.DateTimeFormat(language, { dateStyle: "medium" }),
    hundredth: new Intl.NumberFormat(language, { maximumFractionDigits: 2 }),
    tenth: new Intl.NumberFormat(language, { maximumFractionDigits: 1 }),
    whole: new Intl.NumberFormat(language, { maximumFractionDigits: 0 }),
  };
};
let forms = formsOf(language);

export const languageNow = () => language;
export function speak(wanted: Language) {
  language = wanted;
  forms = formsOf(wanted);
  localStorage.setItem(STORED, wanted);
  document.documentElement.lang = wanted;
  redraw();
  void loadSentences();
}

/** Control characters and those that turn the direction of writing are shown, not obeyed. */
export const visible = (text: string) =>
  text
    .replace(/[\u0000-\u0008\u000b-\u001f]/g, (c) => String.fromCharCode(0x2400 + c.charCodeAt(0)))
    .replace(/[\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g, (c) =>
      `<U+${c.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}>`);

const isWord = (key: string): key is Word => Object.hasOwn(en, key);

/** For attributes and titles. `{name}` in the words stands for a value. */
export const text = (key: Word, values: Record<string, unknown> = {}) =>
  all[language][key].replace(/\{(\w+)\}/g, (_, name) => visible(String(values[name] ?? "")));

const filled = (words: string, values: Record<string, ComponentChildren>): ComponentChildren =>
  words.split(/\{(\w+)\}/).map((part, index) => (index % 2 ? values[part] : part));

/** The same with elements as values. */
export const say = (key: Word, values: Record<string, ComponentChildren> = {}): ComponentChildren => filled(all[language][key], values);

/** The `web_en` forms of the catalogue. pack.py defines this constant. */
declare const ENGLISH_PATTERNS: Record<string, string>;
/** The patterns of the server's messages, by their codes. translations.py selects them from the catalogue. */
const sentences: Record<Language, Record<string, string>> = { en: ENGLISH_PATTERNS, es: {} };

/** The Spanish sentences are almost a third of the web UI, so they are fetched only when needed. English is shown until then. */
export async function loadSentences() {
  while (language === "es" && Object.keys(sentences.es).length === 0) {
    try {
      const answer = await fetch("/manage/sentences.es.json");
      if (!answer.ok) return;
      const [areas, patterns]: [Record<string, string[]>, string[]] = await answer.json();
      for (const area in areas) for (const name of areas[area]!) sentences.es[`${area}.${name}`] = patterns.shift()!;
      redraw();
    } catch {
      await pause(1000);
    }
  }
}

/** Returns the pattern of a message. Its text is at the even indexes, and the names of its values are at the odd ones. */
export const patternOf = (said: Said) => sentences[language][said.id]?.split(/\{([a-z]\w*)\}/);

/** Returns the items and the separator of a list of messages, or null for any other message. */
export const listOf = ({ values }: Said) => (Array.isArray(values.parts) ? (values as { parts: unknown[]; between: string }) : null);

/** Returns whether the Spanish patterns are in use and have none for this message. */
export const isUntranslated = (said: Said) =>
  language === "es" && !listOf(said) && !patternOf(said) && Object.keys(sentences.es).length > 0;

function plain(value: unknown): string {
  if (typeof value !== "object" || !value) return visible(String(value ?? ""));
  const said = value as Said;
  const list = listOf(said);
  if (list) return list.parts.map(plain).join(list.between);
  return patternOf(said)?.map((piece, index) => (index % 2 ? plain(said.values[piece]) : piece)).join("") ?? visible(said.text);
}

/** What the server has said so far. Each of its answers explains the sentences that are in it. */
const heard = new Map<string, Said>();
export function hear(answer: { said?: Said[]; events?: { said?: Said[] }[] }) {
  for (const { said = [] } of [answer, ...(answer.events ?? [])])
    for (const one of said) heard.set(one.text, one);
}
export const meaning = (text: string) => heard.get(text);
/** For attributes, and to be searched. */
export const asSeen = (text: string) => {
  const said = heard.get(text);
  return said ? plain(said) : visible(text);
};

/** Words for what the server says by an id of its own; where there are none, it is one of its sentences. */
export const wordFor = (prefix: string, said: Said): Word | null => {
  const key = `${prefix}.${said.id}`;
  return isWord(key) ? key : null;
};

/** `3 d 4 h`, `12 s`. */
export function span(seconds: number): string {
  const s = Math.max(0, Math.round(seconds));
  const units: [Word, number][] = [["unit.d", 86400], ["unit.h", 3600], ["unit.min", 60], ["unit.s", 1]];
  const at = units.findIndex(([, size]) => s >= size);
  const [unit, size] = units[at < 0 ? 3 : at]!;
  const next = units[at + 1];
  const rest = next && at >= 0 && at < 2 ? Math.floor((s % size) / next[1]) : 0;
  // Numbers stay with their units at the end of a line.
  const most = `${Math.floor(s / size)}\u00a0${text(unit)}`;
  return rest && next ? `${most}\u00a0${rest}\u00a0${text(next[0])}` : most;
}

/** For sorting: `web-2` stands before `web-10`. */
export const byName = (a: string, b: string) => forms.names.compare(a, b);

/** In the decimals of the language. */
export const number = (value: number) => forms.tenth.format(value);

/** `0.6 s`, in the decimals of the language. */
export const seconds = (ms: number) =>
  `${(ms < 10_000 ? forms.tenth : forms.whole).format(Math.max(ms, 100) / 1000)}\u00a0${text("unit.s")}`;

export const milliseconds = (ms: number) => `${forms.hundredth.format(ms)}\u00a0ms`;

/** Formats a measured time: `40 ms` or `1.25 s`. */
export const duration = (ms: number) => (ms < 1000 ? milliseconds(ms) : `${forms.hundredth.format(ms / 1000)}\u00a0${text("unit.s")}`);

const isToday = (at: Date) => at.toDateString() === new Date().toDateString();

/** The time of day, with the day where it is not today. */
export function clock(at: number, withSeconds = false): string {
  const date = new Date(at * 1000);
  const time = (withSeconds ? forms.second : forms.minute).format(date);
  const day = date.getFullYear() === new Date().getFullYear() ? forms.day : forms.year;
  return isToday(date) ? time : `${day.format(date)} ${time}`;
}
