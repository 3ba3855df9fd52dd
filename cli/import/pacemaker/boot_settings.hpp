// Moves the start at boot from one stack to the other, and keeps anything else from starting Pacemaker's stack.
// Every function can be repeated after an interruption.
#pragma once

#include <string>

#include "cli/import/pacemaker/checks.hpp"
#include "cli/import/pacemaker/stack.hpp"

namespace relevo::cli::migrate {

/// Names the timers and other units that can start Corosync or Pacemaker.
[[nodiscard]] Findings check_other_starters();
/// Returns whether a migration has masked this unit.
[[nodiscard]] bool was_masked(const std::string& unit);

/// Enables the stack `to` if the other one starts at boot, and disables the other one with its triggers.
/// A rollback enables exactly the units that the migration has disabled.
Status move_boot_setting(const Stack& to);
/// Masks the units of Corosync and Pacemaker. They must have stopped, because a masked unit loses its KillMode=, and
/// its stop would then kill the resources.
Status mask_pacemaker();
/// Removes the masks of mask_pacemaker().
Status unmask_pacemaker();
/// Starts the triggers again, and deletes the record. Pacemaker must be running, because a timer can fire at once.
Status finish_rollback();

}  // namespace relevo::cli::migrate
