// Merges a definition into an existing object, for the statements that add values instead of replacing the object.
#pragma once

#include "cli/compat/crmsh/language/objects.hpp"

namespace relevo::cli::crmsh {

/// Merges a node, a set of properties or defaults, or a fencing topology. The parts of the definition must have IDs.
/// Values that the definition does not mention are kept.
void merge_object(Element object, Element definition);

}  // namespace relevo::cli::crmsh
