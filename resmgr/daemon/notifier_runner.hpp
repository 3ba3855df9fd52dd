// Runs the notifier for the built-in alerts. Each alert has its own process, so a receiver that hangs delays neither
// this daemon nor another alert. resmgr/notifier decides what is sent.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "common/io/child.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/daemon/alert_runner.hpp"

namespace relevo::resmgr {

/// On the DC, runs the notifier after events and when it has asked for it. On another node, runs it only to save a new
/// state. It has no timer, because the controller takes a step every second.
class NotifierRunner {
 public:
  NotifierRunner(io::Loop& loop, io::Root root, const controller::Controller& controller, AlertRunner& alerts);

  /// Call it with every output of the controller.
  void observe(const controller::Output& output);

 private:
  struct Job {
    Instant due{};
    bool is_configured = true;  ///< false: one more run removes the state
    bool is_running = false;
    std::unique_ptr<io::Child> child;
    std::string state;  ///< this node's copy when the last run began
    int failed_runs = 0;
  };

  void set_alerts(const std::map<std::string, std::string>& programs);
  void run_within(Duration delay);
  void poll();
  void start(const std::string& alert, Job& job);
  void on_end(const std::string& alert, const io::ChildResult& result);

  io::Loop& loop_;
  io::Root root_;
  const controller::Controller& controller_;
  AlertRunner& alerts_;
  std::map<std::string, Job> jobs_;  ///< by alert ID
  Instant next_poll_{};
  std::optional<cib::Version> version_;
  std::uint64_t change_number_ = 0;
  bool was_dc_ = false, was_idle_ = false;
};

}  // namespace relevo::resmgr
