// The next request follows the reply, so requests never accumulate while a daemon hangs.
#include "cli/hostd/api/latency_sampler.hpp"

#include <nlohmann/json.hpp>

namespace relevo::cli::hostd::api {

void LatencySampler::schedule() {
  constexpr Duration sample_interval = 5s;
  timer_.after(sample_interval, [this] {
    services_.request("", ops.membership_report, {}, [this, alive = std::weak_ptr(alive_)](const Reply& reply) {
      if (alive.expired()) return;
      history_.record(reply.body, services_.loop.wall());
      schedule();
    });
  });
}

}  // namespace relevo::cli::hostd::api
