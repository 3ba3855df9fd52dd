// Builds the event list of the web UI from history entries, and marks the change that can be undone.
#include "cli/hostd/api/events.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/api/moves.hpp"
#include "cli/hostd/api/said.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/events/log/undo.hpp"

namespace relevo::cli::hostd::api {
namespace {

using events::Entry;

bool is_change(const Entry& entry) { return !entry.version.empty(); }

/// Returns whether an item reports that the node joined or left, or that its standby or maintenance state changed.
bool is_about_node(const UserMessage& item, const std::string& node) {
  if (item.is_any_of({msg::event::node_lost, msg::event::node_left, msg::event::node_came_up, msg::event::node_joined,
                      msg::event::resource_manager_lost, msg::event::node_responsive}))
    return item.argument("node") == verbatim(node);
  if (item.argument("object") != verbatim(node)) return false;
  return item.argument("name") == verbatim("standby") || item.argument("name") == verbatim("maintenance");
}

/// `cause` is the entry that names the responsible user, client and host.
nlohmann::json event_json(const Entry& entry, const std::vector<UserMessage>& description, const Entry& cause,
                          MessageIndex& index) {
  return {{"at", entry.at.seconds}, {"what", index.add_all(description)},
          {"user", cause.user},     {"client", index.add_client(cause.client)},
          {"host", cause.origin},   {"version", entry.version},
          {"can_undo", false},      {"move", nullptr}};
}

/// Returns the index of the change that an undo would revert, or `history.size()` if there is none. For a change in
/// several steps, returns the last step.
std::size_t undoable_in(const std::vector<Entry>& history, const cib::Document* document) {
  const auto in_effect =
      document != nullptr ? events::undoable_changes(*document, history) : events::changes_in_effect(history);
  if (in_effect.empty() || in_effect.back().undo.empty()) return history.size();
  const auto& last = in_effect.back();
  auto at =
      std::find_if(history.begin(), history.end(), [&](const Entry& entry) { return entry.version == last.version; });
  at = std::find_if(at, history.end(), [&](const Entry& entry) {
    return is_change(entry) && entry.fingerprint_after == last.fingerprint_after;
  });
  return static_cast<std::size_t>(at - history.begin());
}

UserMessage downtime_message(std::int64_t ms) {
  return ms < 100 ? msg::api::downtime_negligible()
                  : msg::api::downtime(fmt::format("{:.1f}", static_cast<double>(ms) / 1000));
}

nlohmann::json move_event_json(const std::vector<Entry>& history, const Move& move, MessageIndex& index) {
  std::vector<UserMessage> description{msg::api::resource_moved(move.resource, move.from, move.to)};
  if (move.downtime_ms > 0) description.push_back(downtime_message(move.downtime_ms));
  if (!move.cause_message.empty()) description.push_back(msg::api::move_cause(move.cause_message));
  if (!move.placement_reason.empty()) description.push_back(move.placement_reason);
  auto event = event_json(history[move.start], description, history[move.cause.value_or(move.start)], index);
  event["move"] = move_json(move, index);
  event["move"]["resource"] = move.resource;
  return event;
}

}  // namespace

nlohmann::json events_of(const std::vector<Entry>& history, const EventRange& range, Duration detection_delay,
                         const model::IsSecret& is_secret, const cib::Document* document) {
  const auto undoable = undoable_in(history, document);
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
  MessageIndex index(history);
  std::int64_t last = 0;
  for (std::size_t i = history.size(); i-- > 0;) {
    const auto& entry = history[i];
    if (merged_stops.contains(i) || (range.before != 0 && entry.at.seconds >= range.before)) continue;
    if (list.size() >= range.limit && entry.at.seconds != last) break;
    last = entry.at.seconds;
    const auto move = moved.find(i);
    auto event = move == moved.end()
                     ? event_json(entry, events::without_secrets(entry, is_secret).description, entry, index)
                     : move_event_json(history, *move->second, index);
    event["can_undo"] = i == undoable;
    list.push_back(index.with_said(std::move(event)));
    index.clear();
  }
  return {{"events", std::move(list)}};
}

std::int64_t changed_at(const std::vector<Entry>& history, const std::string& node, bool is_inquorate) {
  for (auto entry = history.rbegin(); entry != history.rend(); ++entry)
    if (is_inquorate || !events::is_node_local_event(*entry))
      for (const auto& item : entry->description)
        if (is_about_node(item, node)) return entry->at.seconds;
  return 0;
}

}  // namespace relevo::cli::hostd::api
