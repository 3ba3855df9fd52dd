// The capabilities that `pcs --version --full` reports. Programs such as Ansible roles select commands by them.
#pragma once

#include <string>

namespace relevo::cli::pcs {

/// Returns the names of the pcs capabilities that Relevo implements, separated by spaces.
[[nodiscard]] std::string capabilities();

}  // namespace relevo::cli::pcs
