// The entry point of the scheduler. The DC executes the plan that it returns, and the commands show the same plan.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "common/base/result.hpp"
#include "resmgr/model/holds.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::cib {
class Document;
}

namespace relevo::scheduler {

struct ClusterState;

/// The inputs that are not part of the CIB.
struct PlanOptions {
  /// The volatile holds. Any value, even one without entries, also enables the holds that follow from the CIB.
  /// Only a tool that must reproduce Pacemaker's result for a file sets this to `std::nullopt`.
  std::optional<model::Holds> holds = model::Holds{};
  /// Omits the holds that follow from the CIB and end by themselves: the start backoff and pending stops.
  /// A caller sets this to find the state that the cluster reaches in the end.
  bool skip_temporary_holds = false;
  /// The nodes that a simulation has marked as down without clearing their history. That history causes no hold.
  std::set<std::string> simulated_down_nodes{};
  /// The document was saved with its private parameters masked: a change among those alone is not seen as one.
  bool is_saved = false;
  /// How far local time, in which rules have their hours, is ahead of UTC.
  std::chrono::seconds utc_offset{};
  /// Cancels the monitors of the promoted role before every demote. Pacemaker omits the cancel action if the instance
  /// is stopped or promoted again afterwards, so `crm_simulate` turns this off to print the graph that Pacemaker prints.
  bool cancel_before_every_demote = true;
  /// Returns whether `node` should be unfenced before `absent` is fenced, if it runs nothing. The DC sets this only if an
  /// absent node can start, fence the members and run resources without meeting them.
  std::function<bool(const std::string& node, const std::string& absent)> unfences_first{};
  /// Returns whether the members would accept a migrate_from of the resource on the node. Only the DC knows that.
  std::function<bool(const std::string& node, const std::string& resource)> may_complete_migration{};
};

/// Plans one transition. An action that cannot be executed now is included, marked as not runnable, with the reason.
/// The function never returns an error. Invalid values in the CIB are ignored and reported in Plan::warnings.
[[nodiscard]] Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options = {});
/// The same for a caller that has already read `cluster` from `document`.
[[nodiscard]] Plan plan(const cib::Document& document, const ClusterState& cluster, const PlanOptions& options = {});

}  // namespace relevo::scheduler
