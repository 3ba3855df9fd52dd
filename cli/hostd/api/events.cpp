// Builds the event list of the web UI from history entries, and marks the change that can be undone.
#include "cli/hostd/api/events.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "cli/hostd/api/moves.hpp"
#include "cli/hostd/api/said.hpp"

namespace relevo::cli::hostd::api {
namespace {

using events::Entry;

bool is_change(const Entry& entry) { return !entry.version.empty(); }

/// Matches sentences such as `node n1 is lost` and `n1: standby is on`.
bool is_about_node(const std::string& sentence, const std::string& node) {
  for (const auto* what : {"is lost", "left", "came up", "joined", "lost its resource manager", "speaks again"})
    if (sentence == fmt::format("node {} {}", node, what)) return true;
  return sentence.starts_with(node + ": standby ") || sentence.starts_with(node + ": maintenance ");
}

nlohmann::json event_json(const Entry& entry, bool can_undo, const model::IsSecret& is_secret) {
  nlohmann::json what = events::without_secrets(entry, is_secret).description;
  return {{"at", entry.at.seconds}, {"what", std::move(what)},  {"user", entry.user},   {"client", entry.client},
          {"host", entry.origin},   {"version", entry.version}, {"can_undo", can_undo}, {"move", nullptr}};
}

/// Returns the index of the change that an undo would revert, or `history.size()` if there is none. For a change in
/// several steps, returns the last step.
std::size_t undoable_in(const std::vector<Entry>& history) {
  const auto in_effect = events::changes_in_effect(history);
  if (in_effect.empty() || in_effect.back().undo.empty()) return history.size();
  const auto& last = in_effect.back();
  auto at =
      std::find_if(history.begin(), history.end(), [&](const Entry& entry) { return entry.version == last.version; });
  at = std::find_if(at, history.end(), [&](const Entry& entry) {
    return is_change(entry) && entry.fingerprint_after == last.fingerprint_after;
  });
  return static_cast<std::size_t>(at - history.begin());
}

std::string downtime_text(std::int64_t ms) {
  return ms < 100 ? "less than 0.1 s without it"
                  : fmt::format("about {:.1f} s without it", static_cast<double>(ms) / 1000);
}

void add_move(const Move& move, nlohmann::json& event) {
  event["move"] = move_json(move);
  event["move"]["resource"] = move.resource;
  auto what = nlohmann::json::array();
  what.push_back(fmt::format("{} moved from {} to {}", move.resource, move.from, move.to));
  if (move.downtime_ms > 0) what.push_back(downtime_text(move.downtime_ms));
  if (!move.cause_text.empty()) what.push_back(fmt::format("because of: {}", move.cause_text));
  if (!move.placement_reason.empty()) what.push_back(move.placement_reason);
  event["what"] = std::move(what);
}

}  // namespace

nlohmann::json events_of(const std::vector<Entry>& history, const EventRange& range, Duration detection_delay,
                         const model::IsSecret& is_secret) {
  const auto undoable = undoable_in(history);
  std::map<std::size_t, const Move*> moved;
  std::set<std::size_t> merged_stops;  // the stops that are shown as part of a move
  const auto moves = moves_in(history, detection_delay);
  for (const auto& move : moves) {
    if (history[move.start].description.size() != 1)
      continue;  // the entry also reports other events, which must remain visible
    moved[move.start] = &move;
    if (move.stop && history[*move.stop].description.size() == 1) merged_stops.insert(*move.stop);
  }
  auto list = nlohmann::json::array();
  std::int64_t last = 0;
  for (std::size_t i = history.size(); i-- > 0;) {
    const auto& entry = history[i];
    if (merged_stops.contains(i) || (range.before != 0 && entry.at.seconds >= range.before)) continue;
    if (list.size() >= range.limit && entry.at.seconds != last) break;
    last = entry.at.seconds;
    const auto move = moved.find(i);
    if (move == moved.end()) {
      list.push_back(event_json(entry, i == undoable, is_secret));
      continue;
    }
    const auto& what = *move->second;
    const auto& cause = what.cause ? history[*what.cause] : entry;
    list.push_back(event_json(entry, false, is_secret));
    add_move(what, list.back());
    list.back()["user"] = cause.user;
    list.back()["client"] = cause.client;
    list.back()["host"] = cause.origin;
  }
  for (auto& event : list) event = with_said(std::move(event));
  return {{"events", std::move(list)}};
}

std::int64_t changed_at(const std::vector<Entry>& history, const std::string& node, bool is_inquorate) {
  for (auto entry = history.rbegin(); entry != history.rend(); ++entry)
    if (is_inquorate || !events::is_node_local_event(*entry))
      for (const auto& sentence : entry->description)
        if (is_about_node(sentence, node)) return entry->at.seconds;
  return 0;
}

}  // namespace relevo::cli::hostd::api
