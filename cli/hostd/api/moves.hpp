// Derives resource moves from the stops and starts in the event history, with their cause and their downtime. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/said.hpp"
#include "resmgr/events/log/incidents.hpp"

namespace relevo::cli::hostd::api {

/// One move of a resource. `start`, `stop` and `cause` are indexes into the event history.
struct Move {
  std::string resource, from, to;
  std::size_t start = 0;              ///< the start on the new node
  std::optional<std::size_t> stop{};  ///< the stop on the old node; not set if that node was lost
  std::optional<std::size_t> cause{};
  UserMessage cause_message{};     ///< the description of the cause, with secrets hidden
  UserMessage placement_reason{};  ///< why the new node was chosen: `n2 was the only eligible node`; empty if unknown
  /// The downtime, or 0 if it is unknown. It lasts from the resource failure, the node failure or the beginning of the
  /// stop until the end of the start.
  std::int64_t downtime_ms = 0;
  events::Cause cause_kind = events::Cause::unknown;
  std::optional<events::FailoverPhases> phases{};  ///< the parts of the downtime; not set if they are unknown
};

/// Returns the moves in chronological order. A restart on the same node is not a move.
///
/// `detection_delay` is the time from a node failure to its detection. The history records only the detection.
[[nodiscard]] std::vector<Move> moves_in(const std::vector<events::Entry>& history, Duration detection_delay);

/// Returns the move in the format of the HTTP API, without the resource ID. Adds its messages to `index`.
[[nodiscard]] nlohmann::json move_json(const Move& move, MessageIndex& index);

}  // namespace relevo::cli::hostd::api
