// Logs the changes in the results of health checks, and keeps the answers that must outlast the expiry of a failure.
// resmgr/check_results makes the decisions.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>

#include "common/io/loop.hpp"
#include "resmgr/check_results/changes.hpp"
#include "resmgr/controller/controller.hpp"

namespace relevo::resmgr {

/// Reads the results shortly after the CIB has changed. It has no timer while the CIB stays the same.
class CheckLogger {
 public:
  CheckLogger(io::Loop& loop, const controller::Controller& controller, std::function<void(controller::Input)> on_input)
      : loop_(loop), controller_(controller), on_input_(std::move(on_input)), timer_(loop) {}

  /// Notices a change of the CIB. Call it after every step of the controller.
  void observe();

 private:
  void log_changes();

  io::Loop& loop_;
  const controller::Controller& controller_;
  std::function<void(controller::Input)> on_input_;
  io::Timer timer_;
  std::uint64_t last_request_ = 0;
  bool is_scheduled_ = false;
  cib::Version version_{};  ///< of the CIB that was last read
  check_results::ChangeReporter reporter_;
};

}  // namespace relevo::resmgr
