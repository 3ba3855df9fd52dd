// The individual checks of verify(). Each appends to `findings`. This header is internal to resmgr/advice.
#pragma once

#include <vector>

#include "resmgr/advice/verify.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/facts.hpp"

namespace relevo::advice {

using Findings = std::vector<Finding>;

/// Finds pairs of colocation or location constraints with INFINITY and -INFINITY for the same thing.
void find_contradictions(const scheduler::Facts& facts, Findings& findings);
/// Finds cycles of start and promote orderings.
void find_order_loops(const scheduler::Facts& facts, Findings& findings);
/// Finds resources that no node could run, even with all nodes online.
void find_homeless(const cib::Document& document, LocalTime now, Findings& findings);
/// Finds options that are deprecated or do not have their stated effect, and storage fence devices without unfencing.
void find_doubtful_options(const cib::Document& document, const scheduler::Facts& facts, Findings& findings);
/// Finds disruptive consequences of the current state, such as fencing a node or stopping an orphaned resource.
void find_trouble(const cib::Document& document, LocalTime now, const scheduler::Facts& facts, Findings& findings);

}  // namespace relevo::advice
