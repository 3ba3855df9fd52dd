// Merges repeated sections and keys of cluster.conf. As in Corosync, the last value applies.
#pragma once

#include "common/base/note.hpp"
#include "common/config/syntax.hpp"

namespace relevo::config {

/// Merges sections with the same name, except those that describe one object each, such as nodes and interfaces.
/// Keeps the last value of a repeated key, and drops keys without a value. Adds a warning to `notes` for each change.
void merge_repeated(Section& section, std::string_view file, Notes& notes);

}  // namespace relevo::config
