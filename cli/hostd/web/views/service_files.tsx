// The files that `relevo service sync` keeps equal, and the revision of each node. Only root can sync, so the page names the command.
import { h } from "preact";
import type { FileRevision, Service } from "../model";
import { Badge, Panel } from "../parts/layout";
import { Name, NodeName } from "../parts/names";
import { Command } from "../parts/plan";
import type { Tone } from "../parts/signs";
import { Table } from "../parts/table";
import { clock, say } from "../words";

const tones: Record<FileRevision["state"], Tone> = {
  current: "good", old: "warn", edited: "warn", conflict: "bad", rejected: "bad", none: "warn", unknown: "idle",
};

const nodeLine = ({ node, revision, id, time, state }: FileRevision) => (
  <div>
    <Badge tone={tones[state]}>
      <NodeName of={node} />: {say(`files.${state}`)}
      {revision !== null && <small>{say("files.revision", { revision, id, time: time && clock(time) })}</small>}
    </Badge>
  </div>
);

function remedy({ name, file_revisions = [] }: Service) {
  const option = file_revisions.some(({ state }) => state === "conflict") ? " --overwrite" : "";
  return file_revisions.some(({ state }) => state !== "current") && <Command about="files.run" command={`relevo service sync ${name}${option}`} />;
}

export function FilePanel({ services }: { services: Service[] }) {
  const rows = services.filter((one) => one.files?.length);
  if (!rows.length) return null;
  return (
    <Panel id="files" title="files.title">
      <Table name="files" rows={rows} keyOf={(one) => one.name} columns={[
        ["service.name", (one) => <Name of={one.name} />],
        ["files.paths", (one) => one.files!.map((path) => <div><Name of={path} /></div>), "wide"],
        ["column.state", (one) => one.file_revisions?.map(nodeLine), "wide"],
        ["column.remedy", remedy, "wide"],
      ]} />
    </Panel>
  );
}
