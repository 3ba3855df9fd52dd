// Collects this host's part of a cluster report for the privileged helper, and returns it in parts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "cli/hostd/helper/child_request.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Serves the operations of `relevo report`. Only three numbers of a request reach the child process.
class ReportJobs {
 public:
  ReportJobs(io::Loop& loop, RunChild run) : loop_(loop), run_(std::move(run)), expiry_timer_(loop) {}
  ReportJobs(const ReportJobs&) = delete;
  ReportJobs& operator=(const ReportJobs&) = delete;

  void add_handlers(Handlers& handlers);
  /// Returns the number of child processes that are running.
  [[nodiscard]] std::size_t running_commands() const;

 private:
  struct Job {
    std::optional<Reply> result;  ///< not set while the child process runs
    std::size_t sent = 0;
    Instant last_used;
  };
  void start(const ReportRange& range, const Respond<ReportJob>& respond);
  void read(const ReportJob& wanted, const Respond<ReportPart>& respond);
  /// Frees the results that no client reads any more.
  void expire();

  io::Loop& loop_;
  RunChild run_;
  io::Timer expiry_timer_;
  std::map<std::uint64_t, Job> jobs_;
  std::uint64_t last_id_ = 0;
};

}  // namespace relevo::cli::hostd
