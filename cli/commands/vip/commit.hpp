// Applies the changes of `relevo vip`. Each function prints any errors, and returns the exit code.
#pragma once

#include <functional>

#include "cli/session/session.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/procedure/step.hpp"

namespace relevo::cli::vip {

/// Commits a change, and waits up to 30 s for the cluster to become idle.
int commit_and_wait(session::Session& session, edit::EditResult change);
/// Does the same for the change that `derive` returns. After a concurrent change, it calls `derive` again.
int commit_and_wait(session::Session& session, const std::function<edit::EditResult()>& derive);
/// Does the same for the changes in a draft.
int commit_and_wait(session::Session& session, const edit::Draft& draft);
/// Runs a procedure.
int run_steps(session::Session& session, procedure::StepMachine&& steps);

}  // namespace relevo::cli::vip
