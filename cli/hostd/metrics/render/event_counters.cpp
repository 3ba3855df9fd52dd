// Remembers the counted events for as long as they can appear in the history again.
#include "cli/hostd/metrics/render/event_counters.hpp"

#include "common/message/codes/event.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::cli::hostd::metrics {

void EventCounters::update(const std::vector<events::Entry>& history, Duration detection_delay) {
  if (history.empty()) return;
  // A merge can replace an event with the copy of another node. That copy has the same ID but a different time.
  std::set<std::string> known;
  for (const auto& [time, identity] : counted_) known.insert(identity);
  const auto is_new = [&](const events::Entry& entry, const std::string& subject) {
    const auto identity =
        (entry.event_id.empty() ? std::to_string(events::time_ms(entry)) : entry.event_id) + " " + subject;
    return entry.at >= since_ && known.insert(identity).second && counted_.emplace(entry.at, identity).second;
  };
  for (const auto& failover : events::analyze_history(history, detection_delay).failovers) {
    if (!is_new(history[failover.start_entry], failover.resource)) continue;
    ++counts_.failovers[model::primitive_id_string(failover.resource)][failover.cause];
    counts_.failover_durations[failover.cause].add(failover.phases.total_ms());
  }
  for (const auto& entry : history)
    for (const auto& event : entry.description) {
      if (event.is(msg::event::operation_failed)) {
        const auto resource = event.argument("resource").text();
        if (is_new(entry, fmt::format("{} failed on {}", resource, event.argument("node"))))
          ++counts_.failures[model::primitive_id_string(resource)];
      }
      const bool has_failed = event.is(msg::event::fence_failed);
      if (!has_failed && !event.is(msg::event::node_fenced)) continue;
      const auto target = event.argument("node").text();
      if (!is_new(entry, target)) continue;
      auto& attempts = counts_.fence_attempts[target];
      ++(has_failed ? attempts.failed : attempts.succeeded);
    }
  constexpr std::int64_t margin_seconds = 3600;
  counted_.erase(counted_.begin(), counted_.lower_bound({WallTime{history.front().at.seconds - margin_seconds}, ""}));
}

}  // namespace relevo::cli::hostd::metrics
