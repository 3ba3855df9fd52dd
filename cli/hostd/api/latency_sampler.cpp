// The next request follows the reply, so requests never accumulate while a daemon hangs.
#include "cli/hostd/api/latency_sampler.hpp"

#include <nlohmann/json.hpp>

namespace relevo::cli::hostd::api {

void LatencySampler::schedule() {
  constexpr Duration sample_interval = 5s;
  timer_.after(sample_interval, [this] {
    services_.execute("", "membership", nlohmann::json::object(),
                      [this, alive = std::weak_ptr(alive_)](unsigned, const nlohmann::json& report) {
                        if (alive.expired()) return;
                        history_.record(report, services_.loop.wall());
                        schedule();
                      });
  });
}

}  // namespace relevo::cli::hostd::api
