// Holds the start of a service that an administrator runs on another node, with `relevo service override`.
#pragma once

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// Withholds the starts of such a unit and of its group on all other nodes. The group may mount the unit's disk.
///
/// No history shows the copy, so the earlier stages would start a second one. The hold is short: the node of the copy
/// probes it as soon as the service runs nowhere else, and the next plan then keeps or moves it.
void hold_beside_manual_copies(const cib::Document& document, Plan& plan);

}  // namespace relevo::scheduler
