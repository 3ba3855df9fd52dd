// Always on top: the cluster, how it is, whether the data is live, and who is logged in.
import { h } from "preact";
import { logOut } from "../api";
import { coloursNow, nextColours } from "../colours";
import type { State } from "../model";
import { Name } from "../parts/names";
import { Sign, verdictTone, type Tone } from "../parts/signs";
import { app, change, isStale } from "../store";
import { languageNow, say, span, speak, text, type Word } from "../words";

/** The verdict is green only while the state is current and the cluster would recover from a failure. */
export function verdictOf({ cluster }: State): [Tone, Word] {
  if (cluster.verdict === "ok" && isStale()) return ["idle", "verdict.unknown"];
  if (cluster.verdict === "ok" && cluster.maintenance) return ["warn", "maintenance.title"];
  return [verdictTone[cluster.verdict], `verdict.${cluster.verdict}`];
}

function Verdict() {
  const [tone, label] = verdictOf(app.state!);
  const count = app.state!.troubles.length;
  // Disabled fencing is the only problem that leaves the verdict at OK.
  const more = app.state!.cluster.verdict === "ok" ? "verdict.no_fencing" : count === 1 ? "verdict.one" : "verdict.more";
  return (
    <a class={`verdict ${tone}`} href="#/overview">
      <Sign tone={tone} />
      <b>{say(label)}</b>
      {count > 0 && <span class="wide">{say(more, { count })}</span>}
    </a>
  );
}

function Live() {
  const stale = isStale();
  return (
    <span class={stale ? "live stale" : "live"}>
      <i aria-hidden="true" />
      {app.heard || !stale ? say(stale ? "live.stale" : "live.live", { time: span((Date.now() - app.heard) / 1000) }) : say("page.connecting")}
    </span>
  );
}

export function Bar() {
  const other = languageNow() === "en" ? "es" : "en";
  return (
    <header class="bar">
      <a class="skip" href="#main" onClick={(event) => {
        event.preventDefault();
        document.getElementById("main")?.focus();
      }}>{say("bar.skip")}</a>
      <strong class="cluster" title={app.state?.cluster.name}>{app.state?.cluster.name ? <Name of={app.state.cluster.name} /> : "relevo"}</strong>
      {app.state && <Verdict />}
      <span class="gap" />
      <Live />
      <span class="tools">
        <button class="quiet" lang={other} title={text("bar.language")} onClick={() => speak(other)}>{other.toUpperCase()}</button>
        <button class="quiet" title={text("bar.colours")} onClick={nextColours}>{say(`colours.${coloursNow()}`)}</button>
        <button class="quiet keys" onClick={() => change({ showKeys: true })}>{say("bar.help")}</button>
        <button class="quiet" title={text("bar.out")} onClick={logOut}><span><Name of={app.session!.user} /><i> · </i>{say("bar.leave")}</span></button>
      </span>
    </header>
  );
}
