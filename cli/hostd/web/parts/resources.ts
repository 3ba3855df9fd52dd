// Questions about the resources of a state.
import type { CollectionKind, Order, Resource, ResourceState, State } from "../model";
import { resourceTone } from "./signs";

const ADDRESS = /:(IPaddr2?|IPv6addr)$/;

/** What is down, what nobody could take over, what runs, what nobody wants to run. */
const urgency = (one: Resource) =>
  one.state === "disabled" ? 3 : resourceTone[one.state] === "bad" ? 0 : one.if_fails.some((next) => !next.to) ? 1 : 2;

/**
 * Copies of one resource that are in the same state as one entry, on all their nodes. What is urgent comes first, then the addresses that
 * people reach, with what stands in one group with them.
 */
export function merged(resources: Resource[]): Resource[] {
  const all = new Map<string, Resource>();
  for (const one of resources) {
    const key = `${one.id}\n${one.state}`;
    const before = all.get(key);
    if (!before) all.set(key, one);
    else
      all.set(key, {
        ...before,
        nodes: [...before.nodes, ...one.nodes].sort(),
        since: Math.max(before.since, one.since),
        takeover: before.takeover ?? one.takeover,
        if_fails: [...before.if_fails, ...one.if_fails],
      });
  }
  const top = (one: Resource) => one.inside || one.id;
  const reached = new Set(resources.filter((one) => ADDRESS.test(one.agent)).map(top));
  const rank = (one: Resource) => 2 * urgency(one) + Number(!reached.has(top(one)));
  return [...all.values()].sort((a, b) => rank(a) - rank(b));
}

/** Where it is shown: what starts stands where it will run. */
export const placesOf = (one: Resource) => (one.nodes.length || one.state !== "starting" || !one.moves_to ? one.nodes : [one.moves_to]);

export const matches = (wanted: string, ...texts: string[]) =>
  texts.some((text) => text.toLowerCase().includes(wanted.trim().toLowerCase()));

/** Removes the instance number from an ID such as `web:1`. */
export const primitiveId = (id: string) => id.replace(/:.*/, "");
export const isActive = (one: Resource) => resourceTone[one.state] === "good" || one.state === "unmanaged";
export const canRestart = (one: Resource) => isActive(one) && one.state !== "unmanaged";
export const enableRequest = (one: Resource): Order => ({ do: "enable", resource: one.disabled_by ?? one.id });
export const isFenceDevice = (one: Resource) => one.agent.startsWith("stonith:");
/** Nothing shows yet that the target can start the resource. */
export const isUnchecked = (takeover: Resource["takeover"]) => takeover?.verdict === "unchecked";
export const canFailOver = (one: Resource) => one.if_fails.every((next) => next.to) && one.takeover?.ready !== false;

export function groupBy<T>(items: T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(item);
  }
  return groups;
}

/** Computes a value once for each state. The views are drawn every second, but the state changes less often. */
function perState<T>(compute: (state: State) => T) {
  const cache = new WeakMap<State, T>();
  return (state: State) => cache.get(state) ?? cache.set(state, compute(state)).get(state)!;
}

/** Returns the nodes that have an uncleared failure, by the ID of the resource and of its group or clone. */
export const unclearedFailures = perState((state) => {
  const parents = new Map(state.resources.map((one) => [one.id, one.inside]));
  const nodes = new Map<string, string[]>();
  for (const { values } of state.troubles.filter((one) => one.id === "failure_not_cleared"))
    for (const id of [String(values.resource), parents.get(String(values.resource))])
      if (id) nodes.set(id, [...(nodes.get(id) ?? []), String(values.node)]);
  return nodes;
});

const resourcesWith = (...problems: string[]) => perState((state) =>
  new Set(state.troubles.filter((one) => problems.includes(one.id)).map((one) => primitiveId(String(one.values.resource)))));

/** Returns the IDs of the primitives that have a failure to clean up. */
export const needsCleanup = resourcesWith("resource_failed", "failure_not_cleared");
/** Returns the IDs of the clones that should have a promoted instance, but have none. */
export const withoutPromoted = resourcesWith("not_promoted");

export const hasProblem = (one: Resource, state: State) =>
  resourceTone[one.state] === "bad" || unclearedFailures(state).has(one.id) || withoutPromoted(state).has(one.inside || one.id);

/** A top-level resource. */
export interface ResourceTree {
  /** Absent for a primitive. */
  kind?: CollectionKind;
  /** The primitive, or else the worst state and all nodes of the members. */
  summary: Resource;
  /** In configuration order. The instances of a clone that are in the same state are one member. */
  members: Resource[];
  instances: Resource[];
}

const worstFirst: ResourceState[] = [
  "blocked", "failed", "unknown", "stopped", "stopping", "starting", "unmanaged", "promoted", "started", "unpromoted", "disabled",
];

function summaryOf(id: string, instances: Resource[]): Resource {
  const state = worstFirst.find((one) => instances.some((instance) => instance.state === one))!;
  const placed = state === "promoted" ? instances.filter((one) => one.state === state) : instances;
  return {
    id, state, agent: "", inside: "", about: "", last_move: null,
    copy: instances[0]!.copy,
    disabled_by: instances[0]!.disabled_by,
    nodes: [...new Set(placed.flatMap((one) => one.nodes))].sort(),
    since: Math.max(...placed.map((one) => one.since)),
    if_fails: instances.flatMap((one) => one.if_fails),
    takeover: (instances.find((one) => one.takeover?.ready === false) ?? instances.find((one) => isUnchecked(one.takeover)))?.takeover,
  };
}

/** Returns the top-level resources. Those with a problem come first. */
export const treesOf = perState((state) => {
  const topOf = (one: Resource) => one.inside || one.id;
  const kinds = new Map(state.collections?.map((one) => [one.id, one.kind]));
  const instancesByTop = groupBy(state.resources, topOf);
  const trees = [...groupBy(merged(state.resources), topOf)].map(([id, members]): ResourceTree => {
    const instances = instancesByTop.get(id)!, first = members[0]!;
    if (!first.inside) return { summary: first, members: [], instances };
    members.sort((a, b) => (a.position ?? 0) - (b.position ?? 0));
    // A host that runs an earlier release does not send the kind.
    return { kind: kinds.get(id) ?? (first.copy === undefined ? "group" : "clone"), summary: summaryOf(id, instances), members, instances };
  });
  return trees.sort((a, b) => Number(hasProblem(b.summary, state)) - Number(hasProblem(a.summary, state)));
});

/** Returns each primitive, and the summary of each top-level group and clone, by ID. */
export const resourcesById = perState((state) =>
  new Map([...merged(state.resources).reverse(), ...treesOf(state).map((tree) => tree.summary)].map((one) => [one.id, one])));

const clonesById = perState((state) =>
  new Map(treesOf(state).filter(({ kind }) => kind === "clone" || kind === "promotable").flatMap((tree) => [tree.summary, ...tree.members].map(({ id }) => [id, tree]))));

/** Returns the clone that has this ID, or that contains this primitive or instance. */
export const cloneOf = (state: State, id: string) => clonesById(state).get(primitiveId(id));

export const nodesInState = (clone: ResourceTree | undefined, state: ResourceState) =>
  clone?.instances.filter((one) => one.state === state).flatMap((one) => one.nodes) ?? [];

/** Returns the nodes that can be the target of a switchover. */
export function replicaNodes(clone: ResourceTree | undefined) {
  const promoted = nodesInState(clone, "promoted");
  return nodesInState(clone, "unpromoted").filter((node) => !promoted.includes(node));
}

/**
 * Returns the request that moves a resource, without a target node, or null if the resource cannot move.
 * For a promotable clone that is a switchover. Another clone can move only if it runs on one node, and another node could take over.
 */
export function moveRequest(state: State, id: string): (Order & { do: "move" | "switchover" }) | null {
  const clone = cloneOf(state, id), resource = clone?.summary ?? resourcesById(state).get(id);
  if (!resource) return null;
  if (replicaNodes(clone).length) return { do: "switchover", resource: resource.id, node: "" };
  const canMove = resource.nodes.length < 2 && (resource.copy === undefined || (canRestart(resource) && resource.if_fails.some((next) => next.to)));
  return canMove ? { do: "move", resource: resource.id, node: "" } : null;
}
