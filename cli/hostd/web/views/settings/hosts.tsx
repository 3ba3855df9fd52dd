// The hosts that are authenticated with each other, and the command that adds another host.
import { h } from "preact";
import { useState } from "preact/hooks";
import { Input } from "../../parts/form";
import { Badge, Loaded, Panel } from "../../parts/layout";
import { Name } from "../../parts/names";
import { Command } from "../../parts/plan";
import { useQuery } from "../../parts/query";
import { RequestDialog } from "../../parts/sending";
import { Table } from "../../parts/table";
import { Reason } from "../../parts/told";
import { app } from "../../store";
import { say } from "../../words";

interface Host {
  name: string;
  address: string;
  version: string;
  running: boolean;
  trouble: string;
}

const stateOf = ({ trouble, running }: Host) => (
  <Badge tone={trouble ? "bad" : running ? "good" : "idle"}>{trouble ? <Reason text={trouble} /> : say(running ? "hosts.running" : "hosts.idle")}</Badge>
);

export function Hosts() {
  const [address, setAddress] = useState<string | null>(null);
  const { nodes } = app.state!;
  const query = useQuery<{ hosts: Host[] }>("hosts", nodes.map((one) => one.state).join());
  // If the cluster is running, the new host also becomes a node.
  const command = nodes.length ? "relevo vip join" : "relevo host join";
  return (
    <Panel id="hosts" title="settings.hosts" actions={<button onClick={() => setAddress("")}>{say("hosts.add")}</button>}>
      <Loaded query={query}>
        {({ hosts }) => (
          <Table name="hosts" rows={hosts} keyOf={(one) => one.name} empty="hosts.none" columns={[
            ["column.host", (one) => <Name of={one.name} />],
            ["column.address", (one) => <Name of={one.address} />, "wide"],
            ["column.version", (one) => one.version && <Name of={one.version} />],
            ["column.state", stateOf, "wide"],
          ]} />
        )}
      </Loaded>
      {address !== null && (
        <RequestDialog title={say("hosts.new")} submit="do.invite" path="hosts" body={{ address }} onClose={() => setAddress(null)}
          result={({ line }: { line: string }) => <Command about="hosts.type" command={`${command} ${line}`} />}>
          <Input spec={{ name: "address", label: "hosts.address", isOptional: true }} value={address} set={setAddress} />
        </RequestDialog>
      )}
    </Panel>
  );
}
