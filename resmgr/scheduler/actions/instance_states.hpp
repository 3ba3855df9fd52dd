// Maps instances to their states in Rules::states, and back. Each instance has two consecutive states. The compound
// states follow those of the last instance. No other file depends on this layout.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/scheduler/actions/rules.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// The running state or the promoted state of one instance.
class InstanceState {
 public:
  enum class Kind : std::uint8_t { running, promoted };

  constexpr InstanceState(InstanceIndex instance, Kind kind) : instance_(instance), kind_(kind) {}

  /// Returns the number of states that belong to instances.
  [[nodiscard]] static std::uint32_t count(const ClusterState& cluster) {
    return cluster.instances.next().value * per_instance;
  }
  /// Returns the instance state that has this index, or nothing for a compound state.
  [[nodiscard]] static std::optional<InstanceState> at(const ClusterState& cluster, StateIndex index) {
    if (index.value >= count(cluster)) return std::nullopt;
    return InstanceState(InstanceIndex(index.value / per_instance),
                         index.value % per_instance == 0 ? Kind::running : Kind::promoted);
  }

  /// Returns the index in Rules::states.
  [[nodiscard]] constexpr StateIndex index() const {
    return StateIndex(instance_.value * per_instance + (is_promoted() ? 1U : 0U));
  }
  /// Returns the instance that the state belongs to.
  [[nodiscard]] constexpr InstanceIndex instance() const { return instance_; }
  /// Returns true for the promoted state, and false for the running state.
  [[nodiscard]] constexpr bool is_promoted() const { return kind_ == Kind::promoted; }

 private:
  static constexpr std::uint32_t per_instance = 2;

  InstanceIndex instance_;
  Kind kind_;
};

/// Returns the index of the state "the instance runs".
[[nodiscard]] constexpr StateIndex running_state(InstanceIndex i) {
  return InstanceState(i, InstanceState::Kind::running).index();
}
/// Returns the index of the state "the instance is promoted".
[[nodiscard]] constexpr StateIndex promoted_state(InstanceIndex i) {
  return InstanceState(i, InstanceState::Kind::promoted).index();
}

}  // namespace relevo::scheduler
