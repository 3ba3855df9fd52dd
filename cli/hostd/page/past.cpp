// Builds the event list of the web UI from history entries, and marks the change that can be undone.
#include "cli/hostd/page/past.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "cli/hostd/page/moves.hpp"
#include "cli/hostd/page/said.hpp"

namespace relevo::cli::hostd::page {
namespace {

using journal::Entry;

bool is_change(const Entry& entry) { return !entry.version.empty(); }

/// Matches sentences such as `node n1 is lost` and `n1: standby is on`.
bool is_about_node(const std::string& sentence, const std::string& node) {
  for (const auto* what : {"is lost", "left", "came up", "joined", "lost its resource manager", "speaks again"})
    if (sentence == fmt::format("node {} {}", node, what)) return true;
  return sentence.starts_with(node + ": standby ") || sentence.starts_with(node + ": maintenance ");
}

nlohmann::json event_json(const Entry& entry, bool can_undo, const model::IsSecret& is_secret) {
  nlohmann::json what = journal::without_secrets(entry, is_secret).what;
  return {{"at", entry.at.seconds}, {"what", std::move(what)},  {"user", entry.user},   {"client", entry.client},
          {"host", entry.origin},   {"version", entry.version}, {"can_undo", can_undo}, {"move", nullptr}};
}

/// Returns the index of the change that an undo would revert, or `past.size()` if there is none. For a change in
/// several steps, returns the last step.
std::size_t undoable_in(const std::vector<Entry>& past) {
  const auto standing = journal::standing_changes(past);
  if (standing.empty() || standing.back().undo.empty()) return past.size();
  const auto& last = standing.back();
  auto at = std::find_if(past.begin(), past.end(), [&](const Entry& entry) { return entry.version == last.version; });
  at = std::find_if(at, past.end(), [&](const Entry& entry) { return is_change(entry) && entry.to == last.to; });
  return static_cast<std::size_t>(at - past.begin());
}

std::string outage_text(std::int64_t ms) {
  return ms < 100 ? "less than 0.1 s without it"
                  : fmt::format("about {:.1f} s without it", static_cast<double>(ms) / 1000);
}

void add_move(const Move& move, nlohmann::json& event) {
  event["move"] = move_json(move);
  event["move"]["resource"] = move.resource;
  auto what = nlohmann::json::array();
  what.push_back(fmt::format("{} moved from {} to {}", move.resource, move.from, move.to));
  if (move.out_ms > 0) what.push_back(outage_text(move.out_ms));
  if (!move.why.empty()) what.push_back(fmt::format("because of: {}", move.why));
  if (!move.why_there.empty()) what.push_back(move.why_there);
  event["what"] = std::move(what);
}

}  // namespace

nlohmann::json events_of(const std::vector<Entry>& past, const EventsWanted& wanted, Duration notice,
                         const model::IsSecret& is_secret) {
  const auto undoable = undoable_in(past);
  std::map<std::size_t, const Move*> moved;
  std::set<std::size_t> told;  // the stops that are shown as part of a move
  const auto moves = moves_in(past, notice);
  for (const auto& move : moves) {
    if (past[move.start].what.size() != 1) continue;  // the entry also reports other events, which must remain visible
    moved[move.start] = &move;
    if (move.stop && past[*move.stop].what.size() == 1) told.insert(*move.stop);
  }
  auto list = nlohmann::json::array();
  std::int64_t last = 0;
  for (std::size_t i = past.size(); i-- > 0;) {
    const auto& entry = past[i];
    if (told.contains(i) || (wanted.before != 0 && entry.at.seconds >= wanted.before)) continue;
    if (list.size() >= wanted.most && entry.at.seconds != last) break;
    last = entry.at.seconds;
    const auto move = moved.find(i);
    if (move == moved.end()) {
      list.push_back(event_json(entry, i == undoable, is_secret));
      continue;
    }
    const auto& what = *move->second;
    const auto& cause = what.cause ? past[*what.cause] : entry;
    list.push_back(event_json(entry, false, is_secret));
    add_move(what, list.back());
    list.back()["user"] = cause.user;
    list.back()["client"] = cause.client;
    list.back()["host"] = cause.origin;
  }
  for (auto& event : list) event = with_said(std::move(event));
  return {{"events", std::move(list)}};
}

std::int64_t changed_at(const std::vector<Entry>& past, const std::string& node, bool is_cut_off) {
  for (auto entry = past.rbegin(); entry != past.rend(); ++entry)
    if (is_cut_off || !journal::is_one_view(*entry))
      for (const auto& sentence : entry->what)
        if (is_about_node(sentence, node)) return entry->at.seconds;
  return 0;
}

}  // namespace relevo::cli::hostd::page
