// The command `relevo import keepalived`, which converts keepalived.conf files to cluster resources.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/configuration.hpp"
#include "cli/import/keepalived/included_files.hpp"

namespace relevo::cli::keepalived {

/// Reads the keepalived.conf of one node, with all included files. Problems are recorded in the result's findings.
/// `host` selects the `@name` lines. If it is empty, such lines are errors.
[[nodiscard]] Configuration read_node_config(const std::string& path, const std::string& host);

/// Reads the files of several nodes, and warns about each included file that more than one of them uses.
[[nodiscard]] std::vector<Configuration> read_node_configs(const std::vector<ConfigSource>& sources);

/// Runs `relevo import`. The first argument names the source format. Returns the exit code.
int import_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::keepalived
