// Performs an order on this node. The caller must be root, and must not be in the sandbox of a unit.
#pragma once

#include "cli/plans/mirror/protocol.hpp"

namespace relevo::cli::mirror {

/// Takes the lock of a mirror until this process ends. Fails at once if another process has it.
Status lock_mirror(const std::string& name);
/// Tests the order with check_order(), and performs it. Returns the state from before the action.
Result<Survey> perform_here(const Order& order);

}  // namespace relevo::cli::mirror
