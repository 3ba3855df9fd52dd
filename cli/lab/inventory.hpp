// `relevo lab inventory`, which prints the hosts of a lab as an Ansible inventory.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::lab {

/// Returns the command `relevo lab inventory`.
[[nodiscard]] Command inventory_command();

}  // namespace relevo::cli::lab
