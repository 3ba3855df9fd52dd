// Expands short host names, and lists the known hosts and the configured nodes.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::cluster_admin {

/// Expands `node2` to `node2.example.com` if exactly one name in `all` matches. Otherwise returns `name` unchanged.
[[nodiscard]] std::string full_name(const std::string& name, const std::vector<std::string>& all);
/// Expands short names to the full names that relevo-hostd knows, and removes duplicates. If `names` is not empty,
/// `all` receives the names of all known hosts.
Status expand_host_names(const io::Root& root, std::vector<std::string>& names,
                         std::vector<std::string>* all = nullptr);
/// Returns the node names in the local cluster configuration. Errors: the configuration is missing or invalid.
Result<std::vector<std::string>> configured_nodes(const io::Root& root);

}  // namespace relevo::cli::cluster_admin
