// Derives the work of one host from the CIB.
#include "resmgr/doctor/work.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/storage_agents.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/scheduler/ordering/agent_meta.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/dlm_resources.hpp"

namespace relevo::doctor {
namespace {

using namespace scheduler;

bool is_storage(const Resource& resource) {
  return takeover::is_service(resource) && model::storage_layer(resource.type) != model::StorageLayer::none;
}

std::string parameter_of(const ClusterState& cluster, const Resource& resource, NodeIndex node, std::string_view name) {
  for (const auto& parameter : parameters(cluster, resource.instances[0], node))
    if (parameter.name == name) return std::string(parameter.value);
  return {};
}

/// Returns the mount point of a file system without a final slash, or an empty string.
std::string mount_point_of(const ClusterState& cluster, const Resource& resource, NodeIndex node) {
  if (!is_storage(resource)) return {};
  auto path = parameter_of(cluster, resource, node, "directory");
  if (resource.type.ends_with(".mount")) {
    // The name of a mount unit is its escaped path. Source: systemd.mount(5).
    path = fmt::format("/{}", resource.type.substr(0, resource.type.rfind('.')));
    std::ranges::replace(path, '-', '/');
    for (auto at = path.find("\\x2d"); at != std::string::npos; at = path.find("\\x2d")) path.replace(at, 4, "-");
  }
  while (path.ends_with('/')) path.pop_back();
  return path;
}

/// Returns the address of a virtual IP in its canonical form, or an empty string.
std::string address_of(const ClusterState& cluster, const Resource& resource, NodeIndex node) {
  const auto name = takeover::is_service(resource) ? address_parameter(resource.type) : "";
  const auto address = name.empty() ? std::nullopt : parse_ip(parameter_of(cluster, resource, node, name));
  return address ? ip_text(*address) : "";
}

/// Returns a bit for a file in a unit's command. Its position cannot be used, because the units of two nodes can
/// differ.
std::uint32_t bit_of_path(std::string_view path) {
  std::uint32_t hash = 0;
  for (const char c : path) hash = hash * 33 + static_cast<unsigned char>(c);
  return 1U << (hash % 31);
}

/// Returns the meta attributes of the resource, which select its checks.
std::map<std::string, std::string> meta_variables(const ClusterState& cluster, ResourceIndex index, NodeIndex node) {
  std::map<std::string, std::string> variables{{"CRM_meta_on_node", std::string(cluster.nodes[node].name)}};
  for (const auto& [name, value] : meta_attributes(cluster, index)) {
    auto key = fmt::format("CRM_meta_{}", name);
    std::ranges::replace(key, '-', '_');
    variables.emplace(key, value);
  }
  return variables;
}

bool has_opted_out(const ClusterState& cluster, ResourceIndex index) {
  return std::ranges::any_of(meta_attributes(cluster, index), [](const Attribute& meta) {
    return meta.name == "relevo-takeover-check" && parse_bool(meta.value) == false;
  });
}

}  // namespace

std::string ResourceCheck::parameter(const std::string& name) const {
  return std::string(model::value_in(parameters, name));
}

std::string address_parameter(std::string_view type) {
  return std::string(model::address_parameter("ocf", "heartbeat", type));
}

std::vector<std::string> managed_mount_points(const ClusterState& cluster, NodeIndex node) {
  std::vector<std::string> paths;
  for (const auto& resource : cluster.resources)
    if (auto path = mount_point_of(cluster, resource, node); path.starts_with('/')) paths.push_back(std::move(path));
  return paths;
}

std::set<std::string> virtual_addresses(const ClusterState& cluster, NodeIndex node) {
  std::set<std::string> all;
  for (const auto& resource : cluster.resources) all.insert(address_of(cluster, resource, node));
  all.erase("");
  return all;
}

bool names_input_file(std::string_view name, const std::string& value) {
  constexpr std::array outputs{"pid", "state", "log", "sock", "lock", "tmp", "envfile", "link", "url", "output"};
  constexpr std::array transient{"/run/",     "/var/run/", "/var/lock/", "/var/log/", "/tmp/",
                                 "/var/tmp/", "/dev/shm/", "/proc/",     "/sys/"};
  return value.starts_with('/') && !value.starts_with("//") && value.find_first_of(" \t\n,*$") == std::string::npos &&
         std::ranges::none_of(outputs, [&](const char* part) { return name.find(part) != std::string_view::npos; }) &&
         std::ranges::none_of(transient, [&](const char* directory) { return (value + "/").starts_with(directory); });
}

std::map<std::string, std::string> validation_parameters(const ResourceCheck& check) {
  auto parameters = check.agent_variables;
  // With a lower level, an agent checks only its parameters and not the host. Source: OCF resource agent API 1.1.
  parameters["OCF_CHECK_LEVEL"] = "10";
  return parameters;
}

std::vector<ResourceCheck> plan_resource_checks(const ClusterState& cluster, NodeIndex node) {
  const takeover::Dependencies dependencies(cluster);
  std::map<ResourceIndex, std::string> mount_points;
  for (const auto index : cluster.resources.indexes())
    if (auto path = mount_point_of(cluster, cluster.resources[index], node); !path.empty())
      mount_points[index] = std::move(path);
  const auto is_on_cluster_storage = [&](const std::string& path) {
    return std::ranges::any_of(mount_points,
                               [&](const auto& one) { return (path + "/").starts_with(one.second + "/"); });
  };
  const auto is_inactive_storage = [&](ResourceIndex index) {
    const auto& resource = cluster.resources[index];
    return is_storage(resource) && (resource.has_roles() || !takeover::is_in_use_on(cluster, index, node));
  };
  std::set<std::uint32_t> invalid_elsewhere;
  for (const auto other : cluster.nodes.indexes())
    for (const auto& [key, result] : takeover::record_of(cluster.nodes[other]))
      if (other != node && result.problem >= takeover::Problem::validation) invalid_elsewhere.insert(key);
  const auto dlm = takeover::dlm_resources(cluster);
  std::vector<ResourceCheck> checks;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (!takeover::is_service(resource) || resource.options.target_role == Role::stopped || !resource.options.managed ||
        cluster.nodes[node].maintenance || !dependencies.may_run_on(index, node) || has_opted_out(cluster, index))
      continue;
    auto& check = checks.emplace_back();
    check.id = resource.id;
    check.standard = resource.agent_class;
    check.provider = resource.provider;
    check.type = resource.type;
    check.key = takeover::record_key(cluster, index, node);
    check.is_active = takeover::is_in_use_on(cluster, index, node);
    check.is_running = std::ranges::any_of(resource.histories, [&](HistoryIndex one) {
      const auto& history = cluster.histories[one];
      return history.node == node && is_active(history.role) && !history.failure && history.pending == AgentTask::none;
    });
    bool lacks_lvmlockd = false;
    for (const auto needed : dependencies.prerequisites(index)) {
      check.lacks_storage |= !check.is_active && is_inactive_storage(needed);
      if (takeover::is_in_use_on(cluster, needed, node)) continue;
      const auto& other = cluster.resources[needed];
      lacks_lvmlockd |= dlm.contains(needed) && dlm.at(needed) == takeover::DlmRole::lvm_daemon;
      if (mount_points.contains(needed)) check.later_mount_points.push_back(mount_points.at(needed));
      if (auto address = address_of(cluster, other, node); !address.empty())
        check.later_addresses.push_back(std::move(address));
      if (model::agent_class(other.agent_class).is_system_service)
        check.later_units.push_back(model::full_unit_name(other.type));
    }
    check.command = takeover::check_command(cluster, index);
    // The result of the active node shows whether a failure on a standby node prevents a start.
    check.may_validate =
        model::agent_class(check.standard).can_validate && (!check.is_active || !enclosing_clone(cluster, index));
    // LVM-activate cannot read a shared volume group while lvmlockd is stopped, as it is on a node in standby.
    if (lacks_lvmlockd && resource.type == "LVM-activate") check.may_validate = false;
    check.is_invalid_elsewhere = invalid_elsewhere.contains(check.key);
    const auto instance = instance_on(cluster, index, node);
    check.instance = cluster.instances[instance].history_name;
    check.agent_variables = agent_variables(cluster, instance, node, "validate-all");
    check.parameters = meta_variables(cluster, index, node);
    for (const auto& [name, value] : parameters(cluster, resource.instances[0], node)) {
      check.parameters.emplace(name, value);
      const bool is_inactive_device = check.lacks_storage && value.starts_with("/dev/");
      if (!is_inactive_device && names_input_file(name, std::string(value)) &&
          !is_on_cluster_storage(std::string(value)))
        check.file_parameters.emplace_back(name);
    }
  }
  return checks;
}

std::optional<takeover::CheckResult> published_result(const ResourceFacts& facts) {
  using takeover::Problem;
  if (!facts.is_complete) return std::nullopt;
  const auto& service = facts.service;
  takeover::CheckResult result{Problem::none, 0, service.coverage, facts.is_active};
  std::uint32_t bit = 1;
  for (const auto& [name, file] : facts.files) {
    const bool is_path = name.starts_with('/');
    if (!file.exists) result.missing_files |= is_path ? bit_of_path(name) : bit;
    if (!is_path) bit <<= 1;
  }
  for (const auto& [image, id] : facts.images) {
    if (id.empty()) result.missing_files |= bit_of_path(image);
    if (id == unknown_image_id) result.coverage.omit(takeover::check::files);
  }
  bool is_rejected = !service.configuration_error.empty(), is_invalid = !facts.validation_error.empty();
  // These checks may need files on the storage, which the host gets only during a failover.
  if (facts.lacks_storage) {
    if (std::exchange(result.missing_files, 0) != 0) result.coverage.defer(takeover::check::files);
    if (std::exchange(is_invalid, false)) result.coverage.defer(takeover::check::validation);
    if (!service.is_exact_test && std::exchange(is_rejected, false))
      result.coverage.defer(takeover::check::configuration);
  }
  if (!facts.agent_error.empty())
    result.problem = Problem::agent;
  else if (!facts.unit_error.empty())
    result.problem = Problem::unit;
  else if (!facts.interface_error.empty())
    result.problem = Problem::interface;
  else if (is_rejected)
    result.problem = service.is_exact_test ? Problem::configuration : Problem::command;
  else if (is_invalid)
    result.problem = Problem::validation;
  return result;
}

bool needs_exclusive_access(const ClusterState& cluster, ResourceIndex index) {
  const auto& resource = cluster.resources[index];
  if (!is_storage(resource) || !model::agent_class(resource.agent_class).follows_ocf_api || cluster.nodes.empty())
    return false;
  constexpr std::array<std::string_view, 9> safe_types{"nfs",       "nfs4",  "cifs",    "smbfs", "ceph",
                                                       "glusterfs", "tmpfs", "overlay", "none"};
  return std::ranges::count(safe_types, parameter_of(cluster, resource, NodeIndex(0), "fstype")) == 0;
}

std::map<std::string, fencer::FencingLevels> levels_by_node(const cib::Document& document,
                                                            const ClusterState& cluster) {
  std::vector<std::string> all, online;
  for (const auto& node : cluster.nodes) {
    if (node.kind != NodeKind::cluster) continue;
    all.emplace_back(node.name);
    if (node.online) online.emplace_back(node.name);
  }
  std::map<std::string, fencer::FencingLevels> levels;
  for (const auto& name : all)
    levels[name] = fencer::fencing_levels_for(document, {name, false, online.empty() ? all : online}, cluster.now);
  return levels;
}

std::vector<FenceQuery> plan_fence_queries(const cib::Document& document, const ClusterState& cluster,
                                           const std::string& node) {
  std::vector<FenceQuery> queries;
  const bool is_running = std::ranges::any_of(cluster.nodes, &Node::online);
  if (!cluster.options.fencing || (is_running && std::ranges::any_of(cluster.nodes, &Node::unclean))) return queries;
  for (const auto& [target, of_target] : levels_by_node(document, cluster)) {
    std::set<std::string> planned;
    for (const auto& level : of_target.levels)
      for (const auto& device : level)
        if (target != node && !device.self_fencing && !device.runners.empty() && device.runners.front().node == node &&
            planned.insert(device.id).second)
          queries.push_back({device.id, device.type, target, device.port, device.runners.front().parameters,
                             cluster.nodes[*find_node(cluster, target)].online});
  }
  return queries;
}

}  // namespace relevo::doctor
