// Downloads the configuration as the file of `relevo export`, and restores such a file after a preview.
import { h, Fragment } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Upload } from "../../api";
import type { Said } from "../../model";
import { Panel } from "../../parts/layout";
import { Name } from "../../parts/names";
import { Guard } from "../../parts/plan";
import { useSending } from "../../parts/sending";
import { Sheet } from "../../parts/sheet";
import { Sign } from "../../parts/signs";
import { Reason } from "../../parts/told";
import { app } from "../../store";
import { meaning, say, type Word } from "../../words";

const LIMIT_MS = 120_000;

interface RestorePlan {
  changed: boolean;
  applied: boolean;
  etag: string;
  differences: string[];
  actions: string[];
  warnings: string[];
}

const clusterName = () => app.state!.cluster.name || "relevo";

function save(content: Blob) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(content);
  link.download = `${clusterName()}-${new Date().toISOString().slice(0, 10)}.yaml`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), LIMIT_MS);
}

function Download() {
  const { phase, send, said } = useSending(LIMIT_MS);
  const submit = async (event: Event) => {
    event.preventDefault();
    const content = await send<Blob>("config");
    if (content) save(content);
  };
  return (
    <form class="content" onSubmit={submit}>
      <p>{say("backup.warning")}</p>
      {said}
      <button class="main" disabled={phase === "sending"}>{say("backup.download")}</button>
    </form>
  );
}

const Lines = ({ title, lines }: { title: Word; lines: h.JSX.Element[] }) =>
  lines.length ? <div><h3>{say(title)}</h3><ul class="actions">{lines}</ul></div> : null;

/** Returns the resource that a message names, either itself or in a nested message. */
const resourceIn = (said?: Said): string =>
  String(said?.values.resource ?? Object.values(said?.values ?? {}).map((one) => (typeof one === "object" ? resourceIn(one as Said) : "")).find(Boolean) ?? "");

const messageLine = (text: string) => <li><Reason text={text} /></li>;
/** The form of an action for the web UI does not name the resource. */
const actionLine = (text: string) => <li><Name of={resourceIn(meaning(text))} /><Reason text={text} /></li>;

function RestoreDialog({ file, onClose }: { file: File; onClose: () => void }) {
  const { phase, send, said } = useSending(LIMIT_MS);
  const [plan, setPlan] = useState<RestorePlan | null>(null);
  const [typed, setTyped] = useState("");
  // A failure discards the plan, so the user always confirms a plan of the current configuration.
  const next = async () => setPlan(await send<RestorePlan>(plan ? "config?prune=1" : "config?prune=1&plan=1", new Upload(file, plan?.etag)));
  useEffect(() => void next(), []);
  const isOver = plan !== null && (plan.applied || !plan.changed);
  const submit = (event: Event) => {
    event.preventDefault();
    if (isOver) onClose();
    else void next();
  };
  return (
    <Sheet title={say("backup.ask_restore", { file: <Name of={file.name} /> })} onClose={onClose}>
      <form onSubmit={submit}>
        {plan && !isOver && (
          <Fragment>
            <Lines title="backup.differences" lines={plan.differences.map(messageLine)} />
            <Lines title="column.actions" lines={plan.actions.map(actionLine)} />
            <Lines title="now.risks" lines={plan.warnings.map(messageLine)} />
            <Guard word="plan.type_name" name={clusterName()} kind="text" value={typed} set={setTyped} />
          </Fragment>
        )}
        {said}
        <p class="outcome" role="status">
          {isOver && <Fragment><Sign tone="good" />{say(plan.changed ? "plan.in_force" : "backup.unchanged")}</Fragment>}
          {phase === "sending" && say(plan ? "plan.sending" : "plan.planning")}
        </p>
        <footer>
          {!isOver && <button type="button" onClick={onClose}>{say("do.cancel")}</button>}
          <button class="main" disabled={phase === "sending" || (plan !== null && !isOver && typed !== clusterName())}>
            {say(isOver ? "do.close" : plan ? "backup.restore" : "act.preview")}
          </button>
        </footer>
      </form>
    </Sheet>
  );
}

export function Backup() {
  const [file, setFile] = useState<File | null>(null);
  const choose = (input: HTMLInputElement) => {
    setFile(input.files?.[0] ?? null);
    // Otherwise, choosing the same file again would cause no event.
    input.value = "";
  };
  return (
    <Fragment>
      <Panel id="backup" title="settings.backup" about={say("backup.about")}><Download /></Panel>
      <Panel id="restore" title="backup.restore" about={say("backup.restore_about")}>
        <div class="content">
          <p>{say("backup.restore_warning")}</p>
          <label class="input">{say("backup.file")}<input type="file" accept=".yaml,.yml,.json" onChange={(event) => choose(event.currentTarget)} /></label>
        </div>
      </Panel>
      {file && <RestoreDialog file={file} onClose={() => setFile(null)} />}
    </Fragment>
  );
}
