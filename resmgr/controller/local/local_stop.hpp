// Executes the plan with which this node stops its resources without a DC. local_plan.hpp makes that plan.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/transition/engine.hpp"

namespace relevo::controller {

/// A transition that runs on the local executor only, so it needs neither quorum nor the membership daemon.
class LocalStop {
 public:
  /// Starts the plan and discards any earlier one.
  ///
  /// `address_deadline` is the deadline for removing the virtual IPs, because another node is about to start them.
  /// At that time their stops run regardless of the ordering, and take_addresses_due() returns true.
  void begin(scheduler::Plan plan, std::optional<Instant> address_deadline);
  /// Returns the operations to execute now.
  [[nodiscard]] std::vector<Execute> next(Instant now);
  /// Returns true once after `address_deadline` has passed. The daemon must then remove the addresses itself.
  [[nodiscard]] bool take_addresses_due() { return std::exchange(addresses_due_, false); }
  /// Processes a result from the local executor.
  void on_result(const executor::OperationResult& result);
  /// Returns whether no action is running or can be started: the plan is complete, or a failure blocks it.
  [[nodiscard]] bool is_finished() const { return engine_.state() != transition::State::running; }
  [[nodiscard]] std::optional<Instant> next_deadline() const { return address_deadline_; }

 private:
  transition::Engine engine_;
  std::string node_;
  std::optional<Instant> address_deadline_;
  bool addresses_due_ = false;
};

}  // namespace relevo::controller
