// Plans how this node stops its resources without a DC, and finds the resources that it must leave running.
// The plan is the one that a DC would make for a node that shuts down. local_stop.hpp executes it.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::controller {

/// The information that this node has without the other members.
struct LocalView {
  const cib::Document& cib;
  std::string node;                          ///< this node's name; if empty, it is taken from `actives`
  std::vector<executor::Operation> actives;  ///< LocalHistory::actives()
  WallTime now;
  std::chrono::seconds utc_offset{0};
  bool may_plan = true;          ///< false in safe mode: resources are stopped without the scheduler, in no order
  bool stops_unmanaged = false;  ///< a resource must stop although the configuration makes it unmanaged
};

/// Says which resources are unmanaged or in maintenance mode on this node. A local stop or a shutdown skips them.
struct Management {
  std::map<std::string, bool> configured;  ///< whether each known instance is managed
  bool manages_others = true;
  std::optional<WallTime> changes_at{};  ///< the next time at which a date rule starts or stops applying
  std::set<std::string> blocked{};       ///< the instances that have failed here with on-fail=block

  [[nodiscard]] bool is_managed(const std::string& resource) const {
    const auto found = configured.find(resource);
    return found == configured.end() ? manages_others : found->second;
  }
};

/// Returns whether any setting in the CIB could make a resource unmanaged. This quick test is almost always false, and
/// then saves evaluating the configuration.
[[nodiscard]] bool may_be_unmanaged(const cib::Document& cib);
/// Returns whether any operation could have on-fail=block. This test does not evaluate the configuration either.
[[nodiscard]] bool may_block_on_failure(const cib::Document& cib);
/// Evaluates the configuration.
[[nodiscard]] Management read_management(const LocalView& view);

/// Returns a plan that stops every active resource except those in `unmanaged`.
///
/// The stops have their configured timeouts and parameters. Demotions and notifications precede them, and groups and
/// order constraints are stopped in reverse. A resource gets a stop even if the CIB lacks it or the scheduler fails.
/// If `demote` is false, promoted instances are stopped directly. A retry uses this, because the demotion may be
/// what failed.
[[nodiscard]] scheduler::Plan plan_local_stop(const LocalView& view, const std::set<std::string>& unmanaged,
                                              bool demote);

}  // namespace relevo::controller
