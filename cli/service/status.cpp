// Derives the state of a service from the states of its resources, and formats it.
#include "cli/service/status.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::cli::service {
namespace {

std::vector<std::string> running_nodes(const procedure::Observation& state, const std::string& id) {
  std::vector<std::string> nodes;
  for (const auto& instance : state.active(id))
    if (instance.is_running) nodes.push_back(instance.node);
  std::ranges::sort(nodes);
  return nodes;
}

/// Returns whether a node that may run an instance of the cloned primitive has none.
bool lacks_instance(const scheduler::ClusterState& cluster, scheduler::ResourceIndex primitive,
                    const std::vector<std::string>& running) {
  const takeover::Dependencies dependencies(cluster);
  for (const auto index : cluster.nodes.indexes())
    if (const auto& node = cluster.nodes[index]; node.online && !node.standby && !node.shutdown &&
                                                 dependencies.may_run_on(primitive, index) &&
                                                 std::ranges::count(running, node.name) == 0)
      return true;
  return false;
}

std::string check_text(const HealthCheck& check) {
  const auto address = parse_ip(check.address, check.port);
  const auto target = address && check.host.empty()
                          ? to_string(*address)
                          : fmt::format("{}:{}", check.host.empty() ? check.address : check.host, check.port);
  return check.url_path.empty() ? "tcp:" + target : "http://" + target + check.url_path;
}

nlohmann::json text_or_null(const std::string& text) { return text.empty() ? nlohmann::json() : nlohmann::json(text); }

}  // namespace

ServiceStatus status_of(const procedure::Observation& state, const Service& service) {
  const auto holders = running_nodes(state, service.address_id);
  ServiceStatus status{service, "", holders.empty() ? "" : holders.front(), running_nodes(state, service.unit_id), ""};
  for (const auto& id :
       {service.address_id, service.file_system_id, service.unit_id, service.check_id, service.gateway_id})
    if (status.stopped_resource.empty() && !id.empty() &&
        std::ranges::count(running_nodes(state, id), status.node) == 0)
      status.stopped_resource = id;
  const auto cluster = scheduler::read_cluster_state(state.document(), state.now().at, state.now().utc_offset);
  const auto unit = scheduler::find_resource(cluster, service.unit_id);
  if (status.stopped_resource.empty() && unit && service.definition.everywhere &&
      lacks_instance(cluster, *unit, status.unit_nodes))
    status.stopped_resource = service.unit_id;
  if (std::ranges::count(status.unit_nodes, status.node) != 0)
    status.state = status.stopped_resource.empty() ? "running" : "degraded";
  else if (unit && cluster.resources[*unit].options.target_role == scheduler::Role::stopped)
    status.state = "disabled";
  else
    status.state = "stopped";
  return status;
}

std::vector<ServiceStatus> list_services(const cib::Document& document, LocalTime now) {
  std::vector<ServiceStatus> list;
  const auto services = find_services(document);
  if (services.empty()) return list;
  const procedure::Observation state(document, now);
  for (const auto& service : services) list.push_back(status_of(state, service));
  return list;
}

nlohmann::json to_json(const ServiceStatus& status) {
  const auto& service = status.service;
  const auto& definition = service.definition;
  nlohmann::json file_system;
  if (const auto& mount = definition.file_system)
    file_system = {{"device", mount->device}, {"directory", mount->directory}, {"fstype", mount->type}};
  return {{"name", definition.name},
          {"unit", definition.unit},
          {"address", text_or_null(definition.address)},
          {"state", status.state},
          {"node", text_or_null(status.node)},
          {"unit_nodes", status.unit_nodes},
          {"everywhere", definition.everywhere},
          {"check", text_or_null(definition.check ? check_text(*definition.check) : "")},
          {"gateway", text_or_null(definition.gateway)},
          {"file_system", file_system},
          {"group", text_or_null(service.group_id)},
          {"address_resource", text_or_null(service.address_id)},
          {"resources", service.primitives}};
}

std::vector<std::string> status_lines(const ServiceStatus& status) {
  const auto& definition = status.service.definition;
  const bool is_serving = std::ranges::count(status.unit_nodes, status.node) != 0;
  std::vector<std::string> lines{fmt::format("{} at {}: {}{}", definition.name,
                                             definition.address.empty() ? "no address" : definition.address,
                                             status.state, is_serving ? " on " + status.node : "")};
  if (definition.everywhere && !status.unit_nodes.empty())
    lines.push_back(fmt::format("  {} runs on {}", definition.unit, join(status.unit_nodes, ", ")));
  if (const auto& mount = definition.file_system)
    lines.push_back(fmt::format("  file system: {} on {} ({})", mount->device, mount->directory, mount->type));
  if (definition.check) lines.push_back("  health check: " + check_text(*definition.check));
  if (!definition.gateway.empty()) lines.push_back("  gateway check: " + definition.gateway);
  if (!status.stopped_resource.empty() && status.state != "disabled")
    lines.push_back(
        fmt::format("  Run 'relevo explain {}' to see why that resource is stopped.", status.stopped_resource));
  return lines;
}

}  // namespace relevo::cli::service
