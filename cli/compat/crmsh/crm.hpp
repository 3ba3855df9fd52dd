// The crmsh-compatible `crm` command. It runs one command (`crm resource stop VIP`), a script, or an interactive shell.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::crmsh {

/// Runs crm. `arguments` excludes the program name. Returns 0 on success and 1 on failure.
int run(const std::vector<std::string>& arguments);

}  // namespace relevo::cli::crmsh
