// Supplies the timeline of a forecast with the durations in the event history and with the fencing timers. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "resmgr/events/log/event_log.hpp"
#include "resmgr/forecast/readiness.hpp"

namespace relevo::forecast {
struct Forecast;
}

namespace relevo::cli::hostd::api {

/// Downtimes in milliseconds. A resource has no entry if an action that it waits for has never been measured.
using Downtimes = std::map<std::string, std::int64_t>;

/// Returns the downtimes of a change, by instance. `fenced_node` is the node that the change fences, or empty.
[[nodiscard]] Downtimes change_downtimes(const cib::Document& before, const forecast::Conditions& conditions,
                                         const std::vector<events::Entry>& history, const forecast::Forecast& outcome,
                                         const std::string& fenced_node);

/// Returns the downtime of each primitive in `failovers` after the loss of its node. That node is assumed to be still
/// powered on, which is the slower case.
[[nodiscard]] Downtimes failover_downtimes(const cib::Document& document, const forecast::Conditions& conditions,
                                           const std::vector<events::Entry>& history,
                                           const std::vector<forecast::Readiness>& failovers);

}  // namespace relevo::cli::hostd::api
