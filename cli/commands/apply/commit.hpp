// Performs the steps of an apply through a session. resmgr/manifest/procedure.hpp decides on them.
#pragma once

#include "cli/session/session.hpp"
#include "resmgr/manifest/procedure.hpp"

namespace relevo::cli::apply_commands {

/// The result of commit().
struct CommitResult {
  Status status;
  bool is_applied = false;  ///< the change is in effect, which is also possible after an error
};

/// Stops the removed resources, and then applies the manifest in one change. `is_quiet` omits the progress.
/// Fails if another command has changed the configuration since the session read it, or if the change is rolled back.
CommitResult commit(session::Session& session, const manifest::Planner& planner,
                    const manifest::ProcedureOptions& options, bool is_quiet);
/// Removes the record of a pending rollback.
Status cancel_rollback(session::Session& session);

}  // namespace relevo::cli::apply_commands
