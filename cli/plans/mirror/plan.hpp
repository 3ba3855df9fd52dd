// Derives the orders that create, complete or repair a mirror from what the nodes have stored.
//
// One write decides which copy of the data is current: the commit, which marks the record of the source node as in use.
//
// - Before it, the directory is current and unchanged. Each run starts again with new metadata and a new copy.
// - After it, the mirror is current. No run copies, formats or reverts. It only completes the remaining steps.
//
// A plan therefore needs no memory of an earlier run. docs/internals/mirrors.md gives the reasons.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "cli/plans/mirror/protocol.hpp"
#include "resmgr/takeover/mirrors.hpp"

namespace relevo::cli::mirror {

/// One order for one node.
struct Task {
  std::string node;
  Order order;
};

/// What a command must do. The tasks run in order, and the first failure ends them.
struct Plan {
  std::vector<Task> tasks{};
  /// The tasks that make the directory usable again. If the first one fails, the commit may have happened.
  /// There are none if the commit has happened before.
  std::vector<Task> revert{};
  std::vector<UserMessage> description{};
  UserMessage hazard{};  ///< what the user must confirm; empty if the plan destroys nothing
};

/// What the user has asked for, and what the configuration says.
struct Intent {
  Order order;  ///< the survey, which has the name, the device, the directory and the units
  std::string service{};
  std::string local_node{};
  std::string source{};  ///< the node on which an unfinished conversion has begun, or empty
  Settings fresh{};      ///< has a random ID and a random secret
};

/// Returns the plan for a service that has no mirror in the configuration.
Result<Plan> plan_conversion(const Intent& intent, const Surveys& nodes);
/// Returns the plan that gives up an unfinished conversion.
Result<Plan> plan_abandonment(const Intent& intent, const Surveys& nodes);
/// Returns the plan for a service that has a mirror. It has no tasks if both disks work.
Result<Plan> plan_replacement(const Intent& intent, const Surveys& nodes, const takeover::Mirror& mirror);
/// Returns the plan that makes the copy on `kept` the current one. `nodes` lacks a node that is offline.
Result<Plan> plan_recovery(const Intent& intent, const Surveys& nodes, const takeover::Mirror& mirror,
                           const std::string& kept);

/// Returns a size for people, such as `38 MiB`.
[[nodiscard]] std::string size_text(std::uint64_t bytes);

}  // namespace relevo::cli::mirror
