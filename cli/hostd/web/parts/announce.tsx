// Tells who cannot see the page what has changed, politely: at most once in three seconds, the newest state of each.
import { h } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { merged } from "./resources";
import { app } from "../store";
import { text, visible } from "../words";

const SPACING_MS = 3000;
/** The cluster and the nodes come first. A screen reader must not read out a thousand resources. */
const MAX_SENTENCES = 20;

function sentences(): Map<string, string> {
  const { cluster, nodes, resources } = app.state!;
  const short = (name: string) => nodes.find((node) => node.name === name)?.short ?? name;
  return new Map([
    ["", [cluster.name, text(`verdict.${cluster.verdict}`)].filter(Boolean).join(": ")] as const,
    ...nodes.map((node) => [node.name, `${node.short}: ${text(`node.${node.state}`)}`] as const),
    ...merged(resources).map(({ id, state, nodes: places }) =>
      [id, `${id}: ${text(`state.${state}`)}${places.length ? ` ${text("place.on", { nodes: places.map(short).join(", ") })}` : ""}`] as const),
  ]);
}

export function Announce() {
  const told = useRef(sentences());
  const [said, say] = useState("");
  useEffect(() => {
    const timer = setInterval(() => {
      if (!app.state) return;
      const now = sentences();
      const news = [...now].filter(([name, sentence]) => told.current.get(name) !== sentence);
      told.current = now;
      if (news.length) say(news.slice(0, MAX_SENTENCES).map(([, sentence]) => sentence).join(". "));
    }, SPACING_MS);
    return () => clearInterval(timer);
  }, []);
  return <p class="unseen" role="status">{visible(said)}</p>;
}
