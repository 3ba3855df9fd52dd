// The output of --plan for a procedure that changes the configuration several times.
#pragma once

#include <string>
#include <vector>

#include "cli/session/session.hpp"

namespace relevo::cli::session {

/// Prints the effects of the edits, of which each follows when the cluster is idle again. Changes nothing.
Status print_sequence_plan(Session& session, const std::vector<std::vector<cib::Operation>>& edits,
                           const std::string& client);

}  // namespace relevo::cli::session
