// The options and the steps that all commands share which change the quorum section.
#pragma once

#include <functional>
#include <string>

#include "cli/admin/cluster/config_target.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::quorum {

/// Returns --root, --corosync_conf, --force and --skip-offline.
[[nodiscard]] std::vector<Option> target_options(
    const char* force_help = "If the cluster is stopped, change only this node's configuration file");
/// Returns the configuration that those options select.
[[nodiscard]] cluster_admin::ConfigTarget target_of(const Arguments& args);

/// Returns the new text of a configuration.
using QuorumEdit = std::function<Result<std::string>(const cluster_admin::ParsedConfig&)>;

/// Reads the configuration, applies the edit and prints the outcome. Returns the exit code.
int change_quorum(const cluster_admin::ConfigTarget& target, const QuorumEdit& edit);

}  // namespace relevo::cli::quorum
