// Performs the steps of a restart, a move or a deletion (resmgr/procedure) for a command, and blocks until the end.
#pragma once

#include <functional>
#include <string>

#include "cli/session/session.hpp"
#include "resmgr/procedure/procedure.hpp"

namespace relevo::cli::resource_admin {

/// The options of run_procedure().
struct ProcedureOptions {
  std::string client;     ///< the tool that is recorded as the author of the changes
  Duration wait_limit{};  ///< limits each wait for an idle cluster
  /// Optional. It is called before each commit and each wait, and again for a commit that is repeated.
  std::function<void(const procedure::Step&)> before_step{};
  /// Optional. It is called after each successful commit.
  std::function<void(const procedure::Step&)> after_commit{};
};

/// Runs a procedure on a running cluster, starting from the CIB that the session has read. After a success, the session
/// has the CIB with the result.
///
/// On SIGINT or SIGTERM, the function reverts the temporary edit, prints the error, and terminates the process with
/// that signal. A second signal terminates the process at once. SIGHUP and SIGPIPE are ignored during the run, because
/// a move or a restart of a virtual IP can disconnect the terminal.
Status run_procedure(session::Session& session, procedure::Procedure& procedure, const ProcedureOptions& options);

/// Writes a progress text to standard error. Unlike fmt::print(), it does not abort a procedure if the write fails.
void print_progress(const std::string& text);

}  // namespace relevo::cli::resource_admin
