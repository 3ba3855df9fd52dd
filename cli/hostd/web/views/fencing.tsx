// The fencing switch, the fence devices, the fencing levels and the fence history.
import { h, Fragment } from "preact";
import { fencingStatus } from "../parts/fence";
import { choicesOf, openForm } from "../parts/form";
import { Badge, Heading, Loaded, Panel, RowButton } from "../parts/layout";
import { joined, Name, NodeList, NodeName, ResourceLink, ResourceName } from "../parts/names";
import { configurationVersion, useQuery } from "../parts/query";
import { ResourceState } from "../parts/resource_table";
import { isFenceDevice, merged } from "../parts/resources";
import { actionColumn, Table } from "../parts/table";
import { Reason } from "../parts/told";
import { app, may, propose } from "../store";
import { byName, clock, say } from "../words";

interface Level {
  id: string;
  level: string;
  target: string;
  devices: string[];
}

const fenceDevices = () => merged(app.state!.resources.filter(isFenceDevice));

const Devices = () => (
  <Panel id="devices" title="fencing.devices" actions={may("admin") && <a class="button" href="#/new/stonith">{say("fencing.add_device")}</a>}>
    <Table name="devices" rows={fenceDevices()} keyOf={(one) => `${one.id} ${one.state}`} attributesOf={(one) => ({ "data-resource": one.id })}
      empty={app.state!.nodes.some((one) => one.watchdog) ? "fencing.only_watchdog" : "fencing.no_devices"} columns={[
        ["column.device", (one) => <ResourceLink of={one.id} />],
        ["new.agent", (one) => <Name of={one.agent} />, "wide"],
        ["column.state", (one) => <ResourceState resource={one} />],
        ["column.monitored_from", (one) => one.nodes.length > 0 && <NodeList of={one.nodes} />],
      ]} />
  </Panel>
);

const addLevel = () => openForm({
  title: say("fencing.new_level"),
  inputs: [
    { name: "target", label: "column.target", hint: "fencing.target_hint", suggestions: app.state!.nodes.map((one) => one.name) },
    { name: "level", label: "column.level", choices: choicesOf([..."123456789"]) },
    { name: "devices", label: "fencing.devices", hint: "fencing.devices_hint", suggestions: fenceDevices().map((one) => one.id) },
  ],
  values: {},
  toOrder: (values) => ({ do: "level_add", ...values, devices: values.devices?.split(/[\s,]+/).filter(Boolean).join(",") }),
});

function Levels() {
  const query = useQuery<{ levels: Level[] }>("fencing", configurationVersion());
  return (
    <Panel id="levels" title="fencing.levels" about={say("fencing.levels_about")} actions={may("admin") && <button onClick={addLevel}>{say("fencing.add_level")}</button>}>
      <Loaded query={query}>
        {({ levels }) => (
          <Table name="levels" rows={[...levels].sort((a, b) => byName(a.target, b.target) || byName(a.level, b.level))} keyOf={(one) => one.id} empty="fencing.no_levels" columns={[
            ["column.target", (one) => <NodeName of={one.target} />],
            ["column.level", (one) => one.level],
            ["fencing.devices", (one) => joined(one.devices.map((id) => <ResourceName of={id} />))],
            may("admin") && actionColumn<Level>(({ id }) => <RowButton label="act.delete" subject={id} onClick={() => propose({ do: "level_delete", id })} />),
          ]} />
        )}
      </Loaded>
    </Panel>
  );
}

const resultTones = { pending: "busy", success: "good", failed: "bad" } as const;

const History = () => (
  <Panel id="fences" title="fencing.history">
    <Table name="fences" rows={app.state!.fences ?? []} keyOf={(one) => `${one.at} ${one.target}`} empty="fencing.no_history" pageSize={10} columns={[
      ["column.target", (one) => <NodeName of={one.target} />],
      ["column.time", (one) => clock(one.at, true), "time"],
      ["column.action", (one) => <Name of={one.action} />],
      ["column.result", (one) => <Badge tone={resultTones[one.state]}>{say(`fence_result.${one.state}`)}</Badge>],
      ["column.requested_by", (one) => <Fragment><Reason text={one.client} /><small><NodeName of={one.origin} /></small></Fragment>],
      ["column.run_by", (one) => one.delegate && <NodeName of={one.delegate} />],
      ["column.reason", (one) => one.reason && <Reason text={one.reason} />, "wide"],
    ]} />
  </Panel>
);

export function Fencing() {
  const { isEnabled, tone, label } = fencingStatus(app.state!);
  return (
    <Fragment>
      <Heading title="view.fencing">
        <Badge tone={tone}>{say(label)}</Badge>
        {may("admin") && (
          <button onClick={() => propose({ do: "property", name: "stonith-enabled", value: String(!isEnabled) })}>{say(isEnabled ? "act.fencing_off" : "act.fencing_on")}</button>
        )}
      </Heading>
      {!isEnabled && <p class="note warn">{say("advice.no_fencing")}</p>}
      {isEnabled && !app.state!.cluster.can_fence && <p class="note bad">{say("trouble.fencing_on")}</p>}
      <Devices />
      <Levels />
      <History />
    </Fragment>
  );
}
