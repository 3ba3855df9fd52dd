// The files and the transient systemd units of an update on this node. Only root can read the files.
#pragma once

#include "cli/plans/update/run.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::update {

/// The hidden commands that run in the units `relevo-NAME.service`.
inline constexpr const char *coordinator_command = "update-coordinator", *job_command = "update-job";

/// Locks the files until the descriptor is closed.
Result<io::Fd> lock_state();
/// Returns this node's copy of the run, which is empty if there has been none.
Result<Run> load_run();
/// Stores the run durably, and publishes its progress for `relevo status`.
Status save_run(const Run& run);
/// Records that this node coordinates this generation of the run.
Status save_owner(const Run& run);
/// Returns whether the run is running, and this node has called save_owner() for it.
[[nodiscard]] bool is_coordinated_here(const Run& run);
/// Returns the last job of this node, which is empty if there has been none.
Result<Job> load_job();
/// Stores the job durably.
Status save_job(const Job& job);

/// Runs one of the hidden commands in its unit. That unit is independent of the terminal and of Relevo's daemons.
Status start_unit(const std::string& command);
/// Returns false if the unit of a hidden command is known to be stopped.
[[nodiscard]] bool may_unit_run(const std::string& command);

}  // namespace relevo::cli::update
