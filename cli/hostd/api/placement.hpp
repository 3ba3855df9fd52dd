// Derives from the event history where each resource ran, for the placement chart of the web UI. Pure.
#pragma once

#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "resmgr/events/log/event_log.hpp"

namespace relevo::cli::hostd::api {

/// Returns the body of `GET placement`: the periods in which resources were active, and the latest moves, newest first.
/// A period that has not ended has a null `to`. For `detection_delay`, see moves_in().
[[nodiscard]] nlohmann::json placement_of(const std::vector<events::Entry>& history, Duration detection_delay);

}  // namespace relevo::cli::hostd::api
