// Estimates downtime from the event and operation histories.
#include "cli/hostd/api/downtime.hpp"

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/history/node_history.hpp"

namespace relevo::cli::hostd::api {

DowntimeEstimator::DowntimeEstimator(const cib::Document& document, const std::vector<Move>& moves,
                                     Duration detection_delay)
    : wait_ms_(to_ms(detection_delay + cib::duration_option(document, "relevo-guard-time"))) {
  for (const auto& move : moves)
    if (move.is_typical)
      (move.stop ? timings_[move.resource].move_ms : timings_[move.resource].failover_ms) = move.downtime_ms;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto record : op_history::NodeHistory(state).resources()) {
      auto& timings = timings_[std::string(record.id())];
      for (const auto entry : record.entries()) {
        if ((entry.task() != "start" && entry.task() != "stop") || !entry.has_rc(model::ocf_ok)) continue;
        auto& last = entry.task() == "start" ? timings.start : timings.stop;
        const auto when = entry.changed_at().value_or(WallTime{}).seconds;
        if (when > last.at) last = {when, entry.exec_time().value_or(std::chrono::milliseconds{}).count()};
      }
    }
}

std::int64_t DowntimeEstimator::ms(const std::string& resource, bool is_failure) const {
  const auto found = timings_.find(resource);
  if (found == timings_.end()) return 0;
  const auto& timings = found->second;
  if (const auto measured = is_failure ? timings.failover_ms : timings.move_ms; measured > 0) return measured;
  return timings.start.at < 0 ? 0 : timings.start.ms + (is_failure ? wait_ms_ : timings.stop.ms);
}

}  // namespace relevo::cli::hostd::api
