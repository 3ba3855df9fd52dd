// Runs `relevo doctor` and the periodic takeover checks for the privileged helper.
#pragma once

#include <map>

#include "cli/hostd/helper/child_request.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "common/io/worker.hpp"

namespace relevo::cli::hostd {

/// A request can only select a check. Agents, files and addresses come from this host's own configuration.
class DoctorRunner {
 public:
  /// Starts the periodic checks. The first run is after one `interval`, and every sixth run checks all resources.
  DoctorRunner(io::Loop& loop, io::Root root, RunChild run, Duration interval = std::chrono::minutes(10));
  DoctorRunner(const DoctorRunner&) = delete;
  DoctorRunner& operator=(const DoctorRunner&) = delete;

  void add_handlers(Handlers& handlers);
  /// Returns the number of commands that have not ended.
  [[nodiscard]] std::size_t running_commands() const { return waiting_.size() + (is_checking_ ? 1 : 0); }

 private:
  void run_periodic_checks();
  /// Refreshes the evidence of starts when the event history or a file of a service has changed.
  void watch_starts();
  /// Runs the trials that a change has made due, without waiting for the next periodic run.
  void run_due_trials();
  /// Equal requests that overlap share one run. At most `max_runs` different ones run at once.
  void run_checks(const OperationRow& operation, const CheckSelection& selection, std::size_t max_runs,
                  const Responder& responder);

  io::Root root_;
  RunChild run_;
  Duration interval_;
  io::Timer timer_, watch_timer_;
  io::Worker worker_;
  std::string handled_stamp_;
  std::chrono::steady_clock::time_point next_trials_;  ///< the earliest time for run_due_trials()
  int runs_until_full_ = 0, failed_refreshes_ = 0;
  bool is_checking_ = false;
  std::map<std::string, std::vector<Responder>> waiting_;  ///< by the operation and the selection
};

}  // namespace relevo::cli::hostd
