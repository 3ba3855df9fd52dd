// Writes one object as a crm statement.
#pragma once

#include "cli/compat/crmsh/language/objects.hpp"

namespace relevo::cli::crmsh {

/// Returns the lines of the statement. The IDs in `needed_ids` are written as `$id`.
/// The result omits what the syntax cannot express. show.hpp detects that, and writes XML instead.
/// An agent of the provider heartbeat is written as its type alone, unless `needs_provider` is set.
[[nodiscard]] Words format_object(Element object, const IdSet& needed_ids, bool needs_provider);

}  // namespace relevo::cli::crmsh
