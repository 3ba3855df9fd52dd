// The additional steps of a migration with SBD. Each step can be repeated, and all nodes run it at about the same time.
//
// A node that is between the two stacks has active resources and no armed watchdog. Neither stack may assume that it
// has reset itself. Fencing is therefore off from the start of maintenance mode until the watchdogs are armed again.
#pragma once

#include "cli/import/pacemaker/stack.hpp"

namespace relevo::cli::migrate {

/// Disables fencing if it is enabled, and records in the CIB that the migration must enable it again.
Status suspend_fencing(const Stack& stack, const cib::Document& cib);

// Conditions for InterruptibleWait::wait(). Each returns what is still missing, or an empty message.

/// Pacemaker has stopped on all nodes. Otherwise stopping Corosync could cost a slower node its quorum, and the sbd
/// daemon would reset that node.
Result<UserMessage> pending_pacemaker_stops();
/// Relevo's watchdogs are paused, for the same reason. One node starts the pause.
Result<UserMessage> pending_disarming();
/// Relevo's watchdogs are armed. One node ends the pause that an earlier rollback has left.
Result<UserMessage> pending_arming();
/// Fencing is enabled again, if suspend_fencing() disabled it.
Result<UserMessage> pending_fencing(const Stack& stack);

}  // namespace relevo::cli::migrate
