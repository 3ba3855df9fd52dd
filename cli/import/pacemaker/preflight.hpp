// The preflight checks of a migration. They inspect this node and its cluster, and change nothing.
#pragma once

#include "cli/import/pacemaker/checks.hpp"

namespace relevo::cli::migrate {

/// Runs the checks for a migration from Pacemaker to Relevo.
[[nodiscard]] Findings preflight_migration();
/// Runs the checks for a rollback from Relevo to Pacemaker.
[[nodiscard]] Findings preflight_rollback();
/// Runs the checks that do not need the old resource manager, before its membership daemon is stopped.
[[nodiscard]] Findings preflight_resume();

}  // namespace relevo::cli::migrate
