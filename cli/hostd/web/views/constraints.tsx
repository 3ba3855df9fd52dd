// All constraints, in one table for each type.
import { h, Fragment } from "preact";
import { useState } from "preact/hooks";
import type { Editable, Said } from "../model";
import { AddConstraint, ConstraintActions } from "../parts/constraint_actions";
import { RoleTag } from "../parts/constraint_sentence";
import { Heading, Loaded, Panel, Search } from "../parts/layout";
import { joined, Name, NodeName, ResourceName } from "../parts/names";
import { configurationVersion, useQuery } from "../parts/query";
import { matches } from "../parts/resources";
import { actionColumn, Table, type Column } from "../parts/table";
import { may } from "../store";
import { say, visible } from "../words";

const types = ["location", "colocation", "order", "ticket"] as const;

interface Constraint {
  id: string;
  type: (typeof types)[number];
  resources: string[];
  attributes: Record<string, string | undefined>;
  said: Said;
  edit: Editable;
}

/** Returns the cell for the resource in the attribute `name`, with the role or action in the value `qualifier`. */
const resource = (name: string, qualifier: string) => ({ attributes, said }: Constraint) => attributes[name] && (
  <Fragment><ResourceName of={attributes[name]} /><RoleTag role={said.values[qualifier]} /></Fragment>
);

/** Like resource(), for the first column. That column also shows a pattern or the members of resource sets. */
const subject = (name: string, qualifier: string) => (one: Constraint) => resource(name, qualifier)(one) || (
  one.attributes["rsc-pattern"] ? <code>{visible(one.attributes["rsc-pattern"])}</code>
    : <Fragment>{joined(one.resources.map((id) => <ResourceName of={id} />))} <span class="tag">{say("constraints.set")}</span></Fragment>
);

const nodeOrRule = ({ attributes: { node }, said: { values } }: Constraint) =>
  node ? <NodeName of={node} /> : <Fragment><span class="tag">{say("constraints.rule")}</span> <code>{visible(String(values.rule ?? ""))}</code></Fragment>;
const score: Column<Constraint> = ["column.score", (one) => visible(one.attributes.score ?? String(one.said.values.score ?? ""))];

const columns: Record<Constraint["type"], Column<Constraint>[]> = {
  location: [["column.resource", subject("rsc", "role")], ["column.node", nodeOrRule], score],
  colocation: [["column.resource", subject("rsc", "role")], ["column.with", resource("with-rsc", "other_role")], score],
  order: [["column.first", subject("first", "other_action")], ["column.then", resource("then", "action")], ["column.type", (one) => <Name of={one.edit.kind ?? ""} />]],
  ticket: [
    ["column.resource", subject("rsc", "role")], ["constraints.ticket", (one) => <Name of={one.attributes.ticket ?? ""} />],
    ["column.loss_policy", (one) => <Name of={one.attributes["loss-policy"] ?? "stop"} />],
  ],
};

export function Constraints() {
  const [search, setSearch] = useState("");
  const query = useQuery<{ constraints: Constraint[] }>("constraints", configurationVersion());
  return (
    <Fragment>
      <Heading title="view.constraints"><AddConstraint /></Heading>
      <div class="filters"><Search value={search} set={setSearch} /></div>
      <Loaded query={query}>
        {({ constraints }) => types.map((type) => {
          const all = constraints.filter((one) => one.type === type);
          return (type !== "ticket" || all.length > 0) && (
            <Panel id={`${type}-constraints`} title={`constraints.${type}`} about={say(`constraints.about_${type}`)}>
              <Table name={`constraints ${type}`} rows={all.filter((one) => matches(search, one.id, one.attributes.node ?? "", ...one.resources))} pageSize={20} filter={search}
                keyOf={(one) => one.id} empty={all.length ? "table.no_match" : "constraints.none"} columns={[
                  ...columns[type],
                  ["column.id", (one) => <small><Name of={one.id} /></small>, "wide"],
                  may("admin") && actionColumn<Constraint>((one) => <ConstraintActions id={one.id} edit={one.edit} />),
                ]} />
            </Panel>
          );
        })}
      </Loaded>
    </Fragment>
  );
}
