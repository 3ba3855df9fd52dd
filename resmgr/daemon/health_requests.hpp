// Serves the request `health`: {"checks": [PATH, ...]} is answered with {"results": [WORD, ...]}.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "common/io/loop.hpp"
#include "membership/client/client.hpp"
#include "resmgr/controller/controller.hpp"

namespace relevo::resmgr {

/// Answers health checks only after a recent reply of the membership daemon.
///
/// The controller needs several seconds to notice a hung membership daemon. The other nodes notice it sooner, and may
/// already be starting this node's resources.
class HealthRequests {
 public:
  using Respond = std::function<void(nlohmann::json)>;

  HealthRequests(io::Loop& loop, controller::Controller& controller)
      : loop_(loop), controller_(controller), timeout_(loop) {}

  /// Calls `respond` once, within a second. `membership` is null if there is no connection.
  void serve(const nlohmann::json& request, membership::Client* membership, Respond respond);

 private:
  struct Waiting {
    std::vector<std::optional<model::HealthCheck>> checks;
    Respond respond;
  };
  void answer_all(bool is_live);

  io::Loop& loop_;
  controller::Controller& controller_;
  io::Timer timeout_;
  std::vector<Waiting> waiting_;
  std::optional<Instant> live_at_;  ///< when the last answered ping was sent
};

}  // namespace relevo::resmgr
