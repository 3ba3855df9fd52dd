// Limits the search to one service, for `relevo service`.
#include "cli/diagnosis/doctor/local_data.hpp"

#include "cli/diagnosis/doctor/publication.hpp"

namespace relevo::cli::doctor {
namespace {

DataByUnit scan_service(DataScope scope, const std::string& service) {
  std::erase_if(scope.units, [&](const auto& unit) { return unit.service != service; });
  return scan_data(scope, Clock::now() + 20s);
}

ServiceData summarize_data(const DataScope& scope, const DataByUnit& results) {
  ServiceData data;
  for (const auto& unit : scope.units) {
    const auto found = results.find(unit.name);
    if (found == results.end() || !found->second.exists) continue;
    data.units.push_back(unit.resource);
    for (const auto& one : found->second.paths) data.paths.push_back(one.path);
  }
  data.paths = takeover::displayed_paths(data.paths);
  return data;
}

}  // namespace

ServiceData find_service_data(const scheduler::ClusterState& cluster, scheduler::NodeIndex node,
                              const std::string& service) {
  const DataScope scope{std::string(cluster.nodes[node].name), takeover::data_units(cluster),
                        relevo::doctor::managed_mount_points(cluster, node), takeover::published_data(cluster)};
  return summarize_data(scope, scan_service(scope, service));
}

ServiceData record_service_data(const io::Root& root, const std::string& service) {
  const auto cib = read_local_cib(root);
  const auto scope = data_scope(root, plan_work(cib, cib.node));
  const auto results = scan_service(scope, service);
  // The result is stored even if it cannot be published now. The next event or periodic check publishes it.
  (void)publish(root, {.data = results, .keeps_starts = true});
  return summarize_data(scope, results);
}

}  // namespace relevo::cli::doctor
