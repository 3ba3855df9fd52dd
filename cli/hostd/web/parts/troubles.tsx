// What is wrong or at risk: each with its reason and the next step.
import { h } from "preact";
import type { Said } from "../model";
import { FenceActs } from "./fence";
import { Panel } from "./layout";
import { usePage } from "./table";
import { Sign, type Tone } from "./signs";
import { Sentence } from "./told";
import { app, change, may, propose } from "../store";
import { meaning, say, wordFor } from "../words";

const tones: Record<string, Tone> = {
  no_quorum: "bad", fencing_on: "bad", not_running: "bad", no_cluster: "bad", resource_failed: "bad", resource_stopped: "bad", node_lost: "bad", fence_failed: "bad",
};

function Trouble({ said }: { said: Said }) {
  // Warnings of the cluster are told apart by their sentences.
  const advice = wordFor("advice", said.id === "warning" ? meaning(said.text) ?? said : said);
  const resource = typeof said.values.resource === "string" ? said.values.resource.replace(/:.*/, "") : "";
  const silent = said.id === "node_lost" ? said.values.node : said.id === "not_running" ? said.values.host : "";
  return (
    <li>
      <Sign tone={tones[said.id] ?? "warn"} />
      <div>
        <Sentence prefix="trouble" said={said.id === "node_lost" && !said.values.since ? { ...said, id: "node_silent" } : said} />
        {advice && (
          <details open={said.id === "no_cluster"}>
            <summary>{say("trouble.what_to_do")}</summary>
            <p>{say(advice)}</p>
          </details>
        )}
      </div>
      {typeof silent === "string" && silent && may("admin") && (
        <span class="acts"><button onClick={() => change({ power: { node: silent, verb: "start" } })}>{say("act.start")}</button></span>
      )}
      {said.id === "fence_failed" && <span class="acts"><FenceActs node={String(said.values.node)} /></span>}
      {(said.id === "fencing_on" || (said.id === "no_fencing" && app.state!.cluster.can_fence)) && may("admin") && (
        <span class="acts">
          <button onClick={() => propose({ do: "property", name: "stonith-enabled", value: String(said.id === "no_fencing") })}>
            {say(said.id === "no_fencing" ? "act.fencing_on" : "act.fencing_off")}
          </button>
        </span>
      )}
      {resource && (
        <span class="acts">
          {may("operating") && (said.id === "resource_failed" || said.id === "failure_not_cleared") && (
            <button onClick={() => propose({ do: "cleanup", resource })}>{say("act.cleanup")}</button>
          )}
          <a class="button" href={`#/resource/${encodeURIComponent(resource)}`}>{say("act.why")}</a>
        </span>
      )}
    </li>
  );
}

/** What is down stands above the resources, what is only at risk below them. */
export function Troubles({ urgent }: { urgent: boolean }) {
  const chosen = app.state!.troubles.filter((said) => (tones[said.id] !== undefined) === urgent);
  const [page, pager] = usePage(chosen, 8);
  if (!chosen.length) return null;
  const id = urgent ? "urgent" : "risks";
  return (
    <Panel id={id} title={urgent ? "now.urgent" : "now.risks"}>
      <ul class="troubles">{page.map((said) => <Trouble key={said.text} said={said} />)}</ul>
      {pager}
    </Panel>
  );
}
