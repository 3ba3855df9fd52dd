// The status model together with the cluster properties, constraints, fencing history and warnings.
// crm_mon, pcs status, `relevo mon` and the web UI render it as text, XML or JSON.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/file_sync/reports.hpp"
#include "resmgr/status/pacemaker/cluster_status.hpp"
#include "resmgr/status/pacemaker/status_line.hpp"
#include "resmgr/takeover/mirrors.hpp"

namespace relevo::status {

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

/// Extends the status model with what the scheduler's ClusterState does not provide.
struct ClusterView : ClusterStatus {
  std::string cluster_name, stack = "relevo", dc, dc_version;
  UserMessage quorum_reason;
  bool has_cluster = true;  ///< false for a file: nobody is connected
  bool quorate = false, fencing_enabled = true, has_fence_device = false, maintenance_mode = false;
  bool symmetric = true, stop_all = false;
  std::string no_quorum_policy;
  std::int64_t fencing_timeout_ms = 0, fencing_delay_ms = 0;
  WallTime now;
  std::string last_change, change_user, change_client, change_origin;
  std::string cib_schema, cib_feature_set;               ///< validate-with and crm_feature_set
  std::map<std::string, std::vector<std::string>> tags;  ///< the IDs of the members of each tag
  std::vector<resmgr::Fence> fences;  ///< the newest first
  std::vector<cib::NodeWatchdog> watchdogs;
  std::vector<BanLine> bans;
  std::vector<TicketLine> tickets;
  std::vector<std::string> moved;     ///< resources with a cli-prefer or cli-ban constraint in force
  std::vector<UserMessage> warnings;  ///< what cannot be shown or is not supported
  std::vector<UserMessage> safety_warnings;  ///< from explain::safety_warnings(); build() leaves it empty
  /// The paths of the data that does not move, by service. They are notes, and never count as warnings.
  std::map<std::string, std::vector<std::string>> local_data;
  /// What the comparison of the nodes has found. These never count as warnings either.
  std::vector<UserMessage> comparison_notes;
  std::map<std::string, std::vector<file_sync::NodeRevision>> file_revisions;  ///< by service
  std::vector<takeover::Mirror> mirrors;
};

/// Reads a CIB. `snapshot` adds who leads and whether the partition is quorate; for a file it may be empty.
Result<ClusterView> build(const cib::Document& document, const resmgr::Snapshot& snapshot, LocalTime now);

/// Says on standard error that a resource manager is in safe mode. Call it before build(), which runs the scheduler's
/// code and may crash on the same configuration.
void announce_safe_mode(const cib::Document& document);

/// `Sat Nov 21 11:48:16 2026`, local time.
[[nodiscard]] std::string date_text(std::int64_t seconds);

}  // namespace relevo::status
