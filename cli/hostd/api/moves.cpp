// Prepares the failovers of the event history for display.
#include "cli/hostd/api/moves.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "common/message/codes/api.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/model/placement_reason.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::hostd::api {
namespace {

/// A longer gap in a planned move is assumed to be an intentional stop, and is not reported as downtime.
constexpr std::int64_t max_downtime_seconds = 600;

/// Describes a configuration change that caused a move. The constraints that move and ban create are usually temporary
/// and their IDs are not informative, so they get a fixed message.
UserMessage describe_cause(const UserMessage& change) {
  const auto summary = summarize_change(change);
  if (summary.is(msg::api::change_move_requested)) return msg::api::cause_move_requested();
  if (summary.is(msg::api::change_ban_requested)) return msg::api::cause_ban_requested();
  // Hide every resource parameter instead of asking the agent which ones are secret. The event for the change itself
  // shows the values.
  return events::without_secrets(change, [](std::string_view object, std::string_view name) {
    return object != "cluster" && name != "standby" && name != "maintenance" &&
           model::find_option(model::meta_attributes(), name) == nullptr;
  });
}

std::int64_t ms_between(const events::Entry& first, const events::Entry& second) {
  return events::time_ms(second) - events::time_ms(first);
}

void set_downtime(const std::vector<events::Entry>& history, const events::Failover& failover, Move& move) {
  const auto total = failover.phases.total_ms();
  const auto begin = move.stop.value_or(move.cause.value_or(move.start));
  if (total >= max_downtime_seconds * 1000 && !events::is_fault(failover.cause)) return;
  if (!failover.is_precise) {
    // Entries of an earlier release have only whole seconds, which is too coarse for a short downtime.
    if (const auto between = ms_between(history[begin], history[move.start]); between > 1000)
      move.downtime_ms = between;
    return;
  }
  move.downtime_ms = total;
  move.phases = failover.phases;
}

nlohmann::json phases_json(const events::FailoverPhases& phases) {
  return {{"detection_ms", phases.detection_ms},
          {"fencing_ms", phases.fencing_ms},
          {"stop_ms", phases.stop_ms},
          {"start_ms", phases.start_ms}};
}

}  // namespace

std::vector<Move> moves_in(const std::vector<events::Entry>& history, Duration detection_delay) {
  std::vector<Move> moves;
  for (const auto& failover : events::analyze_history(history, detection_delay).failovers) {
    auto& move = moves.emplace_back(Move{failover.resource, failover.from, failover.to, failover.start_entry,
                                         failover.stop_entry, failover.cause_entry});
    move.cause_kind = failover.cause;
    if (move.cause)
      move.cause_message = history[*move.cause].version.empty()
                               ? model::without_embedded_secrets(failover.cause_message)
                               : describe_cause(failover.cause_message);
    move.placement_reason = model::placement_reason_message(history[move.start].placement_reason, move.to);
    set_downtime(history, failover, move);
  }
  return moves;
}

nlohmann::json move_json(const Move& move, MessageIndex& index) {
  return {{"from", move.from},
          {"to", move.to},
          {"why", index.add(move.cause_message)},
          {"why_there", index.add(move.placement_reason)},
          {"out_ms", move.downtime_ms},
          {"cause", events::to_string(move.cause_kind)},
          {"is_fault", events::is_fault(move.cause_kind)},
          {"phases", move.phases ? phases_json(*move.phases) : nlohmann::json()}};
}

}  // namespace relevo::cli::hostd::api
