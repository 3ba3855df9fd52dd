// The commands of the `configure` level.
#pragma once

#include <map>
#include <string>

#include "cli/compat/crmsh/language/script.hpp"
#include "cli/compat/crmsh/pending.hpp"

namespace relevo::cli::crmsh {

/// Returns the usage of each command and statement of this level, by name.
[[nodiscard]] std::map<std::string, std::string> configure_usages();

/// Runs one command, such as `show`, `primitive ...` or `commit`. `verb` must be in configure_usages().
Status run_configure(PendingCib& pending, const std::string& verb, const Words& words);

}  // namespace relevo::cli::crmsh
