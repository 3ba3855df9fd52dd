// Converts the event history for the web UI: the list of events, and the time at which a node's state changed. Pure.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "resmgr/events/log/event_log.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::hostd::api {

/// Selects a range of events.
struct EventRange {
  std::int64_t before = 0;  ///< only events before this time, in seconds; 0 selects the newest events
  std::size_t limit = 100;  ///< can be exceeded, because the events of one second are never split
};
/// Returns the events, newest first, with secrets hidden. The stop and the start of a move become one event, with the
/// cause and the responsible user. For `detection_delay`, see moves_in(). `document` is the current CIB, which
/// tells the changes of agents from the change that an undo would revert.
[[nodiscard]] nlohmann::json events_of(const std::vector<events::Entry>& history, const EventRange& range,
                                       Duration detection_delay = {}, const model::IsSecret& is_secret = {},
                                       const cib::Document* document = nullptr);

/// Returns when a node last joined, left, or changed its standby or maintenance state, or 0 if that is unknown.
///
/// Events that a node recorded while it had no quorum count only with `is_inquorate`, which means that this node has no
/// quorum now.
[[nodiscard]] std::int64_t changed_at(const std::vector<events::Entry>& history, const std::string& node,
                                      bool is_inquorate = false);

}  // namespace relevo::cli::hostd::api
