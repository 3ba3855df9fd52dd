// The preflight checks of a migration. They inspect this node and its cluster, and change nothing.
#pragma once

#include "cli/migrate/judge.hpp"

namespace relevo::cli::migrate {

/// Runs the checks for a migration from Pacemaker to Relevo.
[[nodiscard]] Findings look_at_pacemaker();
/// Runs the checks for a rollback from Relevo to Pacemaker.
[[nodiscard]] Findings look_at_relevo();

}  // namespace relevo::cli::migrate
