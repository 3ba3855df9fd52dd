// The maintenance switch and the cluster properties. Configured properties come first.
import { h, Fragment } from "preact";
import { useState } from "preact/hooks";
import type { Parameter } from "../../model";
import { choicesOf, openForm } from "../../parts/form";
import { Loaded, Panel, RowButton, Search } from "../../parts/layout";
import { English, Name } from "../../parts/names";
import { configurationVersion, useQuery } from "../../parts/query";
import { matches } from "../../parts/resources";
import { actionColumn, Table } from "../../parts/table";
import { app, may, propose } from "../../store";
import { languageNow, say, text } from "../../words";
import spanish from "../../words/properties.es.json";

interface Property extends Parameter {
  value: string;
  configured: boolean;
}

/** The server sends the English descriptions. */
const translations = new Map(Object.entries(spanish));
const translationOf = ({ name }: Property) => (languageNow() === "es" ? translations.get(name) : undefined);
const describe = (property: Property) => translationOf(property) ?? (property.about && <English text={property.about} />);

function edit(property: Property) {
  const { name, value } = property;
  const allowed = property.type === "boolean" ? ["true", "false"] : property.choices;
  const choices: [string, string][] = [["", text("field.default", { value: property.default })], ...choicesOf([...new Set([...allowed, value])].filter(Boolean))];
  openForm({
    title: <Name of={name} />,
    about: describe(property),
    inputs: [{ name: "value", label: "column.value", isOptional: true, ...(allowed.length ? { choices } : { hint: "properties.empty_hint" }) }],
    values: { value },
    toOrder: (values) => ({ do: "property", name, value: values.value ?? "" }),
  });
}

export function MaintenanceButton() {
  if (!may("operating") || !app.state!.nodes.length) return null;
  const isOn = app.state!.cluster.maintenance;
  return <button onClick={() => propose({ do: isOn ? "cluster_unmaintenance" : "cluster_maintenance" })}>{say(isOn ? "act.unmaintenance" : "maintenance.enter")}</button>;
}

export function Properties() {
  const [search, setSearch] = useState("");
  const query = useQuery<{ properties: Property[] }>("properties", configurationVersion());
  const select = (all: Property[]) =>
    all.filter((one) => matches(search, one.name, translationOf(one) ?? one.about)).sort((a, b) => Number(b.configured) - Number(a.configured));
  return (
    <Fragment>
      <Panel id="maintenance" title="maintenance.title" about={say("maintenance.about")} actions={<MaintenanceButton />} />
      <Panel id="properties" title="properties.title" actions={<Search value={search} set={setSearch} />}>
        <Loaded query={query}>
          {({ properties }) => (
            <Table name="properties" rows={select(properties)} keyOf={(one) => one.name} pageSize={100} columns={[
              ["column.property", (one) => <Fragment><Name of={one.name} /><small>{describe(one)}</small></Fragment>],
              ["column.value", (one) => one.configured && (one.secret ? say("field.secret_set") : <b><Name of={one.value} /></b>)],
              ["column.default", (one) => one.default && <Name of={one.default} />],
              may("admin") && actionColumn<Property>((one) => <RowButton label="act.edit" subject={one.name} onClick={() => edit(one)} />),
            ]} />
          )}
        </Loaded>
      </Panel>
    </Fragment>
  );
}
