// Performs the steps of a procedure (resmgr/procedure/step.hpp) for a command, and blocks until the end.
#pragma once

#include <functional>
#include <string>

#include "cli/session/session.hpp"
#include "resmgr/procedure/procedure.hpp"

namespace relevo::cli::resource_admin {

/// The options of run_procedure().
struct ProcedureOptions {
  std::string client;     ///< the tool that is recorded as the author of the changes
  Duration wait_limit{};  ///< for each wait that has no limit of its own
  /// Optional. It is called with each step, including the last, and again for a commit that is repeated.
  std::function<void(const procedure::Step&)> before_step{};
  /// Optional. It is called after each successful commit.
  std::function<void(const procedure::Step&)> after_commit{};
  /// Sends the request of an `ask_nodes` step, and returns the answer.
  std::function<Result<std::string>(const std::string&)> ask_nodes{};
  bool defers_signals = true;      ///< otherwise a signal terminates the process at once
  UserMessage interrupt_notice{};  ///< printed at a deferred signal, if the current step can take long
};

/// Runs a procedure, starting from the CIB that the session has read. After a success, the session
/// has the CIB with the result.
///
/// On SIGINT or SIGTERM, the function lets the procedure revert its edits, prints the error, and terminates the process
/// with that signal. A second signal terminates the process at once. SIGHUP and SIGPIPE are ignored during the run,
/// because a move or a restart of a virtual IP can disconnect the terminal.
Status run_procedure(session::Session& session, procedure::StepMachine& procedure, const ProcedureOptions& options);

/// Writes a progress text to standard error. Unlike fmt::print(), it does not abort a procedure if the write fails.
void print_progress(const std::string& text);

}  // namespace relevo::cli::resource_admin
