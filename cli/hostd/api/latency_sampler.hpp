// Samples the link latencies all the time, so that the chart also covers the hour before the web UI was opened.
#pragma once

#include <memory>

#include "cli/hostd/api/latency.hpp"
#include "cli/hostd/daemon/web_ui.hpp"

namespace relevo::cli::hostd::api {

/// Asks the privileged helper for the report of the membership daemon. A sample starts no process.
class LatencySampler {
 public:
  explicit LatencySampler(const DaemonServices& services) : services_(services), timer_(services.loop) { schedule(); }

  [[nodiscard]] const LatencyHistory& history() const { return history_; }

 private:
  void schedule();

  const DaemonServices& services_;
  io::Timer timer_;
  LatencyHistory history_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  ///< lets a pending reply detect destruction
};

}  // namespace relevo::cli::hostd::api
