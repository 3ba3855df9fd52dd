// Validates the instance attributes of a resource against the agent's metadata.
#pragma once

#include "cli/verbs/agent.hpp"
#include "cli/verbs/change.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// Adds forceable errors for unknown parameters, and for values of unique parameters that another resource with the
/// same agent uses. If `is_new` is set, all required parameters must also be present, and no value may be empty.
void check_parameters(const Asked& asked, const std::string& resource, const Agent& agent, const AgentFacts& facts,
                      const Pairs& parameters, bool is_new, Change& change);

}  // namespace relevo::cli::verbs
