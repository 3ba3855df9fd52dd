// `pcs resource relations`: prints a tree of a resource's ordering constraints, parents and members.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: RESOURCE. --full adds agents and IDs.
Status resource_relations(Arguments arguments);

}  // namespace relevo::cli::pcs
