// `relevo lab inventory`, which prints the hosts of a lab as an Ansible inventory.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::lab {

/// Runs the command and returns its exit code.
int inventory_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::lab
