// Host name lookups for the commands that act on several hosts.
#include "cli/admin/cluster/host_names.hpp"

#include <algorithm>

#include "cli/hostd/client/client.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/running.hpp"
#include "common/config/cluster_config.hpp"
#include "common/message/codes/cluster.hpp"

namespace relevo::cli::cluster_admin {

std::string full_name(const std::string& name, const std::vector<std::string>& all) {
  std::string found;
  for (const auto& other : all) {
    if (other == name) return name;
    if (!other.starts_with(name + ".")) continue;
    if (!found.empty()) return name;
    found = other;
  }
  return found.empty() ? name : found;
}

Status expand_host_names(const io::Root& root, std::vector<std::string>& names, std::vector<std::string>* all) {
  if (names.empty()) return {};
  const auto known = hostd::client::request(root, hostd::ops.known_hosts);
  if (!known) return pass(known.error());
  for (auto& name : names) name = full_name(name, hostd::names_in(*known));
  std::sort(names.begin(), names.end());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  if (all != nullptr) *all = hostd::names_in(*known);
  return {};
}

Result<std::vector<std::string>> configured_nodes(const io::Root& root) {
  const auto config = supervisor::check_config(root);
  if (!config) return pass(config.error());
  // The sample file of the Corosync package does not count as a cluster, unless the daemons are running with it.
  if (config::is_unfinished(*config) && !supervisor::any_daemon(supervisor::what_runs(root)))
    return fail(ErrorKind::not_found, msg::cluster::not_configured());
  std::vector<std::string> names;
  for (const auto& node : config->nodes) names.push_back(node.name);
  return names;
}

}  // namespace relevo::cli::cluster_admin
