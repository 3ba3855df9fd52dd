// Connects executor::ServiceWatch to /proc, to pidfds, and to the records that outlast a restart of the daemon.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/io/alarm.hpp"
#include "common/io/loop.hpp"
#include "resmgr/daemon/process_exits.hpp"
#include "resmgr/executor/service_watch.hpp"

namespace relevo::resmgr {

/// The shell of executor::ServiceWatch. It makes no decisions. A shared_ptr must own it.
class ServiceWatcher : public std::enable_shared_from_this<ServiceWatcher> {
 public:
  struct Options {
    std::string run_directory;     ///< where services keep their PID files
    std::string record_directory;  ///< holds one file for each watch; empty: watches are not saved
    std::function<void(const executor::TriggerMonitor&)> on_trigger;
    std::function<void(Note)> on_note;
  };

  ServiceWatcher(io::Loop& loop, Options options);

  /// Resumes the watches of the previous resource manager whose processes still exist.
  void restore();
  /// Passes one input to the core and performs its output.
  void step(const executor::ServiceWatch::Input& input);

 private:
  using Watch = executor::ServiceWatch::Watch;

  void add(const Watch& watch);
  void remove(const Watch& watch);
  void search(std::vector<executor::ServiceClues> services);
  [[nodiscard]] std::string record_path(const Watch& watch) const;

  io::Loop& loop_;
  Options options_;
  executor::ServiceWatch core_;
  ProcessExits exits_;
  io::Alarm alarm_;
  bool has_logged_polling_ = false;
};

}  // namespace relevo::resmgr
