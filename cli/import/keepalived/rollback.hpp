// Checks that a takeover has worked, and returns the addresses to keepalived if it has not.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/preflight.hpp"
#include "cli/session/session.hpp"

namespace relevo::cli::keepalived {

/// Waits until each of these resources, and each member of these groups, is started.
/// Errors: one is not started in time. The message names it, with the agent's reason if there is one.
Status verify_started(session::Session& session, const std::vector<std::string>& resources);

/// Reverts the changes that the import of `plan` has made to the CIB. `original` is the CIB before the import.
Status undo_import(session::Session& session, const cib::Document& original, const ImportPlan& plan);

/// Returns `cause` without the final period of another program's text, so that a further sentence can follow it.
[[nodiscard]] UserMessage without_final_period(const UserMessage& cause);

/// Reverts the import, and starts keepalived again on each node on which it ran according to `before`.
/// Returns `cause`, extended by the result and by what the administrator must do next.
[[nodiscard]] Error roll_back(session::Session& session, const cib::Document& original, const ImportPlan& plan,
                              Preflight& preflight, const Reports& before, const Error& cause);

}  // namespace relevo::cli::keepalived
