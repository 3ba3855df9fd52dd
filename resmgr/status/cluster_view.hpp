// What a person is shown of the cluster, as one value: made from the CIB, rendered as text, XML or JSON.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/status/pacemaker/status_line.hpp"

namespace relevo::status {

struct NodeLine {
  std::string name, id;
  bool online = false, standby = false, maintenance = false, pending = false, unclean = false, shutdown = false;
  bool is_dc = false, expected_up = false;
  std::size_t resources_running = 0;
  std::vector<std::pair<std::string, std::string>> attributes;
};

/// A group, clone or bundle.
struct CollectionLine {
  std::string kind, id;  ///< kind: group, clone, bundle
  std::string target_role;
  std::size_t members = 0;
  bool managed = true, disabled = false, unique = false, promotable = false, failed = false;
};

/// A primitive, or one instance of it.
struct ResourceLine {
  std::string id, agent;  ///< agent: `ocf:heartbeat:IPaddr2`
  std::string role;       ///< Started, Stopped, Promoted, Unpromoted
  std::vector<std::size_t> inside;  ///< places in ClusterView::collections, the outermost first
  std::string target_role;
  std::vector<std::string> nodes;  ///< where it is active; more than one is a fault
  std::string pending;             ///< what is under way, e.g. `Starting`
  bool disabled = false, managed = true, maintenance = false, blocked = false, failed = false, orphaned = false;
};

/// What crm_mon prints of one resource that stands in no other.
struct ResourceText {
  StatusLines lines;         ///< with what does not run
  StatusLines active_lines;  ///< without it; empty when nothing of it runs
};

/// A resource's failure record on a node (crm_mon -f).
struct FailLine {
  std::string node, resource, fail_count, last_failure;
  std::string threshold;
};

/// A failed operation (crm_mon, "Failed Resource Actions").
struct FailedAction {
  std::string resource, node, task;
  std::int64_t interval_ms = 0, at = 0, exec_ms = 0, queue_ms = 0;
  int rc = 0, status = 0, call = 0;
  std::string exit_reason;
};

/// An operation as a node remembers it.
struct OperationLine {
  std::string task;  ///< `probe` for a monitor without an interval
  std::int64_t call = 0, interval_ms = 0, at = 0, exec_ms = 0, queue_ms = 0;
  int rc = 0;
};

/// What a resource did on a node (crm_mon -o).
struct HistoryLine {
  std::string node, resource, fail_count, last_failure;  ///< the last two: only after failures
  int threshold = 1000000;
  bool orphan = false;
  std::vector<OperationLine> operations;  ///< in the order of their calls
};

/// A constraint that keeps a resource from a node.
struct BanLine {
  std::string id, resource, node;
  int weight = 0;
  bool promoted_only = false;
};

struct TicketLine {
  std::string id, last_granted;  ///< the latter as a date; empty = never
  bool granted = false, standby = false;
};

struct ClusterView {
  std::string cluster_name, stack = "relevo", dc, dc_version;
  UserMessage quorum_reason;
  bool has_cluster = true;  ///< false for a file: nobody is connected
  bool quorate = false, fencing_enabled = true, has_fence_device = false, maintenance_mode = false;
  bool symmetric = true, stop_all = false;
  std::string no_quorum_policy;
  std::int64_t fencing_timeout_ms = 0, fencing_delay_ms = 0;
  WallTime now;
  std::string last_change, change_user, change_client, change_origin;
  std::vector<NodeLine> nodes;          ///< sorted by name
  StatusLines node_texts;               ///< the same for people, as crm_mon lists them
  std::vector<CollectionLine> collections;    ///< in the order of the CIB, outer before inner
  std::vector<ResourceLine> resources;        ///< in the order of the CIB
  std::vector<ResourceText> resource_texts;   ///< the same for people
  std::vector<FailLine> fail_counts;
  std::vector<FailedAction> failed;
  std::vector<resmgr::Fence> fences;  ///< the newest first
  std::vector<HistoryLine> history;
  std::vector<BanLine> bans;
  std::vector<TicketLine> tickets;
  std::vector<std::string> moved;     ///< resources with a cli-prefer or cli-ban constraint in force
  std::vector<UserMessage> warnings;  ///< what cannot be shown or is not supported
  std::vector<UserMessage> safety_warnings;  ///< from explain::safety_warnings(); build() leaves it empty
  std::size_t instances = 0, disabled = 0, blocked = 0;
};

/// Reads a CIB. `snapshot` adds who leads and whether the partition is quorate; for a file it may be empty.
Result<ClusterView> build(const cib::Document& document, const resmgr::Snapshot& snapshot, LocalTime now);

/// Says on standard error that a resource manager is in safe mode. Call it before build(), which runs the scheduler's
/// code and may crash on the same configuration.
void announce_safe_mode(const cib::Document& document);

/// `Sat Nov 21 11:48:16 2026`, local time.
[[nodiscard]] std::string date_text(std::int64_t seconds);

}  // namespace relevo::status
