// Sends the steps of an apply to the cluster, and waits for the result.
#pragma once

#include <chrono>
#include <optional>

#include "cli/session/session.hpp"
#include "resmgr/manifest/stop_step.hpp"

namespace relevo::cli::apply_commands {

struct CommitTimes {
  std::chrono::seconds limit;  ///< for removed resources to stop, and for --wait
  bool wait = false;
  std::optional<std::chrono::seconds> rollback_after{};
};

/// Stops the removed resources, and then applies the manifest in one change.
/// Fails if another command has changed the configuration since the session read it, or if the change is rolled back.
Status commit(session::Session& session, const manifest::Planner& planner, const CommitTimes& times);
/// Removes the record of a pending rollback.
Status cancel_rollback(session::Session& session);

}  // namespace relevo::cli::apply_commands
