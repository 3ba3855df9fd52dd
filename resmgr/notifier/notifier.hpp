// Decides which messages a built-in alert sends, and when a delivery is tried. docs/internals/notifier.md has the
// rules.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/notifier/observation.hpp"
#include "resmgr/notifier/state.hpp"

namespace relevo::notifier {

/// Returns the state of a new alert. It reports no earlier incident.
[[nodiscard]] State initial_state(std::int64_t now_ms);

/// Appends the messages that are due to the outbox. Returns the time after which to call it again if nothing changes.
///
/// `history` is the end of the event history. For `detection_delay`, see events::analyze_history().
[[nodiscard]] Duration decide(State& state, const Observation& seen, const std::vector<events::Entry>& history,
                              Duration detection_delay = {});

/// Returns the time until the first message of the outbox may be sent. It grows with each failed attempt.
[[nodiscard]] Duration delivery_delay(const State& state, std::int64_t now_ms);
/// Records an attempt to deliver the first message of the outbox. `error` is empty after a success.
void record_delivery(State& state, std::string error, std::int64_t now_ms);

/// Returns the message of `relevo alert test`.
[[nodiscard]] Message test_message(const std::string& alert, std::int64_t now_ms);

}  // namespace relevo::notifier
