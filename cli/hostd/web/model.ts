// What the server sends, as types. The server's side: cli/hostd/api.

export type Role = "viewer" | "operating" | "admin";
export type Verdict = "ok" | "attention" | "down";
export type NodeState = "online" | "standby" | "maintenance" | "pending" | "unclean" | "offline";
export type ResourceState =
  | "started" | "promoted" | "unpromoted" | "stopped" | "disabled" | "failed"
  | "starting" | "stopping" | "blocked" | "unmanaged" | "unknown";

/**
 * A translatable message. `text` is its English form, and a value can be another message. In a `said` list, `id` is a code of the
 * message catalogue. Elsewhere it selects a key in the files of `words`.
 */
export interface Said {
  id: string;
  values: Record<string, unknown>;
  text: string;
}

export interface ClusterNode {
  name: string;
  short: string;
  /** The grade of the node's watchdog fencing, or why it has none. Absent for an offline node, or if the feature is disabled. */
  watchdog?: "hardware" | "best_effort" | "arming" | "paused" | "unused" | "none" | "failed";
  state: NodeState;
  since: number;
  /** It went without a word. */
  is_lost?: boolean;
  is_dc: boolean;
  running: number;
  /** How the host that answers hears it. `ms`: there and back. */
  links?: { up: number; all: number; ms: number; address: string };
}

export interface Move {
  from: string;
  to: string;
  why: string;
  /** Why to that node. Empty: not known. */
  why_there?: string;
  /** How long it was missing. 0: not known. */
  out_ms?: number;
  /** A failure caused the move. */
  is_fault?: boolean;
  phases?: Phases | null;
}

export type Phases = Record<"detection_ms" | "fencing_ms" | "stop_ms" | "start_ms", number>;

/** A time in which a resource was active on a node. */
export interface Period {
  resource: string;
  node: string;
  from: number;
  /** Null if the period has not ended. */
  to: number | null;
  promoted: boolean;
}

export interface Placement {
  /** The time of the oldest event that was read. */
  since: number;
  periods: Period[];
  /** Newest first. */
  moves: (Move & { resource: string; at: number })[];
}

export interface Fence {
  at: number;
  target: string;
  action: string;
  state: "pending" | "success" | "failed";
  client: string;
  origin: string;
  delegate: string;
  reason: string;
}

export type CollectionKind = "group" | "clone" | "promotable" | "bundle";

export interface Resource {
  id: string;
  agent: string;
  inside: string;
  state: ResourceState;
  nodes: string[];
  since: number;
  about: string;
  last_move: (Move & { at: number }) | null;
  if_fails: { node: string; to: string; about_ms: number }[];
  copy?: number;
  /** The resource to enable: this one, or a disabled group or clone that contains it. */
  disabled_by?: string;
  /** Where the cluster is about to take it. */
  moves_to?: string;
  /** The place in the configuration order. */
  position?: number;
  /** The result of the takeover checks. */
  takeover?: { ready: boolean; verdict?: "ready" | "unchecked" | "blocked"; why: string; local_data?: string[] };
}

export interface State {
  revision: string;
  /** What has happened, the newest first. Not there while nobody has read it. */
  events?: Happening[];
  host: string;
  build: string;
  now: number;
  cluster: {
    name: string;
    verdict: Verdict;
    quorate: boolean;
    quorum: string;
    /** 0: there is quorum, or nobody knows. */
    no_quorum_since: number;
    dc: string;
    synced: boolean;
    /** No transition is running. A host of an earlier release does not send it. */
    idle?: boolean;
    votes: number;
    all_votes: number;
    may_fail: number;
    /** There is a fence device. */
    can_fence: boolean;
    maintenance: boolean;
  };
  troubles: Said[];
  /** What the sentences of the server mean that are texts here; so below. */
  said?: Said[];
  /** How often a resource has failed on a node, where it leaves that after `limit` times. Hosts of the former release do not say it. */
  fail_counts?: { resource: string; node: string; count: number; limit: number }[];
  nodes: ClusterNode[];
  resources: Resource[];
  collections?: { id: string; kind: CollectionKind; unique?: boolean }[];
  fences?: Fence[];
  /** Changes with each event. */
  journal?: number;
}

export interface Happening {
  at: number;
  what: string[];
  said?: Said[];
  user: string;
  client: string;
  host: string;
  version: string;
  can_undo: boolean;
  move?: (Move & { resource: string }) | null;
}

/** What of a constraint can be another value, as it is now. */
export interface Editable {
  node?: string;
  score?: string;
  kind?: string;
  role?: string;
  other_role?: string;
  action?: string;
  other_action?: string;
}

export interface ScoreReason {
  text: string;
  amount: string | number;
  constraint: string;
  edit: Editable;
}

export interface Explanation {
  id: string;
  node: string;
  verdict?: string;
  nodes: {
    name: string;
    score: string | number;
    reasons: ScoreReason[];
    unusable?: string;
    change?: string[];
    /** The server can do that: `bring`. */
    can_bring?: boolean;
    /** A move is enough, and leaves no constraint. */
    can_move?: boolean;
  }[];
  /** Only for an instance of a promotable clone that is assigned to a node. */
  promotion?: { node: string; role: string; score: string; reasons: ScoreReason[] };
  /** One explanation for each instance of each primitive. */
  parts?: Explanation[];
}

export interface Pair {
  name: string;
  value: string;
  secret: boolean;
}

export interface Settings {
  id: string;
  class: string;
  /** The clone that contains the resource. */
  clone?: string;
  agent: string;
  parameters: Pair[];
  operations: Record<string, string>[];
  meta: Pair[];
  /** What the cluster can be told of it: the meta attributes. */
  options: Parameter[];
  constraints: { id: string; said: Said; edit: Editable }[];
  xml: string;
}

export interface Parameter {
  name: string;
  about: string;
  type: string;
  default: string;
  required: boolean;
  /** Empty: anything that fits the type. */
  choices: string[];
  secret: boolean;
}

export interface Agent {
  name: string;
  about: string;
  parameters: Parameter[];
}

export type Doing =
  | "standby" | "unstandby" | "maintenance" | "unmaintenance" | "move" | "switchover" | "ban" | "clear" | "cleanup" | "enable" | "disable"
  | "create" | "update" | "meta" | "operation" | "delete" | "prefer" | "together" | "apart" | "after" | "bring" | "constraint" | "constraint_delete" | "property" | "undo" | "fence" | "fence_confirm"
  | "cluster_maintenance" | "cluster_unmaintenance" | "restart" | "clone" | "unclone" | "level_add" | "level_delete"
  | "alert_create" | "alert_update" | "alert_delete" | "recipient_add" | "recipient_delete";

export interface Order extends Editable {
  do: Doing;
  resource?: string;
  other?: string;
  id?: string;
  agent?: string;
  group?: string;
  name?: string;
  value?: string;
  devices?: string;
  alert?: string;
  description?: string;
  parameters?: Record<string, string>;
}

export interface Plan {
  /** Nothing of it is left to do. */
  in_force: boolean;
  digest: string;
  version: string;
  actions: { text: string; resource: string; from: string; to: string; completes?: boolean; role?: "Promoted" | "Unpromoted"; about_ms?: number }[];
  warnings: (Said | string)[];
  same_as: string;
  confirm_name: string;
  /** Why the request would be refused. */
  refusal?: string;
  /** Only for a service: the result of each node's checks, and the changes to its units. */
  checks?: { node: string; passed: boolean }[];
  messages?: string[];
}

/** A node's revision of the declared files of a service. `revision`, `id` and `time` are null if there is none. */
export interface FileRevision {
  node: string;
  revision: number | null;
  id: string | null;
  time: number | null;
  state: "current" | "old" | "edited" | "conflict" | "rejected" | "none" | "unknown";
}

/** One node's copy of a mirror. */
export interface MirrorCopy {
  node: string;
  state: "current" | "synchronizing" | "outdated" | "incomplete" | "failed" | "stopped" | "offline" | "unknown";
  percent: number;
}

/** An element of `relevo service list --json`. */
export interface Service {
  name: string;
  state: "running" | "degraded" | "disabled" | "stopped";
  /** The node that has the virtual IPs. */
  node: string | null;
  unit_nodes: string[];
  units: { name: string; members: string[] }[];
  addresses: string[];
  checks: string[];
  everywhere: boolean;
  guarded: boolean;
  /** The patterns of the paths that are meant to be local, and the other paths with data that does not move. */
  local_files?: string[];
  local_data?: string[];
  /** The paths of `--files`, and each node's revision of them. A host of an earlier release sends neither. */
  files?: string[];
  file_revisions?: FileRevision[];
  mirror?: { copies: MirrorCopy[] } | null;
  file_system: { device: string; directory: string; fstype: string } | null;
  gateway: string | null;
  start_timeout: string | null;
  stop_timeout: string | null;
}

/** A request to a service route. */
export interface ServiceChange {
  action: "add" | "update" | "remove" | "move" | "restart" | "stop" | "start";
  name: string;
  body: object;
}

export interface Session {
  user: string;
  role: Role;
  change_until: number;
  watch_until: number;
}
