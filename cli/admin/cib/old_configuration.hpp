// Installs a configuration from a file, a backup or a checkpoint, and keeps the present nodes and state.
// resmgr/manifest/state/present_state.hpp has the rule.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cli/session/session.hpp"
#include "resmgr/manifest/state/present_state.hpp"

namespace relevo::cli::cib_admin {

/// Returns whether the session changes the cluster, or a shadow CIB that will be committed to it.
/// For any other CIB file, the tools apply the requested change without adjusting it.
[[nodiscard]] bool reaches_cluster(const session::Session& session);

/// Operations that bring back a configuration.
struct OldConfiguration {
  /// Derives the operations from Session::document(). It is called again after a concurrent change.
  std::function<Result<std::vector<cib::Operation>>()> operations;
  manifest::Origin origin = manifest::Origin::file;
  pugi::xml_node input{};               ///< the content of a file, which may be an edit of the present configuration
  const cib::Document* base = nullptr;  ///< see manifest::keep_present_state()
};

/// Applies the operations without their effect on the nodes and the state, and prints a warning for what it leaves out.
/// It implements --plan and --wait like Session::commit(). No value that an agent writes meanwhile is lost.
Status commit_old_configuration(session::Session& session, const OldConfiguration& old,
                                const session::CommitOptions& options);
/// The same for one operation whose XML comes from a file.
Status commit_file(session::Session& session, const cib::Operation& operation, const session::CommitOptions& options);

}  // namespace relevo::cli::cib_admin
