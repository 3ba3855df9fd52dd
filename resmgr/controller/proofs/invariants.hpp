// Asserts the rules of docs/internals/safety.md that must hold after every step of the controller.
#pragma once

#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/proofs/watchdog_guard.hpp"

namespace relevo::controller {

/// Aborts the process if a rule is broken.
///
/// Rule P1 is asserted in the fencer, and rules P3 and P5 in Replica::mark_stopped().
void assert_safety_rules(const NodeView& node, const WatchdogGuard& guard);

}  // namespace relevo::controller
