// Pairs stops and node losses with the following starts.
#include "cli/hostd/api/moves.hpp"

#include <algorithm>
#include <map>

#include "common/message/codes/api.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/model/placement_reason.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::hostd::api {
namespace {

/// An entry can be the cause of a move if it precedes the move by at most this time.
constexpr std::int64_t cause_window_seconds = 30;

/// A longer gap is assumed to be an intentional stop, and is not reported as downtime.
constexpr std::int64_t max_downtime_seconds = 600;

/// The longest expected gap between two operations of a move. It covers the guard time and the delay on a busy host.
constexpr std::int64_t max_gap_ms = 2000;

/// A start or a stop of a resource.
struct Step {
  std::string resource, node;
  bool is_start = false;
};

std::optional<Step> read_step(const UserMessage& event) {
  const bool is_start = event.is_any_of({msg::event::resource_started, msg::event::resource_migrated});
  if (!is_start && !event.is(msg::event::resource_stopped)) return std::nullopt;
  return Step{event.argument("resource").text(), event.argument("node").text(), is_start};
}

bool is_failure_of(const std::string& resource, const UserMessage& event) {
  return event.is(msg::event::operation_failed) && event.argument("resource").text() == resource;
}

/// Returns whether an item of an entry can explain a move: a configuration change, a failure of the resource, or the
/// loss or shutdown of a node. Events that only one node observed do not count.
bool is_reason(const events::Entry& entry, const UserMessage& item, const std::string& resource) {
  if (!entry.version.empty()) return true;
  if (events::is_node_local_event(entry)) return false;
  return is_failure_of(resource, item) || item.is_any_of({msg::event::node_lost, msg::event::node_shutting_down});
}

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

/// Returns whether entry `at` reports the failure of another resource that then made the same move. Colocated
/// resources and the members of a group follow a resource that fails.
bool is_related_failure(const std::vector<events::Entry>& history, std::size_t at, const UserMessage& item,
                        const Move& move) {
  if (!item.is(msg::event::operation_failed) || item.argument("node").text() != move.from) return false;
  for (auto i = at + 1;
       i < history.size() && history[i].at.seconds - history[move.start].at.seconds <= cause_window_seconds; ++i)
    for (const auto& later : history[i].description)
      if (const auto step = read_step(later); step && step->is_start && is_failure_of(step->resource, item))
        return step->node == move.to;
  return false;
}

/// Sets the cause of a move to the newest change, node event or failure shortly before the move began.
void find_reason(const std::vector<events::Entry>& history, Move& move) {
  const auto begin = move.stop.value_or(move.start);
  for (std::size_t next = begin;
       next > 0 && history[begin].at.seconds - history[next - 1].at.seconds <= cause_window_seconds; --next)
    for (const auto i = next - 1; const auto& item : history[i].description)
      if (is_reason(history[i], item, move.resource) || is_related_failure(history, i, item, move)) {
        move.cause = i;
        move.cause_message = history[i].version.empty() ? model::without_embedded_secrets(item) : describe_cause(item);
        return;
      }
}

/// Returns the time between two entries. Their timestamps can be arbitrary, so it is clamped to avoid an overflow.
std::int64_t ms_between(const events::Entry& first, const events::Entry& second) {
  const auto seconds = static_cast<double>(second.at.seconds) - static_cast<double>(first.at.seconds);
  constexpr double limit = max_downtime_seconds;
  return static_cast<std::int64_t>(std::clamp(seconds, -limit, limit)) * 1000 + second.ms.value_or(0) -
         first.ms.value_or(0);
}

/// Returns whether all the time between two entries was spent on operations and fencing, and none on waiting for a node
/// or an administrator.
bool has_no_idle_gap(const std::vector<events::Entry>& history, std::size_t first, std::size_t last) {
  const auto is_fenced = [](const UserMessage& event) { return event.is(msg::event::node_fenced); };
  for (auto before = first, i = first + 1; i <= last; ++i) {
    if (!history[i].ms || events::is_node_local_event(history[i])) continue;
    if (ms_between(history[before], history[i]) > history[i].duration_ms + max_gap_ms &&
        std::none_of(history[i].description.begin(), history[i].description.end(), is_fenced))
      return false;
    before = i;
  }
  return true;
}

/// Sets the downtime of a move. `begin` is the entry for the stop, the failure or the node loss. `before_ms` is how
/// long the resource had already been down when that entry was written.
void measure_downtime(const std::vector<events::Entry>& history, std::size_t begin, std::int64_t before_ms,
                      Move& move) {
  const auto &first = history[begin], &last = history[move.start];
  const auto between = ms_between(first, last);
  if (between < 0 || between > (max_downtime_seconds - 1) * 1000) return;
  if (!first.ms || !last.ms) {
    // Entries of an earlier release have only whole seconds, which is too coarse for a short downtime.
    if (between > 1000) move.downtime_ms = between;
    return;
  }
  move.downtime_ms = std::max<std::int64_t>(between + before_ms, 1);
  move.is_typical = has_no_idle_gap(history, begin, move.start);
}

}  // namespace

std::vector<Move> moves_in(const std::vector<events::Entry>& history, Duration detection_delay) {
  struct Location {
    std::string node;
    std::optional<std::size_t> stop{}, loss{};  ///< the entries for the resource's stop and its node's loss
  };
  std::map<std::string, Location> locations;
  std::vector<Move> moves;
  for (std::size_t i = 0; i < history.size(); ++i)
    for (const auto& item : history[i].description) {
      if (item.is(msg::event::node_lost) && !events::is_node_local_event(history[i]))
        for (auto& [resource, location] : locations)
          if (location.node == item.argument("node").text() && !location.loss) location.loss = i;
      const auto step = read_step(item);
      if (!step) continue;
      auto& location = locations[step->resource];
      if (!step->is_start) {
        if (location.node.empty()) location.node = step->node;
        if (location.node == step->node) location.stop = i;
        continue;
      }
      if (!location.node.empty() && location.node != step->node && (location.stop || location.loss)) {
        auto& move = moves.emplace_back(Move{step->resource, location.node, step->node, i, location.stop});
        move.placement_reason = model::placement_reason_message(history[i].placement_reason, step->node);
        find_reason(history, move);
        if (!location.stop) {
          measure_downtime(history, *location.loss, to_ms(detection_delay), move);
        } else if (move.cause && is_failure_of(move.resource, move.cause_message)) {
          measure_downtime(history, *move.cause, history[*move.cause].duration_ms, move);
          move.is_typical = false;  // the time can include a monitor that hung
        } else {
          measure_downtime(history, *location.stop, history[*location.stop].duration_ms, move);
        }
      }
      location = {step->node};
    }
  return moves;
}

nlohmann::json move_json(const Move& move, MessageIndex& index) {
  return {{"from", move.from},
          {"to", move.to},
          {"why", index.add(move.cause_message)},
          {"why_there", index.add(move.placement_reason)},
          {"out_ms", move.downtime_ms}};
}

}  // namespace relevo::cli::hostd::api
