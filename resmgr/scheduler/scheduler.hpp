// The one entry of the scheduler: a cluster's document and the time in, a plan out. It asks nothing else and keeps
// nothing.
#pragma once

#include <chrono>
#include <set>
#include <string>

#include "common/base/result.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::cib {
class Document;
}

namespace relevo::scheduler {

struct ClusterState;

struct PlanOptions {
  /// Lost nodes that were not fenced and whose guard time still runs: what may be active there is planned elsewhere,
  /// but not runnable yet.
  std::set<std::string> guarded_nodes;
  /// The document was saved with its private parameters masked: a change among those alone is not seen as one.
  bool is_saved = false;
  /// How far local time, in which rules have their hours, is ahead of UTC.
  std::chrono::seconds utc_offset{};
  /// Cancels the monitors of the promoted role before every demote. Pacemaker omits the cancel action if the instance
  /// is stopped or promoted again afterwards, so `crm_simulate` turns this off to print the graph that Pacemaker prints.
  bool cancel_before_every_demote = true;
};

/// What shall be done now. Errors: invalid (a document that says nothing about nodes or resources in a readable way).
[[nodiscard]] Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options = {});
/// The same for a caller that already has the ClusterState.
[[nodiscard]] Plan plan(const ClusterState& facts, const PlanOptions& options = {});

}  // namespace relevo::scheduler
