// Runs one action in the agent's own process.
#pragma once

#include "agents/lib/ocf.hpp"

namespace relevo::agents::ipaddr2 {

/// Runs the action to its end. It also handles the cases that a batch cannot: the standard agent, a probe port, and
/// an address that the provider translates.
Answer run_action(const Call& call);

}  // namespace relevo::agents::ipaddr2
