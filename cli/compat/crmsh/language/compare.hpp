// Decides whether a parsed definition has the same meaning as an element of the configuration.
#pragma once

#include "cli/compat/crmsh/language/objects.hpp"

namespace relevo::cli::crmsh {

/// Returns whether the two elements differ only in default values, empty sets, and IDs that the definition omits.
/// The IDs in `needed_ids` must not be omitted. The members of a container are compared by their IDs.
[[nodiscard]] bool describes(Element definition, Element existing, const IdSet& needed_ids = {});

/// Returns whether the element is an empty attribute set or list of operations whose ID is not in `needed_ids`.
[[nodiscard]] bool is_unused_set(Element element, const IdSet& needed_ids);

}  // namespace relevo::cli::crmsh
