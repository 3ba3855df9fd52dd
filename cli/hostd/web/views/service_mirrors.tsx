// The two copies of each service's mirror. The warnings of the status report a split-brain, and name the command if one is needed.
import { h } from "preact";
import type { MirrorCopy, Service } from "../model";
import { Badge, Panel } from "../parts/layout";
import { Name, NodeName } from "../parts/names";
import { Table } from "../parts/table";
import { say } from "../words";

const copyLine = ({ node, state, percent }: MirrorCopy) => (
  <div>
    <Badge tone={state === "current" ? "good" : "warn"}>
      <NodeName of={node} />: {say(state === "offline" || state === "unknown" ? "files.unknown" : `mirror.${state}`, { percent })}
    </Badge>
  </div>
);

export function MirrorPanel({ services }: { services: Service[] }) {
  const rows = services.filter((one) => one.mirror);
  if (!rows.length) return null;
  return (
    <Panel id="mirrors" title="mirror.title">
      <Table name="mirrors" rows={rows} keyOf={(one) => one.name} columns={[
        ["service.name", (one) => <Name of={one.name} />],
        ["column.state", ({ mirror }) => mirror!.copies.map(copyLine), "wide"],
      ]} />
    </Panel>
  );
}
