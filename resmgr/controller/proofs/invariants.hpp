// Asserts the rules of docs/internals/safety.md that must hold after every step of the controller.
#pragma once

#include "resmgr/controller/fencing/local_fence_calls.hpp"
#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/proofs/watchdog_guard.hpp"

namespace relevo::controller {

/// Aborts the process if a rule is broken.
///
/// The fencer asserts rules P1 and P10, and the wait in rule P9. NodeTable::mark_stopped() asserts rules P3 and P5.
/// Rule P8 is asserted in clean_up() and at the end of a shutdown.
void assert_safety_rules(const NodeView& node, const WatchdogGuard& guard, const LocalFenceCalls& fence_calls);

}  // namespace relevo::controller
