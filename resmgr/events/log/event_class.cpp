// Maps event codes to their classes.
#include "resmgr/events/log/event_class.hpp"

#include "common/message/codes/event.hpp"

namespace relevo::events {

EventClass classify_event(const UserMessage& event) {
  namespace code = msg::event;
  if (event.is_any_of({code::resource_started, code::resource_promoted, code::resource_migrated}))
    return EventClass::activated;
  if (event.is_any_of({code::resource_stopped, code::resource_demoted})) return EventClass::deactivated;
  if (event.is(code::operation_failed)) return EventClass::operation_failed;
  if (event.is_any_of({code::node_lost, code::resource_manager_lost, code::node_left_ring}))
    return EventClass::node_lost;
  if (event.is_any_of({code::quorum_lost, code::membership_daemon_lost})) return EventClass::quorum_lost;
  if (event.is(code::node_shutting_down)) return EventClass::node_shutdown;
  if (event.is(code::synchronized)) return EventClass::node_joined;
  if (event.argument("action").text() == "on") return EventClass::other;
  if (event.is(code::fence_requested)) return EventClass::fence_requested;
  if (event.is(code::fence_failed)) return EventClass::fence_failed;
  if (event.is_any_of({code::node_fenced, code::fence_confirmed})) return EventClass::fenced;
  if (event.is_any_of(
          {code::fence_cancelled_node_returned, code::fence_cancelled_no_quorum, code::fence_cancelled_disabled}))
    return EventClass::fence_cancelled;
  return EventClass::other;
}

}  // namespace relevo::events
