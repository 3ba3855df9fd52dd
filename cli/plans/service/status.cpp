// Derives the state of a service from the states of its resources, and formats it.
#include "cli/plans/service/status.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "resmgr/cib/unit_notices.hpp"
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

Names units_waiting_for_upgrade(const scheduler::ClusterState& cluster, const Service& service,
                                const std::string& node) {
  Names units;
  const auto index = scheduler::find_node(cluster, node);
  if (!index) return units;
  for (const auto& [name, value] : cluster.nodes[*index].attributes)
    for (const auto& unit : service.units)
      if (name == cib::unit_notice && is_listed(words(value), "upgrade=" + unit.name)) units.push_back(unit.name);
  return units;
}

/// Unlike health::check_text(), the result always has the address and the port, and never the options.
std::string check_target(const HealthCheck& check) {
  const auto address = parse_ip(check.address, check.port);
  if (!address) return health::check_text(health::with_default_options(check), "");
  const auto target = check.host.empty() ? to_string(*address) : fmt::format("{}:{}", check.host, check.port);
  if (!check.is_http()) return "tcp:" + target;
  return (check.kind == HealthCheck::Kind::https ? "https://" : "http://") + target + check.argument;
}

nlohmann::json text_or_null(const std::string& text) { return text.empty() ? nlohmann::json() : nlohmann::json(text); }

}  // namespace

ServiceStatus status_of(const procedure::Observation& state, const Service& service) {
  ServiceStatus status{service, "stopped", "", {}, ""};
  if (service.units.empty()) return status;
  // During an update, the first address can be one that has not started yet.
  for (const auto& id : service.address_ids)
    if (const auto holders = running_nodes(state, id); status.node.empty() && !holders.empty())
      status.node = holders.front();
  status.unit_nodes = running_nodes(state, service.unit_id);
  for (const auto& id : service.parts())
    if (status.stopped_resource.empty() && std::ranges::count(running_nodes(state, id), status.node) == 0)
      status.stopped_resource = id;
  const auto cluster = scheduler::read_cluster_state(state.document(), state.now().at, state.now().utc_offset);
  for (auto& one : takeover::local_data(cluster))
    if (one.service == service.definition.name) status.local_data = std::move(one);
  for (const auto& one : file_sync::declarations(state.document()))
    if (one.service == service.definition.name) status.revisions = file_sync::node_revisions(cluster, one);
  for (auto& one : takeover::mirrors(cluster))
    if (one.resource == service.mirror_id) status.mirror = std::move(one);
  const auto unit = scheduler::find_resource(cluster, service.unit_id);
  for (const auto& one : service.units)
    if (const auto index = scheduler::find_resource(cluster, one.id);
        status.stopped_resource.empty() && index && service.definition.everywhere &&
        lacks_instance(cluster, *index, running_nodes(state, one.id)))
      status.stopped_resource = one.id;
  if (std::ranges::count(status.unit_nodes, status.node) != 0)
    status.state = status.stopped_resource.empty() ? "running" : "degraded";
  else if (unit && cluster.resources[*unit].options.target_role == scheduler::Role::stopped)
    status.state = "disabled";
  else
    status.state = "stopped";
  if (std::ranges::count(status.unit_nodes, status.node) != 0)
    status.waiting_units = units_waiting_for_upgrade(cluster, service, status.node);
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
  auto mirror = status.mirror ? takeover::to_json(*status.mirror) : nlohmann::json();
  if (status.mirror) mirror["device"] = definition.mirror->device;
  auto units = nlohmann::json::array(), checks = nlohmann::json::array();
  for (const auto& unit : service.units)
    units.push_back({{"name", unit.name},
                     {"resource", unit.id},
                     {"members", unit.members},
                     {"start_timeout", unit.start_timeout / 1s},
                     {"stop_timeout", unit.stop_timeout / 1s}});
  for (const auto& check : definition.checks) checks.push_back(health::check_text(check, definition.address));
  const auto timeout = [](const auto& time) { return text_or_null(time ? timeout_text(*time) : ""); };
  return {{"name", definition.name},
          {"unit", definition.unit},
          {"address", text_or_null(definition.address)},
          {"state", status.waiting_units.empty() ? status.state : "degraded"},
          {"waiting_for_upgrade", status.waiting_units},
          {"node", text_or_null(status.node)},
          {"unit_nodes", status.unit_nodes},
          {"everywhere", definition.everywhere},
          {"check", text_or_null(checks.empty() ? "" : check_target(definition.checks.front()))},
          {"gateway", text_or_null(definition.gateway)},
          {"file_system", file_system},
          {"mirror", mirror},
          {"group", text_or_null(service.group_id)},
          {"address_resource", text_or_null(service.address_id)},
          {"resources", service.primitives},
          {"units", units},
          {"addresses", definition.addresses},
          {"checks", checks},
          {"local_files", definition.local_files},
          {"files", definition.files},
          {"file_revisions", file_sync::to_json(status.revisions)},
          {"local_data", status.local_data ? status.local_data->paths : Names()},
          {"guarded", service.is_guarded()},
          {"start_timeout", timeout(definition.start_timeout)},
          {"stop_timeout", timeout(definition.stop_timeout)}};
}

std::vector<std::string> status_lines(const ServiceStatus& status) {
  const auto& definition = status.service.definition;
  const bool is_serving = std::ranges::count(status.unit_nodes, status.node) != 0;
  std::vector<std::string> lines{fmt::format(
      "{} at {}: {}{}", definition.name, definition.address.empty() ? "no address" : join(definition.addresses, ", "),
      status.state_text(), is_serving ? " on " + status.node : "")};
  for (const auto& unit : status.waiting_units)
    lines.push_back(fmt::format("  {} is stopped. The cluster starts it when the package manager has finished.", unit));
  // The first line already names a service that consists of one unit of its own name.
  for (const auto& unit : status.service.units)
    if (unit.members.size() > 1)
      lines.push_back(
          fmt::format("  unit: {}, with {}", unit.name, join({unit.members.begin() + 1, unit.members.end()}, ", ")));
    else if (definition.units.size() > 1 || default_name(unit.name) != definition.name)
      lines.push_back("  unit: " + unit.name);
  if (definition.everywhere && !status.unit_nodes.empty())
    lines.push_back(fmt::format("  {} runs on {}", definition.unit, join(status.unit_nodes, ", ")));
  if (const auto& mount = definition.file_system; mount && status.mirror)
    lines.push_back(
        fmt::format("  mirror: {} on {} ({})", definition.mirror->device, mount->directory, status.mirror->summary()));
  else if (mount)
    lines.push_back(fmt::format("  file system: {} on {} ({})", mount->device, mount->directory, mount->type));
  if (const auto warning = status.mirror ? status.mirror->warning() : UserMessage(); !warning.empty())
    lines.push_back("  Warning: " + warning.text());
  for (const auto& check : definition.checks)
    lines.push_back("  health check: " + health::options_text(check.options) + check_target(check));
  if (!definition.gateway.empty()) lines.push_back("  gateway check: " + definition.gateway);
  if (!definition.files.empty())
    lines.push_back(fmt::format("  files: {} ({})", join(definition.files, ", "), revisions_text(status.revisions)));
  for (const auto& one : status.revisions)
    if (const auto line = fmt::format("  Warning: {}", one.warning); !one.warning.empty() && !is_listed(lines, line))
      lines.push_back(line);
  if (!definition.local_files.empty()) lines.push_back("  local files: " + join(definition.local_files, ", "));
  if (const auto& data = status.local_data) {
    lines.push_back("  Note: " + data->finding().text());
    lines.push_back("  " + data->remedy().text());
  }
  if (status.service.conversion)
    lines.push_back("  " + status.service.unfinished_conversion().text());
  else if (status.service.is_changing)
    lines.push_back(fmt::format("  An update has not finished. If it was interrupted, run 'relevo service update {}'.",
                                definition.name));
  else if (!status.service.is_guarded())
    lines.push_back(
        fmt::format("  The service has no start guard. Run 'relevo service update {}' to add it without a restart.",
                    definition.name));
  if (!status.stopped_resource.empty() && status.state != "disabled")
    lines.push_back(
        fmt::format("  Run 'relevo explain {}' to see why that resource is stopped.", status.stopped_resource));
  return lines;
}

}  // namespace relevo::cli::service
