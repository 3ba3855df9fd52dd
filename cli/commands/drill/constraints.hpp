// Builds and finds the temporary location constraints of a drill. They also mark a drill as being in progress.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/cib/apply.hpp"

namespace relevo::cli::drill {

/// A ban that outlives its drill can keep a resource stopped, so the lifetime is short and the drill renews it.
inline constexpr std::chrono::seconds constraint_lifetime{30};

/// A score for one node.
struct NodeScore {
  std::string node, score;
  std::vector<std::string>
      if_defined{};  ///< if not empty, the score applies only while the node has one of these attributes
};
using NodeScores = std::vector<NodeScore>;

/// The constraints of one drill.
struct DrillConstraints {
  std::string resource;
  std::string drill_id;
  bool is_promotion = false;  ///< the scores apply to the promoted role

  /// Returns the operations that replace the constraints. They also remove the expired constraints of other drills.
  [[nodiscard]] std::vector<cib::Operation> replace(const cib::Document& document, const NodeScores& scores,
                                                    WallTime now) const;
  /// Returns whether the constraints exist and have not expired.
  [[nodiscard]] bool are_in_force(const cib::Document& document, WallTime now) const;
};

/// Returns the resource of a drill that is in progress, or an empty string.
[[nodiscard]] std::string resource_in_drill(const cib::Document& document, WallTime now);

}  // namespace relevo::cli::drill
