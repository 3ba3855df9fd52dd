// Reads the configuration as the scheduler does.
#include "cli/admin/cib/agent_meta.hpp"

#include "common/io/local_time.hpp"
#include "resmgr/scheduler/ordering/agent_meta.hpp"

namespace relevo::cli::cib_admin {

std::map<std::string, std::string> validation_meta(const cib::Document& document, const std::string& id) {
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  const auto index = scheduler::find_resource(cluster, id);
  if (!index || cluster.resources[*index].is_fence_device() || cluster.resources[*index].instances.empty()) return {};
  return scheduler::agent_variables(cluster, cluster.resources[*index].instances[0], std::nullopt, "validate-all");
}

}  // namespace relevo::cli::cib_admin
