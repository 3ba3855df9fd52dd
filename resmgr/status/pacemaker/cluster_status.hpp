// The status model: the displayed state of nodes, resources and operations, derived from the scheduler's ClusterState.
// Every status output is rendered from it. ClusterView adds what only the daemons and the rest of the CIB know.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::status {

/// A cluster, remote, guest or bundle node. The flags have the meanings of those in scheduler::Node.
struct NodeLine {
  std::string name, id;
  scheduler::NodeKind kind = scheduler::NodeKind::cluster;
  std::string container;  ///< The virtual machine or container of a guest or bundle node.
  std::string host;       ///< The node on which the connection to a guest or bundle node is active.
  std::string health;     ///< `RED` or `YELLOW`. Empty for a healthy node, or if node-health-strategy is `none`.
  scheduler::FenceCause fence_cause = scheduler::FenceCause::none;
  bool online = false, standby = false, maintenance = false, pending = false, unclean = false, shutdown = false;
  bool standby_by_failure = false, seen = false, is_dc = false;
  /// Resources may be running on the node outside the cluster's control. See pacemaker::is_unclean().
  bool may_run_resources = false;
  bool expected_up = false;  ///< The status section expects the node to be a member. Set by read_full_status().
  std::size_t resources_running = 0;
  /// The node attributes, sorted by name. Built-in attributes, fail counts and failure times are omitted.
  std::vector<std::pair<std::string, std::string>> attributes;
  /// The value that each ping resource on this node sets if all its hosts answer, by attribute name.
  /// Set by read_full_status().
  std::map<std::string, std::int64_t> expected_ping_scores;
  std::string feature_set;  ///< Empty unless the node is an online cluster node.
};

/// What primitives, groups, clones and bundles have in common.
struct ResourceCommon {
  std::string id, description;
  std::vector<std::size_t> inside;  ///< Indexes into ClusterStatus::collections, with the outermost first.
  std::size_t position = 0;         ///< The place in the display order of all resources and collections.
  std::optional<scheduler::Role> target_role;
  /// The target-role as it is spelled in the CIB, even if it is invalid. Set by read_full_status().
  std::string configured_target_role;
  bool managed = true, maintenance = false, disabled = false;
};

/// A node on which an anonymous clone has no active instance.
struct InactiveNode {
  std::string name;
  std::string problem;  ///< Why the agent cannot run there, such as `not installed`. Usually empty.
};

/// A group, clone or bundle. Each instance of a cloned group is a separate collection, with an ID such as `g:0`.
struct CollectionLine : ResourceCommon {
  std::string kind;         ///< `group`, `clone` or `bundle`.
  std::size_t members = 0;  ///< The number of members of a group, or clone-max, or the number of replicas.
  bool unique = false, promotable = false;
  std::string cloned_id;                     ///< Clones only: the ID of the primitive or group.
  std::vector<InactiveNode> inactive_nodes;  ///< Anonymous clones only.
  std::string container_type, image;         ///< Bundles only. The type is `docker` or `podman`, for example.
  bool has_container = false;                ///< Bundles only. A bundle without a container element is invalid.
  std::size_t inactive_members = 0;          ///< Groups only.
  bool is_hidden = false;                    ///< A filter has removed all members.
  bool lists_parts = false;                  ///< Bundles only. A filter has selected single parts of the replicas.
};

/// One instance of a primitive. The instances of an anonymous clone share one ID.
struct ResourceLine : ResourceCommon {
  std::string agent;               ///< For example `ocf:heartbeat:IPaddr2`.
  std::string role;                ///< `Started`, `Stopped`, `Promoted` or `Unpromoted`.
  std::vector<std::string> nodes;  ///< The nodes on which it is active. More than one is a fault.
  std::string pending;             ///< The pending operation that changes the role, such as `Starting`.
  std::string problem;             ///< Why a stopped resource cannot run, such as `not installed`.
  std::string locked_to;           ///< The node to which a shutdown lock ties it.
  std::uint32_t number = 0;        ///< The instance or replica number.
  scheduler::BundlePart part = scheduler::BundlePart::none;
  bool blocked = false, failed = false, failure_ignored = false, orphaned = false;
  bool monitor_pending = false;  ///< The pending operation is a monitor.
  bool unclean = false;          ///< It is active on a node that is offline and unclean.

  /// Returns the pending operation if that changes the role, and otherwise the role.
  [[nodiscard]] const std::string& role_or_pending() const { return pending.empty() ? role : pending; }
};

/// A fail count of a resource on a node.
struct FailLine {
  std::string node, resource, fail_count;
  std::string threshold;          ///< migration-threshold.
  std::int64_t last_failure = 0;  ///< Unix seconds, or 0 if the time is unknown.
  bool orphan = false;
};

/// A failed operation, as listed under "Failed Resource Actions".
struct FailedAction {
  std::string resource, node, task;
  std::int64_t interval_ms = 0, at = 0, exec_ms = 0, queue_ms = 0;
  int rc = 0, status = 0, call = 0;
  std::string exit_reason;
};

/// One entry of the operation history.
struct OperationLine {
  std::string task;  ///< A monitor without an interval is called `probe`.
  std::int64_t call = 0, interval_ms = 0, at = 0, exec_ms = 0, queue_ms = 0;
  int rc = 0, expected_rc = 0, status = 0;
};

/// The operation history of a resource on a node.
struct HistoryLine {
  std::string node, resource;
  std::string fail_count;             ///< Empty if the resource has not failed on the node.
  std::string threshold = "1000000";  ///< migration-threshold.
  std::int64_t last_failure = 0;      ///< Unix seconds, or 0 if the time is unknown.
  bool orphan = false;
  std::vector<OperationLine> operations;  ///< Sorted by call ID.
};

/// A probe that returned "not installed" or "invalid parameter" for a resource that should run but runs nowhere.
/// Such a probe is not a failed action, so its reason is the only hint at the cause.
struct RefusedProbe {
  std::string resource, node, reason;
};

/// The displayed state of the cluster. It owns its strings, so it can outlive the CIB.
struct ClusterStatus {
  std::vector<NodeLine> nodes;              ///< Sorted by name.
  std::vector<NodeLine> hidden_nodes;       ///< The nodes that a filter has removed from `nodes`.
  std::vector<CollectionLine> collections;  ///< In configuration order, with each parent before its children.
  std::vector<ResourceLine> resources;      ///< In configuration order. Inactive orphans are omitted.
  /// The numbers of configured, disabled and blocked instances. Orphans are not counted.
  std::size_t instances = 0, disabled = 0, blocked = 0;
  std::vector<FailLine> fail_counts;            ///< The non-zero total of each resource, sorted by node.
  std::vector<FailLine> operation_fail_counts;  ///< One for each `fail-count-*` attribute, sorted by node.

  // Only read_full_status() sets the following members.
  std::vector<HistoryLine> history;  ///< In the order of the status section.
  std::vector<FailedAction> failed;  ///< In the order of the status section.
  std::vector<RefusedProbe> refused_probes;

  /// Returns the node with this name, even if it is hidden. Returns null if there is none.
  [[nodiscard]] const NodeLine* node_named(std::string_view name) const;
  /// Returns the number of configured nodes, including hidden ones.
  [[nodiscard]] std::size_t node_count() const { return nodes.size() + hidden_nodes.size(); }
  /// Returns the instances that are active on a node, in the order of its operation history.
  [[nodiscard]] std::vector<const ResourceLine*> resources_on(const std::string& node) const;
};

/// Returns the nodes, resources and fail counts. It omits the parts that are slow to read in a large cluster and that
/// crm_simulate does not print.
[[nodiscard]] ClusterStatus read_basic_status(const scheduler::ClusterState& cluster);
/// Returns the complete status. `cluster` must have been read from `document`.
[[nodiscard]] ClusterStatus read_full_status(const scheduler::ClusterState& cluster, const cib::Document& document);
/// Returns a status that has only this resource and its members.
[[nodiscard]] ClusterStatus read_resource_status(const scheduler::ClusterState& cluster,
                                                 scheduler::ResourceIndex resource);

/// A primitive instance, or a collection with its members. Exactly one of the two pointers is set.
struct ResourceTree {
  const ResourceLine* instance = nullptr;
  const CollectionLine* collection = nullptr;
  std::vector<ResourceTree> members;

  /// Returns whether the tree contains a primitive instance.
  [[nodiscard]] bool has_instance() const;
  /// Returns whether the tree contains an active primitive instance.
  [[nodiscard]] bool is_active() const;
  /// Returns whether all primitive instances of the tree are active.
  [[nodiscard]] bool is_fully_active() const;
};

/// Returns one tree for each top-level resource. The trees point into `status`, which must not change during their use.
[[nodiscard]] std::vector<ResourceTree> resource_trees(const ClusterStatus& status);

/// The primitive instances of one bundle replica. A part that the bundle does not have is null.
struct Replica {
  std::uint32_t number = 0;
  const ResourceLine *address = nullptr, *content = nullptr, *container = nullptr, *connection = nullptr;
};

/// Returns the replicas of a bundle, sorted by number.
[[nodiscard]] std::vector<Replica> replicas_of(const ResourceTree& bundle);

/// Selects the program whose output is reproduced, where crm_mon and crm_simulate differ. pcs uses `crm_mon`.
enum class OutputFormat : std::uint8_t { crm_mon, crm_simulate };

/// Formats Unix seconds as a date. The caller supplies it, because this module cannot read the local time zone.
using DateFormatter = std::string (*)(std::int64_t seconds);

}  // namespace relevo::status
