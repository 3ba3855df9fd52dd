// The `cib` level of crm, which manages shadow CIBs.
#pragma once

#include <string>

#include "cli/compat/crmsh/levels.hpp"

namespace relevo::cli::crmsh {

/// Returns the name of the active shadow CIB, or `live`.
[[nodiscard]] std::string active_shadow();
/// Directs all later commands to this shadow CIB, or to the real CIB if `name` is `live`. Returns the exit code.
int use_shadow(const std::string& name);
/// Deletes the shadow CIB that `cib new` has created without a name, if there is one.
void delete_temporary_shadow();
/// Returns the commands of the `cib` level.
[[nodiscard]] CommandTable cib_commands();
/// Returns whether `live` stands for the running cluster, and not for the file in CIB_file.
[[nodiscard]] bool live_is_cluster();

}  // namespace relevo::cli::crmsh
