// The input of the scheduler: the CIB parsed into tables of nodes, resources, instances, constraints, operation
// histories and options. The tables are built once and never change. Nothing in them depends on placement.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "common/base/note.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/history/parsed_entry.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/scheduler/input/options.hpp"
#include "resmgr/scheduler/input/table.hpp"

namespace relevo::scheduler {

/// Indexes into the tables of `ClusterState`. Nodes are sorted by name, so the lower NodeIndex wins a tie.
using NodeIndex = StrongId<struct NodeIndexTag, std::uint32_t>;
using ResourceIndex = StrongId<struct ResourceIndexTag, std::uint32_t>;
using InstanceIndex = StrongId<struct InstanceIndexTag, std::uint32_t>;
using OperationIndex = StrongId<struct OperationIndexTag, std::uint32_t>;
using HistoryIndex = StrongId<struct RecordIndexTag, std::uint32_t>;
using EntryIndex = StrongId<struct EventIndexTag, std::uint32_t>;
using ColocationIndex = StrongId<struct ColocationIndexTag, std::uint32_t>;
using LocationIndex = StrongId<struct LocationIndexTag, std::uint32_t>;
using TicketConstraintIndex = StrongId<struct TicketNeedIndexTag, std::uint32_t>;

// ---- nodes

/// `cluster` is a full cluster node. `bundle` is a bundle node, which is the node that one bundle replica provides.
/// The order matters: a node can be hosted only by a node of an earlier kind.
enum class NodeKind : std::uint8_t { cluster, remote, guest, bundle };

/// The reason why a node is unclean. The text for users is in plan_text.cpp.
enum class FenceCause : std::uint8_t {
  none,
  left_membership,   ///< The node is expected to be a member but has left the membership.
  controller_down,   ///< The node is in the membership, but its controller is not running.
  banned,            ///< The DC has refused the node's request to join.
  pending_too_long,  ///< The node has not joined within node-pending-timeout.
  never_seen,        ///< The node has never been seen, and startup-fencing is on.
  /// The node is offline, but its history shows `fence_subject` as active. For a remote node that has a connection
  /// resource, fencing depends on whether the connection can be recovered.
  may_be_active,
  resource_failed,  ///< `fence_subject` failed on the node with on-fail=fence, or its stop failed.
  requested,        ///< The node attribute `terminate` is set.
  ticket_lost,      ///< `fence_subject` is active on the node without its ticket, and loss-policy=fence.
  no_quorum,        ///< The partition has lost quorum, and no-quorum-policy=fence.
  connection_lost,  ///< The connection `fence_subject` to this remote node has failed or cannot be placed.
  guest_unclean,    ///< The container of this guest or bundle node has failed.
};

/// A cluster node, remote node, guest node or bundle node.
struct Node {
  std::string_view name;
  std::string_view id;  ///< The ID in `node_state`: the node ID of a cluster node, or the name of any other node.
  NodeKind kind = NodeKind::cluster;
  /// The position before sorting: configured nodes first, then the nodes that resources define.
  std::uint32_t position = 0;
  std::optional<InstanceIndex> connection{};  ///< The connection resource of a remote, guest or bundle node.
  std::optional<InstanceIndex> container{};   ///< The virtual machine or container of a guest or bundle node.
  /// The node is reachable. A cluster node can be both online and unclean (`controller_down`, `banned`).
  /// Any other node is online while its connection is active and has not failed. The connection of a guest or bundle
  /// node must also be on an online node.
  bool online = false;
  bool pending = false;  ///< The node is in the membership but has not joined. No action can run on it.
  bool unclean = false;  ///< Its resources may be active until it is fenced. Without fencing, this is only displayed.
  bool seen = false;     ///< The status section has an entry for the node.
  /// Whether a remote node has been fenced since it lost its connection (`node_fenced`). Empty if not recorded.
  std::optional<bool> fenced{};
  bool standby = false;  ///< Set by the node attribute, or by on-fail=standby (`standby_by_failure`).
  bool standby_by_failure = false;
  bool maintenance = false;  ///< All resources that are active on the node are unmanaged.
  bool shutdown = false;     ///< The node has requested a shutdown.
  bool probes = true;        ///< False if resource-discovery-enabled=false. Cluster nodes are probed regardless.
  bool is_dc = false;        ///< The node is the DC (`dc-uuid`).
  FenceCause fence_cause = FenceCause::none;
  std::optional<InstanceIndex> fence_subject{};  ///< The instance that `fence_cause` refers to.
  Score base_score{};                            ///< The `score` attribute of the node element.
  Score health{};                                ///< The health score under node-health-strategy.
  /// Built-in, transient and permanent attributes, sorted by name. A transient value overrides a permanent one.
  std::vector<Attribute> attributes;
  std::vector<std::pair<std::string_view, int>> capacity;  ///< Utilization attributes, sorted by name.
};

// ---- resources

enum class ResourceKind : std::uint8_t { primitive, group, clone, bundle };

/// The function of a primitive in a bundle or for a guest node. Each part of a bundle has one instance per replica.
enum class BundlePart : std::uint8_t {
  none,        ///< An ordinary primitive.
  content,     ///< The configured primitive inside a bundle.
  address,     ///< The implicit IP address of a replica.
  container,   ///< The implicit container of a replica.
  connection,  ///< The implicit connection to a guest node or bundle node.
};

/// A configured or implicit resource. Rows are in configuration order, with each parent before its children.
/// Guest node connections follow. Orphans, which have a history but are not configured, come last.
struct Resource {
  std::string_view id;
  ResourceKind kind = ResourceKind::primitive;
  BundlePart part = BundlePart::none;
  bool orphan = false;
  std::optional<ResourceIndex> parent{};
  /// The direct children. A clone has one. A bundle has those that exist of content, address, container and
  /// connection, in that order.
  Range<ResourceIndex> children{};
  Range<InstanceIndex> instances{};    ///< Primitives only, ordered by instance number.
  Range<OperationIndex> operations{};  ///< Primitives only.
  Range<HistoryIndex> histories{};     ///< Primitives only, ordered by node and then by instance number.
  std::string_view agent_class, provider, type;
  ResourceOptions options;
  CloneOptions clone;                      ///< Clone or bundle options. Children have the values of their parent.
  bool ordered = true, collocated = true;  ///< Groups only.
  std::vector<std::pair<std::string_view, int>> utilization;  ///< Sorted by name.
  pugi::xml_node element{};                                   ///< Empty for orphans and implicit resources.
  pugi::xml_node template_element{};

  [[nodiscard]] bool is_fence_device() const { return model::is_fence_class(agent_class); }
  /// Returns whether this is the connection resource of a remote, guest or bundle node.
  [[nodiscard]] bool is_connection() const { return type == "remote" && provider == "pacemaker"; }
  /// Returns whether the instances can be promoted. In a bundle, only the resource inside the container can.
  [[nodiscard]] bool has_roles() const {
    return clone.promotable && (part == BundlePart::none || part == BundlePart::content);
  }
};

/// A live migration that the history shows as unfinished.
struct Migration {
  NodeIndex source, target;
  /// True if migrate_to has succeeded but migrate_from has not. The migration must then be completed, or the resource
  /// must be stopped on both nodes. If false, the resource runs on the target, and only the stop on the source remains.
  bool incomplete = false;
};

/// One instance of a primitive, which is the unit that an agent starts and stops.
///
/// A primitive outside clones and bundles has exactly one, even if it is disabled. A clone has clone-max instances, and
/// more while more are active. For an anonymous clone, clone-max is limited to the number of nodes. Its instances have
/// no history of their own, so the active ones get the lowest numbers.
struct Instance {
  ResourceIndex resource;
  std::uint32_t number = 0;       ///< The instance number.
  std::string_view name;          ///< For example `A`, `A:0` or `httpd-bundle-docker-0`.
  std::string_view history_name;  ///< The name in the executor and the history. Anonymous instances all use `A`.
  /// An orphan, or an instance of a unique clone beyond clone-max. It is never placed. This is not set for anonymous
  /// clones, because the scores decide which of their instances stop.
  bool surplus = false;
  std::vector<HistoryIndex> active;      ///< Where it is active, by node. Includes failed, starting and stopping.
  std::optional<Migration> migration{};  ///< If set, `active` has each of the two nodes on which it may be active.
  /// Set if it is healthy on one node, and counts as active on the others only because their probes have failed.
  /// That history is the first in `active`, and multiple-active does not apply.
  std::optional<HistoryIndex> incumbent{};
  std::optional<NodeIndex> lock{};         ///< The only node on which it may start, because of shutdown-lock.
  std::optional<NodeIndex> remote_node{};  ///< For a connection: the remote, guest or bundle node that it connects to.
  std::vector<Attribute> generated_parameters{};  ///< The generated parameters of a bundle part. See parameters().

  /// Returns whether multiple-active applies.
  [[nodiscard]] bool runs_twice() const { return active.size() > 1 && !migration && !incumbent; }
};

/// The action of a resource agent. Actions that run no agent, such as `cancel`, exist only in `Task`.
enum class AgentTask : std::uint8_t {
  none,
  start,
  stop,
  promote,
  demote,
  monitor,
  migrate_to,
  migrate_from,
  notify,
  reload,
  other
};

/// The response to a failed operation (`on-fail`).
enum class OnFail : std::uint8_t { restart, ignore, block, stop, demote, standby, fence, restart_container };

/// The maximum number of instances of a unique clone or a bundle. It overrides clone-max and replicas.
constexpr std::uint32_t max_instances = 1'000;

/// The timeout of an operation for which none is configured.
constexpr std::chrono::seconds default_timeout{20};

/// An `op` element of a resource or its template, with op_defaults applied. Disabled operations are included.
struct Operation {
  std::string_view id, name;
  AgentTask task = AgentTask::other;
  Milliseconds interval{0};
  Milliseconds timeout = default_timeout;
  Milliseconds start_delay{0};
  std::optional<WallTime> interval_origin{};
  std::optional<Role> role{};        ///< The configured role in which a recurring operation runs.
  OnFail on_fail = OnFail::restart;  ///< The result of effective_on_fail().
  bool enabled = true;
  bool blocks = false;  ///< on-fail=block is configured explicitly, so failures do not expire.
  pugi::xml_node element{};
};

// ---- operation history

/// One history entry (`lrm_rsc_op`). The entries of a record are sorted by call ID.
struct HistoryEntry : op_history::ParsedEntry {
  AgentTask task = AgentTask::other;
  bool expired = false;  ///< The entry is a failure that is older than failure-timeout, and needs no recovery.
};

/// The history of one instance on one node (`lrm_resource`), and the state that results from it.
struct ResourceHistory {
  ResourceIndex resource;
  NodeIndex node;
  /// The instance that the history belongs to. For an anonymous clone, this is set only where an instance is active.
  /// Otherwise the history applies to all instances.
  std::optional<InstanceIndex> instance{};
  std::string_view name;  ///< The ID of the `lrm_resource` element.
  Range<EntryIndex> entries{};
  /// The current role. `unknown` requires a probe: there is no result yet, or it has expired or was cancelled.
  Role role = Role::unknown;
  /// The operation that has no result yet. `role` is the higher of the roles before and after it, except that a pending
  /// start does not make the role active. See may_run().
  AgentTask pending = AgentTask::none;
  /// The failure that is neither resolved nor expired, and the response to it. If there are several, this is the one
  /// with the most severe response. A failure with on-fail=ignore is recorded too.
  std::optional<EntryIndex> failure{};
  OnFail response = OnFail::ignore;
  /// Set by failures with on-fail=stop, fence and standby. They apply until cleanup, even if the resource recovers.
  bool keep_stopped = false, fence = false, standby = false;
  std::optional<EntryIndex>
      migrate_to{};  ///< The last migrate_to from this node, unless the resource started here later.
  std::optional<NodeIndex> lost_source{};  ///< The source of a migration to this node that was fenced during it.
  bool banned_here = false;                ///< A hard error (such as "not installed") or a failed stop bans this node.
  bool banned_everywhere = false;          ///< A fatal error ("not configured") bans all nodes.
  bool banned_by_probe = false;            ///< The last fatal error was the result of a probe.
  bool is_unconfirmed = false;  ///< Only a failed probe or stop, or `lost_source`, suggests that it is active here.
  bool agent_changed = false;   ///< The history is of another class, provider or type than the configured one.
  /// A demote has failed and no stop has succeeded since. It is recovered like an unpromoted instance, by a stop.
  bool demote_failed = false;
  /// A probe or a stop has failed, and no operation has shown the role since. That outlasts the expiry of a stop.
  bool role_in_doubt = false;
  std::optional<WallTime> next_expiry{};  ///< When failure-timeout next ends for one of the failed entries.
  WallTime locked_at{};  ///< The time of the shutdown lock, or 0. Instance::lock says whether it still applies.

  /// Returns whether a failure needs recovery. Failures with on-fail=ignore do not.
  [[nodiscard]] bool failed() const { return failure.has_value() && response != OnFail::ignore; }
  /// Returns whether the instance counts against promoted-max and promoted-node-max.
  [[nodiscard]] bool may_be_promoted() const { return role == Role::promoted || (demote_failed && is_active(role)); }
};

/// The fail count of one operation on one node, read from the node's transient attributes.
struct FailCount {
  ResourceIndex resource;
  std::optional<std::uint32_t> number{};  ///< The instance number in a unique clone or bundle. Otherwise empty.
  NodeIndex node;
  std::string_view attribute;  ///< The attribute name, such as `fail-count-A#monitor_10000`.
  std::string_view operation;  ///< The action name. It is empty in the legacy form, `fail-count-A`.
  Milliseconds interval{0};
  Score count{};
  WallTime last{};       ///< The value of `last-failure`, or 0 if it is absent.
  bool expired = false;  ///< failure-timeout has passed, so the count is ignored and is due to be cleared.
};

// ---- constraints

/// A colocation of a dependent resource (`dependent`, `rsc`) with a primary resource (`primary`, `with-rsc`).
/// A negative score keeps them apart. Resource sets are expanded into such pairs.
struct Colocation {
  std::string_view id;  ///< Empty for the implicit colocation of a resource with its `container`.
  ResourceIndex dependent, primary;
  /// `promoted`, `unpromoted`, or `started` for any role.
  Role dependent_role = Role::started, primary_role = Role::started;
  Score score{};
  std::string_view node_attribute;  ///< Nodes with the same value count as one location. Empty compares node names.
  bool influence = true;            ///< The dependent's preferences count even while the primary is active.
};

/// The `resource-discovery` setting of a location constraint.
enum class Discovery : std::uint8_t { always, never, exclusive };

struct NodeScore {
  NodeIndex node;
  Score score;
};

/// A location constraint for one resource. Sets, patterns, tags and templates are expanded, and rules are evaluated.
struct Location {
  std::string_view id;
  ResourceIndex resource;
  Role role = Role::started;  ///< `promoted` affects only promotion, `stopped` nothing, others all instances.
  Discovery discovery = Discovery::always;
  std::vector<NodeScore> scores;  ///< By node. In an opt-in cluster, even a score of 0 enables the node.
};

/// The `kind` of an order constraint.
enum class OrderKind : std::uint8_t { mandatory, optional, serialize };

/// One resource set of an order constraint.
struct OrderSet {
  std::vector<ResourceIndex> members;
  AgentTask task = AgentTask::start;  ///< start, stop, promote or demote.
  bool sequential = true;             ///< Each member is ordered after the previous one.
  bool require_all = true;            ///< If false, the next set needs only one active member.
};

/// An order constraint, in which each set precedes the next. The attributes `first` and `then` become two sets.
struct Order {
  std::string_view id;
  OrderKind kind = OrderKind::mandatory;
  bool symmetrical = true;
  std::vector<OrderSet> sets;
};

/// The state of a ticket. A ticket that the status section does not list is not granted.
struct Ticket {
  std::string_view id;
  bool granted = false, standby = false;
  std::vector<Attribute> attributes;
};

/// The `loss-policy` of a ticket constraint.
enum class LossPolicy : std::uint8_t { stop, demote, fence, freeze };

/// A ticket constraint (`rsc_ticket`) for one resource.
struct TicketConstraint {
  std::string_view id;
  std::uint32_t ticket = 0;  ///< An index into ClusterState::tickets.
  ResourceIndex resource;
  Role role = Role::started;  ///< `promoted`, or `started` for any role.
  LossPolicy loss = LossPolicy::stop;
  bool has_loss_policy = false;  ///< loss-policy is configured explicitly.
};

// ---- the cluster state

/// The complete cluster state. Constraints are sorted by ID.
///
/// String views point into `strings` and into the CIB document. The document must outlive the tables and must not
/// change.
struct ClusterState {
  WallTime now{};
  std::chrono::seconds utc_offset{};
  bool quorum = false;      ///< `have-quorum`.
  bool had_quorum = false;  ///< `no-quorum-panic`: this partition has had quorum before.
  bool can_fence = false;   ///< Fencing is enabled, and a fence device or a watchdog is configured.
  ClusterOptions options;

  Table<NodeIndex, Node> nodes;
  Table<ResourceIndex, Resource> resources;
  Table<InstanceIndex, Instance> instances;
  Table<OperationIndex, Operation> operations;
  Table<HistoryIndex, ResourceHistory> histories;
  Table<EntryIndex, HistoryEntry> entries;
  std::vector<FailCount> fail_counts;  ///< Sorted by resource, then by node.

  Table<ColocationIndex, Colocation> colocations;
  Table<LocationIndex, Location> locations;
  std::vector<Order> orders;
  std::vector<Ticket> tickets;
  Table<TicketConstraintIndex, TicketConstraint> ticket_constraints;

  /// The next time at which a date rule or a timeout can change the plan without any change to the CIB.
  std::optional<WallTime> changes_at{};
  Notes notes;                      ///< Warnings about invalid values that were ignored.
  std::deque<std::string> strings;  ///< Storage for generated strings, such as `A:0`.
  pugi::xml_node configuration{};
};

/// Parses the CIB. This never fails: an invalid value is ignored and reported in `ClusterState::notes`.
/// `utc_offset` is the offset of local time from UTC. Date rules are evaluated in local time.
[[nodiscard]] ClusterState read_cluster_state(const cib::Document& document, WallTime now,
                                              std::chrono::seconds utc_offset = {});

/// Parses one `lrm_rsc_op` element. `expired` is not set, because that depends on the resource and its fail counts.
[[nodiscard]] HistoryEntry read_history_entry(const pugi::xml_node& element);

// ---- queries

/// Returns the outermost group, clone or bundle that contains the resource, or the resource itself.
[[nodiscard]] ResourceIndex top_of(const ClusterState& cluster, ResourceIndex resource);
/// Returns the clone or bundle that is or contains the resource.
[[nodiscard]] std::optional<ResourceIndex> enclosing_clone(const ClusterState& cluster, ResourceIndex resource);
/// Returns the primitives in the resource in configuration order, including the implicit ones of a bundle.
[[nodiscard]] std::vector<ResourceIndex> primitives_of(const ClusterState& cluster, ResourceIndex resource);
/// Returns the history of the instance on the node, or null if there is none.
/// The instances of an anonymous clone share one history per node.
[[nodiscard]] const ResourceHistory* history_at(const ClusterState& cluster, InstanceIndex instance, NodeIndex node);
/// Returns false if the resource is unmanaged or in maintenance mode, or is active on a node in maintenance mode.
[[nodiscard]] bool is_managed(const ClusterState& cluster, InstanceIndex instance);
[[nodiscard]] std::optional<NodeIndex> find_node(const ClusterState& cluster,
                                                 std::string_view name);  ///< Ignores case.
[[nodiscard]] std::optional<ResourceIndex> find_resource(const ClusterState& cluster, std::string_view id);

/// Returns the instance attributes of an instance on a node, sorted by name, with rules evaluated for that node.
/// They are passed to the agent and hashed for the digest. Those of a bundle part are generated from the bundle.
[[nodiscard]] std::vector<Attribute> parameters(const ClusterState& cluster, InstanceIndex instance, NodeIndex node);
/// Returns the instance attributes for one operation. The operation's own attributes take precedence.
[[nodiscard]] std::vector<Attribute> parameters(const ClusterState& cluster, InstanceIndex instance, NodeIndex node,
                                                OperationIndex operation);
/// Returns the settings of an operation that the resource does not configure, with op_defaults applied.
[[nodiscard]] Operation default_operation(const ClusterState& cluster, ResourceIndex resource, std::string_view name);
/// Returns the XML attributes of an operation, its meta attributes and the op_defaults that apply, in that precedence.
[[nodiscard]] std::vector<Attribute> operation_settings(const ClusterState& cluster, const Resource& resource,
                                                        const Operation& op);
/// Returns the meta attributes of a resource, sorted by name. Those of its template, its parents and rsc_defaults are
/// included.
[[nodiscard]] std::vector<Attribute> meta_attributes(const ClusterState& cluster, ResourceIndex resource);

}  // namespace relevo::scheduler
