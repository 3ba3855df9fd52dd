// The alert agents and their recipients.
import { h, Fragment } from "preact";
import type { InputSpec } from "../../form_spec";
import { openForm } from "../../parts/form";
import { Loaded, Panel, RowButton } from "../../parts/layout";
import { Name } from "../../parts/names";
import { configurationVersion, useQuery } from "../../parts/query";
import { actionColumn, Table } from "../../parts/table";
import { may, propose } from "../../store";
import { say } from "../../words";

interface Alert {
  id: string;
  path: string;
  description: string;
  recipients: { id: string; value: string }[];
}

const inputs: InputSpec[] = [{ name: "path", label: "new.agent", hint: "alert.path_hint" }, { name: "description", label: "alert.description", isOptional: true }];

const create = () => openForm({
  title: say("alert.new"),
  inputs: [{ name: "id", label: "new.id" }, ...inputs],
  values: {},
  toOrder: (values) => ({ do: "alert_create", ...values }),
});

const edit = ({ id, path, description }: Alert) => openForm({
  title: <Name of={id} />,
  inputs,
  values: { path, description },
  toOrder: (values) => ({ do: "alert_update", id, description: "", ...values }),
});

const addRecipient = (alert: string) => openForm({
  title: say("alert.new_recipient", { alert: <Name of={alert} /> }),
  inputs: [{ name: "value", label: "column.recipient", hint: "alert.recipient_hint" }],
  values: {},
  toOrder: (values) => ({ do: "recipient_add", alert, ...values }),
});

const recipients = (alert: Alert) => alert.recipients.map(({ id, value }) => (
  <div key={id}><Name of={value} /> {may("admin") && <RowButton label="alert.remove_recipient" subject={value} onClick={() => propose({ do: "recipient_delete", id })} />}</div>
));

const buttons = (alert: Alert) => (
  <Fragment>
    <RowButton label="alert.add_recipient" subject={alert.id} onClick={() => addRecipient(alert.id)} />
    <RowButton label="act.edit" subject={alert.id} onClick={() => edit(alert)} />
    <RowButton label="act.delete" subject={alert.id} onClick={() => propose({ do: "alert_delete", id: alert.id })} />
  </Fragment>
);

export function Alerts() {
  const query = useQuery<{ alerts: Alert[] }>("alerts", configurationVersion());
  return (
    <Panel id="alerts" title="settings.alerts" about={say("alert.about")} actions={may("admin") && <button onClick={create}>{say("alert.add")}</button>}>
      <Loaded query={query}>
        {({ alerts }) => (
          <Table name="alerts" rows={alerts} keyOf={(one) => one.id} empty="alert.none" columns={[
            ["new.id", (one) => <Fragment><Name of={one.id} /><small><Name of={one.description} /></small></Fragment>],
            ["new.agent", (one) => <code><Name of={one.path} /></code>, "wide"],
            ["column.recipients", recipients, "wide"],
            may("admin") && actionColumn(buttons),
          ]} />
        )}
      </Loaded>
    </Panel>
  );
}
