// Performs the automatic rollback of `relevo apply`. resmgr/manifest/state/rollback.hpp makes the decisions.
#pragma once

#include <functional>
#include <optional>

#include "common/io/loop.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/manifest/state/rollback.hpp"

namespace relevo::resmgr {

/// Sends its changes to the controller as a local client would. It has no timer unless a rollback is pending.
class RollbackRunner {
 public:
  using OnInput = std::function<void(controller::Input)>;
  /// Receives an output that contains only an event for the log and the history.
  using OnEvent = std::function<void(const controller::Output&)>;

  RollbackRunner(io::Loop& loop, const controller::Controller& controller, OnInput on_input, OnEvent on_event);
  /// Notices a new rollback record, and takes the reply to its own change. Call it with every output.
  void observe(const controller::Output& output);

 private:
  void schedule();
  void evaluate();
  void finish_step(bool succeeded);

  io::Loop& loop_;
  const controller::Controller& controller_;
  OnInput on_input_;
  OnEvent on_event_;
  io::Timer timer_;
  bool is_busy_ = false;  ///< the timer is set, or an evaluation or a change is in progress
  std::optional<manifest::RollbackStep> sent_;
  manifest::ObservedFailures failures_;
  std::uint64_t last_request_ = 0, change_number_ = 0;
};

}  // namespace relevo::resmgr
