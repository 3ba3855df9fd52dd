// Runs the procedures of cli/plans/service for a command. Each function prints the messages, and returns the exit code.
#pragma once

#include <string>

#include "cli/plans/service/procedure.hpp"
#include "cli/session/session.hpp"

namespace relevo::cli::cluster_admin {

/// Runs a procedure. For a preview, it shows the plan of the change that the procedure ends with.
int run_or_preview(session::Session& session, procedure::StepMachine& procedure, service::Mode mode);
/// Changes the service `name`. With an empty name, it adds a service.
/// With `may_ask`, a user at a terminal can cancel the change after a warning about data that does not move.
/// A request with --files needs an `environment` that has the functions for the files.
int update_service(session::Session& session, const std::string& name, const service::Request& request,
                   service::Mode mode = service::Mode::apply, bool may_ask = false,
                   service::Environment environment = {});
/// Stops and deletes a service.
int remove_service(session::Session& session, const std::string& name, service::Mode mode);

}  // namespace relevo::cli::cluster_admin
