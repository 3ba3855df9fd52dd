// The `configure` commands that read or write the configuration as text. Each gets the words after its name.
#pragma once

#include "cli/compat/crmsh/language/script.hpp"
#include "cli/compat/crmsh/pending.hpp"

namespace relevo::cli::crmsh {

/// `show [xml] [FILTER...]`
Status show_objects(PendingCib& pending, const Words& words);
/// `save [xml] [FILTER...] FILE`
Status save_objects(PendingCib& pending, const Words& words);
/// `load [xml] replace|update|push FILE`
Status load_objects(PendingCib& pending, const Words& words);
/// `edit [xml] [FILTER...]`
Status edit_objects(PendingCib& pending, const Words& words);
/// `filter COMMAND [xml] [FILTER...]`
Status filter_objects(PendingCib& pending, const Words& words);
/// Runs a statement such as `primitive ...`, including its keyword.
Status define_object(PendingCib& pending, const Statement& statement);

}  // namespace relevo::cli::crmsh
