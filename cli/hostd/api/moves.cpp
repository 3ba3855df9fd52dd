// Pairs stops and node losses with the following starts. The history holds English sentences, so this code depends on
// their wording.
#include "cli/hostd/api/moves.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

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

/// A parsed sentence such as `VIP started on n1`.
struct Step {
  std::string resource, node;
  bool is_start = false;
};

std::optional<Step> read_step(const std::string& sentence) {
  for (const std::string_view word : {" started on ", " arrived live on ", " stopped on "})
    if (const auto at = sentence.find(word); at != std::string::npos)
      return Step{sentence.substr(0, at), sentence.substr(at + word.size()), word != " stopped on "};
  return std::nullopt;
}

/// Returns `n1` for the sentence `node n1 is lost`, and an empty string for other sentences.
std::string lost_node(const std::string& sentence) {
  constexpr std::string_view begin = "node ", end = " is lost";
  if (!sentence.starts_with(begin) || !sentence.ends_with(end)) return {};
  return sentence.substr(begin.size(), sentence.size() - begin.size() - end.size());
}

bool is_failure_of(const std::string& resource, const std::string& sentence) {
  return sentence.find(fmt::format(" of {} on ", resource)) != std::string::npos &&
         sentence.find(" failed") != std::string::npos;
}

/// Returns whether a sentence can explain a move: a configuration change, a failure of the resource, or the loss or
/// shutdown of a node. Events that only one node observed do not count.
bool is_reason(const events::Entry& entry, const std::string& sentence, const std::string& resource) {
  if (!entry.version.empty()) return true;
  if (events::is_node_local_event(entry)) return false;
  return is_failure_of(resource, sentence) || !lost_node(sentence).empty() ||
         (sentence.starts_with("node ") && sentence.ends_with(" wants to leave"));
}

/// Returns the text for a configuration change that caused a move. The constraints that move and ban create are
/// usually temporary and their IDs are not informative, so they get a fixed text.
std::string reason_text(const std::string& sentence) {
  if (sentence.starts_with("created cli-prefer-")) return "it was sent there";
  if (sentence.starts_with("created cli-ban-")) return "it was sent away";
  // Hide every resource parameter instead of asking the agent which ones are secret. The event for the change itself
  // shows the values.
  return model::without_secrets(sentence, [](std::string_view object, std::string_view name) {
    return object != "cluster" && name != "standby" && name != "maintenance" &&
           model::find_option(model::meta_attributes(), name) == nullptr;
  });
}

/// Returns whether entry `at` reports the failure of another resource that then made the same move. Colocated
/// resources and the members of a group follow a resource that fails.
bool is_related_failure(const std::vector<events::Entry>& history, std::size_t at, const std::string& sentence,
                        const Move& move) {
  if (sentence.find(fmt::format(" on {} failed", move.from)) == std::string::npos) return false;
  for (auto i = at + 1;
       i < history.size() && history[i].at.seconds - history[move.start].at.seconds <= cause_window_seconds; ++i)
    for (const auto& later : history[i].description)
      if (const auto step = read_step(later); step && step->is_start && is_failure_of(step->resource, sentence))
        return step->node == move.to;
  return false;
}

/// Sets the cause of a move to the newest change, node event or failure shortly before the move began.
void find_reason(const std::vector<events::Entry>& history, Move& move) {
  const auto begin = move.stop.value_or(move.start);
  for (std::size_t next = begin;
       next > 0 && history[begin].at.seconds - history[next - 1].at.seconds <= cause_window_seconds; --next)
    for (const auto i = next - 1; const auto& sentence : history[i].description)
      if (is_reason(history[i], sentence, move.resource) || is_related_failure(history, i, sentence, move)) {
        move.cause = i;
        move.cause_text =
            history[i].version.empty() ? model::without_embedded_secrets(sentence) : reason_text(sentence);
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
  const auto is_fenced = [](const std::string& sentence) {
    return sentence.find(" was fenced (") != std::string::npos;
  };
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
    for (const auto& sentence : history[i].description) {
      if (const auto lost = lost_node(sentence); !lost.empty() && !events::is_node_local_event(history[i]))
        for (auto& [resource, location] : locations)
          if (location.node == lost && !location.loss) location.loss = i;
      const auto step = read_step(sentence);
      if (!step) continue;
      auto& location = locations[step->resource];
      if (!step->is_start) {
        if (location.node.empty()) location.node = step->node;
        if (location.node == step->node) location.stop = i;
        continue;
      }
      if (!location.node.empty() && location.node != step->node && (location.stop || location.loss)) {
        auto& move = moves.emplace_back(Move{step->resource, location.node, step->node, i, location.stop});
        move.placement_reason = model::placement_reason_text(history[i].placement_reason, step->node);
        find_reason(history, move);
        if (!location.stop) {
          measure_downtime(history, *location.loss, to_ms(detection_delay), move);
        } else if (move.cause && is_failure_of(move.resource, move.cause_text)) {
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

nlohmann::json move_json(const Move& move) {
  return {{"from", move.from},
          {"to", move.to},
          {"why", move.cause_text},
          {"why_there", move.placement_reason},
          {"out_ms", move.downtime_ms}};
}

}  // namespace relevo::cli::hostd::api
