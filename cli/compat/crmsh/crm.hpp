// The crmsh-compatible `crm` command. It runs one command (`crm resource stop VIP`), a script, or an interactive shell.
#pragma once

#include <functional>
#include <string>
#include <vector>

namespace relevo::cli::crmsh {

/// Runs crm. `arguments` excludes the program name. Returns 0 on success and 1 on failure.
/// `cluster_command` runs `relevo cluster`, for the commands that act on other hosts.
int run(const std::vector<std::string>& arguments,
        const std::function<int(const std::vector<std::string>&)>& cluster_command);

}  // namespace relevo::cli::crmsh
