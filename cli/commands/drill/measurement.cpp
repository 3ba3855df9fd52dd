// The member that went down first gives the detection and fencing times.
#include "cli/commands/drill/measurement.hpp"

#include <algorithm>

namespace relevo::cli::drill {

Measurement measure(const std::vector<events::Failover>& failovers, std::optional<std::int64_t> fault_ms) {
  const auto began = [](const events::Failover& one) { return one.ended_ms - one.phases.total_ms(); };
  const auto stopped = [](const events::Failover& one) { return one.ended_ms - one.phases.start_ms; };
  const auto& first = *std::ranges::min_element(failovers, {}, began);
  const auto last_stop = stopped(*std::ranges::max_element(failovers, {}, stopped));
  auto phases = first.phases;
  if (fault_ms) phases.detection_ms += std::max<std::int64_t>(began(first) - *fault_ms, 0);
  phases.stop_ms += last_stop - stopped(first);
  phases.start_ms = std::ranges::max_element(failovers, {}, &events::Failover::ended_ms)->ended_ms - last_stop;
  return {first.to, first.incident, phases, {}};
}

}  // namespace relevo::cli::drill
