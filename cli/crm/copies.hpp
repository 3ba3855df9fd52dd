// The `cib` level of crm, which manages shadow CIBs through crm_shadow. The code calls a shadow CIB a copy.
#pragma once

#include <string>

#include "cli/crm/levels.hpp"

namespace relevo::cli::crm {

/// Returns the name of the active shadow CIB, or `live`.
[[nodiscard]] std::string copy_in_use();
/// Directs all later commands to this shadow CIB, or to the real CIB if `name` is `live`. Returns the exit code.
int use_copy(const std::string& name);
/// Returns the commands of the `cib` level.
[[nodiscard]] Verbs cib_verbs();
/// Returns whether `live` stands for the running cluster, and not for the file in CIB_file.
[[nodiscard]] bool live_is_cluster();

}  // namespace relevo::cli::crm
