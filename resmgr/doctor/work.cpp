// Derives the work of one host from the CIB.
#include "resmgr/doctor/work.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::doctor {
namespace {

using namespace scheduler;

bool is_storage(const Resource& resource) {
  constexpr std::array<std::string_view, 9> agents{"Filesystem", "LVM",  "LVM-activate", "Raid1", "ZFS",
                                                   "crypt",      "drbd", "iscsi",        "mdraid"};
  return takeover::is_service(resource) &&
         (std::ranges::count(agents, resource.type) != 0 || resource.type.ends_with(".mount"));
}

std::string parameter_of(const ClusterState& cluster, const Resource& resource, NodeIndex node, std::string_view name) {
  for (const auto& parameter : parameters(cluster, resource.instances[0], node))
    if (parameter.name == name) return std::string(parameter.value);
  return {};
}

/// Returns the directories whose content exists only where a resource runs. Each ends with a slash.
std::vector<std::string> transient_directories(const ClusterState& cluster, NodeIndex node) {
  std::vector<std::string> all{"/run/",     "/var/run/", "/var/lock/", "/var/log/", "/tmp/",
                               "/var/tmp/", "/dev/shm/", "/proc/",     "/sys/"};
  for (const auto& resource : cluster.resources)
    if (is_storage(resource))
      if (const auto mount_point = parameter_of(cluster, resource, node, "directory"); mount_point.size() > 1)
        all.push_back(mount_point.ends_with('/') ? mount_point : mount_point + "/");
  return all;
}

/// Metadata has no type for files, so the name and the value decide. Files that an agent creates do not count.
bool names_input_file(std::string_view name, const std::string& value, const std::vector<std::string>& transient) {
  constexpr std::array outputs{"pid", "state", "log", "sock", "lock", "tmp", "envfile", "link", "url", "output"};
  return value.starts_with('/') && !value.starts_with("//") && value.find_first_of(" \t\n,*$") == std::string::npos &&
         std::ranges::none_of(outputs, [&](const char* part) { return name.find(part) != std::string_view::npos; }) &&
         std::ranges::none_of(transient, [&](const auto& directory) { return (value + "/").starts_with(directory); });
}

std::map<std::string, std::string> meta_variables(const ClusterState& cluster, ResourceIndex index, NodeIndex node) {
  std::map<std::string, std::string> variables{{"CRM_meta_on_node", std::string(cluster.nodes[node].name)}};
  for (const auto& [name, value] : meta_attributes(cluster, index)) {
    auto key = fmt::format("CRM_meta_{}", name);
    std::ranges::replace(key, '-', '_');
    variables.emplace(key, value);
  }
  if (!enclosing_clone(cluster, index)) return variables;
  const auto& clone = cluster.resources[index].clone;
  variables.insert({{"CRM_meta_clone", "0"},
                    {"CRM_meta_clone_max", std::to_string(clone.max)},
                    {"CRM_meta_clone_node_max", std::to_string(clone.node_max)},
                    {"CRM_meta_globally_unique", clone.unique ? "true" : "false"},
                    {"CRM_meta_notify", clone.notify ? "true" : "false"}});
  if (clone.promotable)
    for (const std::string prefix : {"CRM_meta_promoted", "CRM_meta_master"})
      variables.insert({{prefix + "_max", std::to_string(clone.promoted_max)},
                        {prefix + "_node_max", std::to_string(clone.promoted_node_max)}});
  return variables;
}

bool has_opted_out(const ClusterState& cluster, ResourceIndex index) {
  return std::ranges::any_of(meta_attributes(cluster, index), [](const Attribute& meta) {
    return meta.name == "relevo-takeover-check" && parse_bool(meta.value) == false;
  });
}

}  // namespace

std::vector<ResourceCheck> plan_resource_checks(const ClusterState& cluster, NodeIndex node) {
  const takeover::Dependencies dependencies(cluster);
  const auto transient = transient_directories(cluster, node);
  const auto is_inactive_storage = [&](ResourceIndex index) {
    const auto& resource = cluster.resources[index];
    return is_storage(resource) && (resource.has_roles() || !takeover::is_in_use_on(cluster, index, node));
  };
  std::set<std::uint32_t> invalid_elsewhere;
  for (const auto other : cluster.nodes.indexes())
    for (const auto& [key, result] : takeover::record_of(cluster.nodes[other]))
      if (other != node && result.problem == takeover::Problem::validation) invalid_elsewhere.insert(key);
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
    check.lacks_storage =
        !check.is_active && std::ranges::any_of(dependencies.prerequisites(index), is_inactive_storage);
    // The result of the active node shows whether a failure on a standby node prevents a start.
    check.may_validate = check.standard == "ocf" && (!check.is_active || !enclosing_clone(cluster, index));
    check.is_invalid_elsewhere = invalid_elsewhere.contains(check.key);
    check.parameters = meta_variables(cluster, index, node);
    for (const auto& [name, value] : parameters(cluster, resource.instances[0], node)) {
      check.parameters.emplace(name, value);
      const bool is_inactive_device = check.lacks_storage && value.starts_with("/dev/");
      if (!is_inactive_device && names_input_file(name, std::string(value), transient))
        check.file_parameters.emplace_back(name);
    }
  }
  return checks;
}

std::optional<takeover::CheckResult> published_result(const ResourceFacts& facts) {
  using takeover::Problem;
  if (!facts.is_complete) return std::nullopt;
  takeover::CheckResult result;
  std::uint32_t bit = 1;
  for (const auto& [parameter, file] : facts.files) {
    if (!file.exists) result.missing_files |= bit;
    bit <<= 1;
  }
  if (!facts.agent_error.empty())
    result.problem = Problem::agent;
  else if (!facts.unit_error.empty())
    result.problem = Problem::unit;
  else if (!facts.interface_error.empty())
    result.problem = Problem::interface;
  else if (facts.lacks_storage && (!facts.validation_error.empty() || result.missing_files != 0))
    return std::nullopt;
  else if (!facts.validation_error.empty())
    result.problem = Problem::validation;
  return result;
}

bool needs_exclusive_access(const ClusterState& cluster, ResourceIndex index) {
  const auto& resource = cluster.resources[index];
  if (!is_storage(resource) || resource.agent_class != "ocf" || cluster.nodes.empty()) return false;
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
