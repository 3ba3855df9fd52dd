// Runs `relevo doctor` and the periodic takeover checks for the privileged helper.
#pragma once

#include <map>

#include "cli/hostd/core/reply.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// A request can only select a check. Agents, files and addresses come from this host's own configuration.
class DoctorRunner {
 public:
  /// Runs the `relevo` tool. The reply has its standard output in `text`, even if the exit code is not 0.
  using RunTool = std::function<void(std::vector<std::string> args, Duration limit, Responder)>;

  /// Starts the periodic checks. The first run is after one `interval`, and every sixth run checks all resources.
  DoctorRunner(io::Loop& loop, io::Root root, RunTool run, Duration interval = std::chrono::minutes(10));
  DoctorRunner(const DoctorRunner&) = delete;
  DoctorRunner& operator=(const DoctorRunner&) = delete;

  /// Handles the requests of protocol/doctor_requests.hpp, and returns false for any other one.
  /// Equal requests that overlap share one run.
  bool serve(const std::string& operation, const nlohmann::json& args, const Responder& responder);
  /// Returns the number of commands that have not ended.
  [[nodiscard]] std::size_t running_commands() const { return waiting_.size() + (is_checking_ ? 1 : 0); }

 private:
  void run_periodic_checks();

  io::Root root_;
  RunTool run_;
  Duration interval_;
  io::Timer timer_;
  int runs_until_full_ = 0;
  bool is_checking_ = false;
  std::map<std::vector<std::string>, std::vector<Responder>> waiting_;  ///< by the arguments of the running command
};

}  // namespace relevo::cli::hostd
