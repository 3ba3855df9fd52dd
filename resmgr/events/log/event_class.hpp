// Classifies the events that matter for incidents and failovers.
#pragma once

#include <cstdint>

#include "common/message/message.hpp"

namespace relevo::events {

/// An operation can be the effect of an event if it begins at most this long after the event.
inline constexpr std::int64_t cause_window_ms = 30'000;
/// The longest expected pause between two operations of one transition. It covers the guard time on a busy host.
inline constexpr std::int64_t transition_pause_ms = 2'000;
/// The longest expected wait for the start of a resource. A longer wait means that the resource was left stopped.
inline constexpr std::int64_t start_window_ms = 600'000;

/// What an event means for a recovery.
enum class EventClass {
  activated,    ///< a resource was started, promoted or live-migrated
  deactivated,  ///< a resource was stopped or demoted
  operation_failed,
  node_lost,  ///< also the loss of a resource manager
  quorum_lost,
  fence_requested,  ///< unfencing is `other`
  fence_failed,
  fenced,
  fence_cancelled,
  node_shutdown,
  node_joined,  ///< the members have synchronized, which they do after each join
  other,
};

/// Returns the class of an item of an event.
[[nodiscard]] EventClass classify_event(const UserMessage& event);

}  // namespace relevo::events
