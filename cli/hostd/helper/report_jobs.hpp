// Collects this host's part of a cluster report for the privileged helper, and returns it in parts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "cli/hostd/core/reply.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Serves the request of protocol/report_requests.hpp. Only three numbers of a request reach the child process.
class ReportJobs {
 public:
  /// Runs `relevo` with the arguments, a timeout and an output limit. The reply has the output in `text`.
  using RunTool = std::function<void(std::vector<std::string>, Duration, std::size_t, Responder)>;

  ReportJobs(io::Loop& loop, RunTool run) : loop_(loop), run_(std::move(run)), expiry_timer_(loop) {}
  ReportJobs(const ReportJobs&) = delete;
  ReportJobs& operator=(const ReportJobs&) = delete;

  [[nodiscard]] Reply serve(const nlohmann::json& args);
  /// Returns the number of child processes that are running.
  [[nodiscard]] std::size_t running_commands() const;

 private:
  struct Job {
    std::optional<Reply> result;  ///< not set while the child process runs
    std::size_t sent = 0;
    Instant last_used;
  };
  Reply start(const nlohmann::json& args);
  Reply read(std::uint64_t id);
  /// Frees the results that no client reads any more.
  void expire();

  io::Loop& loop_;
  RunTool run_;
  io::Timer expiry_timer_;
  std::map<std::uint64_t, Job> jobs_;
  std::uint64_t last_id_ = 0;
};

}  // namespace relevo::cli::hostd
