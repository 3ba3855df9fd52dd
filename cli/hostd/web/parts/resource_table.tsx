// The table of resources. A group or a clone is one row, which expands to its members.
import { h, Fragment } from "preact";
import { useMemo } from "preact/hooks";
import type { Resource } from "../model";
import { Badge, RowButton } from "./layout";
import { NodeList, ResourceLink } from "./names";
import { canRestart, enableRequest, hasProblem, isActive, isFenceDevice, isUnchecked, moveRequest, unclearedFailures, withoutPromoted, type ResourceTree } from "./resources";
import { resourceTone } from "./signs";
import { actionColumn, Table, useSorting, type SortKeys } from "./table";
import { Reason } from "./told";
import { app, change, may, propose, serverNow } from "../store";
import { say, seconds, span, text } from "../words";

interface Row {
  resource: Resource;
  /** Absent for a member of a group or clone. */
  tree?: ResourceTree;
  isOpen?: boolean;
}

/** Shows the state. A resource that runs again after a failure keeps a warning until the failure is cleared. */
export function ResourceState({ resource: { id, state } }: { resource: Resource }) {
  const failedOn = unclearedFailures(app.state!).get(id), tone = resourceTone[state];
  return (
    <Fragment>
      <Badge tone={(failedOn || withoutPromoted(app.state!).has(id)) && tone === "good" ? "warn" : tone}>{say(`state.${state}`)}</Badge>
      {failedOn && <small class="warn">{say("resources.failed_on", { nodes: <NodeList of={failedOn} /> })}</small>}
    </Fragment>
  );
}

/** Answers whether a failover would work now, and to which node. */
export function failoverTarget({ if_fails, takeover }: Resource) {
  const hasNoTarget = if_fails.some((one) => !one.to), isBlocked = takeover?.ready === false;
  if (hasNoTarget || isBlocked)
    return (
      <Fragment>
        <Badge tone="warn">{say(hasNoTarget ? "resources.no_target" : "resources.not_ready")}</Badge>
        {isBlocked && <small><Reason text={takeover.why} /></small>}
      </Fragment>
    );
  return if_fails.length > 0 && (
    <Fragment>
      <NodeList of={if_fails.map((one) => one.to)} />
      {isUnchecked(takeover) && <small>{say("resources.unchecked")}</small>}
      {takeover?.local_data && <small>{say("resources.local_data")}</small>}
    </Fragment>
  );
}

/** A fence device has no downtime, because it can fence while its resource is stopped. */
export function expectedDowntime(resource: Resource) {
  const { if_fails, takeover } = resource;
  const canFailOver = if_fails.length > 0 && if_fails.every((one) => one.to) && takeover?.ready !== false;
  const times = if_fails.map((one) => one.about_ms);
  return canFailOver && !isFenceDevice(resource) && (times.includes(0) ? say("resources.unmeasured") : seconds(Math.max(...times)));
}

export const uptime = (resource: Resource) => resource.since > 0 && span(serverNow() - resource.since);

function nameCell({ resource: { id, about }, tree, isOpen }: Row) {
  return (
    <div class="tree">
      {tree?.kind && (
        <button class="quiet toggle" aria-expanded={isOpen} aria-label={text("resources.members", { resource: id })}
          onClick={() => change({ expanded: new Map(app.expanded).set(id, !isOpen) })} />
      )}
      <div>
        <ResourceLink of={id} />
        <small>
          {!tree?.kind ? <Reason text={about} />
            : say("resources.summary", { kind: say(`collection.${tree.kind}`), active: tree.instances.filter(isActive).length, all: tree.instances.length })}
        </small>
      </div>
    </div>
  );
}

function buttons({ resource, tree }: Row) {
  const { id, state } = resource;
  if (state === "disabled") return <RowButton label="act.enable" subject={id} onClick={() => propose(enableRequest(resource))} />;
  const move = tree && moveRequest(app.state!, id);
  return (
    <Fragment>
      {move && <RowButton label={`act.${move.do}`} subject={id} onClick={() => propose(move)} />}
      {state === "failed" || state === "blocked" || unclearedFailures(app.state!).has(id)
        ? <RowButton label="act.cleanup" subject={id} onClick={() => propose({ do: "cleanup", resource: id })} />
        : canRestart(resource) && (tree || resource.copy === undefined) && <RowButton label="act.restart" subject={id} onClick={() => propose({ do: "restart", resource: id })} />}
    </Fragment>
  );
}

/** Only top-level resources are sorted, so the members of a group stay in their start order. */
const sortKeys: SortKeys<ResourceTree> = {
  "column.resource": ({ summary }) => summary.id,
  "column.state": ({ summary }) => text(`state.${summary.state}`),
  "column.node": ({ summary }) => summary.nodes.join(),
  "column.uptime": ({ summary }) => -summary.since,
};

/** A group or clone is expanded if `expandAll` is set or if it has a problem, until the user decides otherwise. */
export function ResourceTable({ trees, expandAll = false, pageSize, filter }: { trees: ResourceTree[]; expandAll?: boolean; pageSize?: number; filter?: string }) {
  const [sorted, sorting] = useSorting(trees, sortKeys);
  const rows = useMemo(() => sorted.flatMap((tree): Row[] => {
    const isOpen = app.expanded.get(tree.summary.id) ?? (expandAll || hasProblem(tree.summary, app.state!));
    return [{ resource: tree.summary, tree, isOpen }, ...(isOpen ? tree.members.map((resource) => ({ resource })) : [])];
  }), [sorted, expandAll, app.expanded]);
  return (
    <Table name="resources" rows={rows} sorting={sorting} filter={filter} pageSize={pageSize} empty={app.state!.resources.length ? "table.no_match" : "now.none"}
      keyOf={({ resource, tree }) => (tree || resource.copy === undefined ? resource.id : `${resource.id} ${resource.state}`)}
      attributesOf={({ resource, tree }) => ({ "data-resource": resource.id, class: tree ? "" : "member" })}
      columns={[
        ["column.resource", nameCell],
        ["column.state", ({ resource }) => <ResourceState resource={resource} />, "state"],
        ["column.node", ({ resource }) => resource.nodes.length > 0 && <NodeList of={resource.nodes} />, "where"],
        ["column.uptime", ({ resource }) => uptime(resource), "number uptime"],
        ["column.failover_target", ({ resource }) => failoverTarget(resource), "target"],
        ["column.expected_downtime", ({ resource }) => expectedDowntime(resource), "number"],
        may("operating") && actionColumn(buttons),
      ]} />
  );
}
