// Corosync's command-line tools, with their options, output and exit codes. Arguments exclude the program's name.
#pragma once

#include <string>
#include <vector>

#include "cli/compat/tool/program.hpp"

namespace relevo::cli::corosync {

/// corosync-cfgtool(8): shows links and nodes, reloads the configuration, and stops the daemon.
int cfgtool(const std::vector<std::string>& args);
/// corosync-cmapctl(8): shows and sets the keys of cmap_keys(7), and shows statistics.
int cmapctl(const std::vector<std::string>& args);
/// corosync-cpgtool(8): lists the process groups and their members.
int cpgtool(const std::vector<std::string>& args);
/// corosync-blackbox(8): prints the most recent log messages of the membership daemon.
int blackbox(const std::vector<std::string>& args);

/// Returns the tool with that name, or null.
[[nodiscard]] tool::Program find(const std::string& name);

}  // namespace relevo::cli::corosync
