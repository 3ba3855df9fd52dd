// Implements the meta attribute `relevo-drain`, which gives load balancers time to notice a stop or a demotion.
// docs/internals/metrics.md explains why it delays no stop that safety depends on.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/controller/node/local_health.hpp"

namespace relevo::controller {

/// Withholds planned stops and demotions from the executor for their drain time.
///
/// The operations are already recorded as pending. To the rest of the cluster, a drain looks like a slow agent.
class DrainDelay {
 public:
  /// Removes the commands that must wait from the output, and adds those that are due. Call it after the last change
  /// of the commands in a step. `must_hurry` ends all drains.
  void apply(bool must_hurry, const LocalHealth& health, const NodeView& node, Turn& turn);
  /// Returns when apply() must be called again.
  [[nodiscard]] std::optional<Instant> next_deadline() const;

 private:
  struct Drain {
    Instant ends;
    std::vector<ExecutorCommand> commands;  ///< the stop or demotion, and later commands for the same instance
  };
  /// The inputs whose change requires an immediate search for faults.
  struct Situation {
    std::string tickets;
    std::uint64_t epoch = 0;
    std::size_t members = 0;
    bool operator==(const Situation&) const = default;
  };
  /// Returns whether the configuration mentions the meta attribute. A cluster without it does no further work here.
  bool is_configured(const cib::Document& cib);
  /// Moves the commands of the drains that end by `time` to the front of the output.
  void release(Instant time, Turn& turn);

  std::map<std::string, Drain> drains_;  ///< by instance
  Situation checked_;
  Instant next_check_;
  std::optional<cib::Version> searched_version_;
  bool is_configured_ = false;
};

}  // namespace relevo::controller
