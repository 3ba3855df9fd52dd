// Host name lookups for the commands that act on several hosts.
#include "cli/commands/hosts/names.hpp"

#include <nlohmann/json.hpp>

#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/running.hpp"
#include "common/config/cluster_config.hpp"
#include "common/message/codes/cluster.hpp"

namespace relevo::cli::hosts {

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

std::vector<std::string> keys_of(const nlohmann::json& known) {
  std::vector<std::string> names;
  for (const auto& [name, host] : known.items()) names.push_back(name);
  return names;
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

}  // namespace relevo::cli::hosts
