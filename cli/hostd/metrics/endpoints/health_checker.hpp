// Forwards health checks to the resource manager. It caches nothing, so an answer is never older than its request.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cli/hostd/core/resmgr_connection.hpp"
#include "resmgr/model/health.hpp"

namespace relevo::cli::hostd::metrics {

/// Combines concurrent checks into one request, which limits the load that anonymous clients can cause.
class HealthChecker {
 public:
  using Done = std::function<void(model::Health)>;

  HealthChecker(io::Loop& loop, std::string resmgr_socket)
      : loop_(loop), resmgr_(loop, std::move(resmgr_socket)), send_timer_(loop) {}

  /// Checks the part of a URL after `/health/`. The result is `unavailable` if there is no answer within a second.
  void check(std::string path, Done done);

 private:
  void send();

  io::Loop& loop_;
  ResmgrConnection resmgr_;
  io::Timer send_timer_;
  Instant next_send_;
  std::vector<std::string> paths_;
  std::vector<Done> callbacks_;  ///< one for each path
};

}  // namespace relevo::cli::hostd::metrics
