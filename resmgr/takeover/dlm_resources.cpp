// Recognizes the DLM resources by their agents and parameters.
#include "resmgr/takeover/dlm_resources.hpp"

#include <algorithm>

#include "resmgr/model/unit_name.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::takeover {
namespace {

using namespace scheduler;

bool runs_daemon(const Resource& resource, std::string_view agent, std::string_view unit) {
  if (!is_service(resource)) return false;
  return model::agent_class(resource.agent_class).is_system_service
             ? model::full_unit_name(std::string(resource.type)) == unit
             : resource.type == agent;
}

/// Returns whether the resource can have one lockspace of its own. A clustered MD array has one, and so does clvmd.
bool may_own_lockspace(const ClusterState& cluster, const Resource& resource) {
  if (resource.type != "Filesystem")
    return resource.type.ends_with(".mount") || resource.type == "Raid1" || resource.type == "mdraid" ||
           resource.type == "clvm";
  const auto type = parameter_value(cluster, resource, "fstype");
  return type == "gfs2" || type == "ocfs2" || type == "auto" || type.empty();
}

}  // namespace

std::string parameter_value(const ClusterState& cluster, const Resource& resource, std::string_view name) {
  for (const auto& parameter : parameters(cluster, resource.instances[0], NodeIndex(0)))
    if (parameter.name == name) return std::string(parameter.value);
  return {};
}

DlmResources dlm_resources(const ClusterState& cluster) {
  DlmResources found;
  if (cluster.nodes.empty()) return found;
  for (const auto index : cluster.resources.indexes())
    if (runs_daemon(cluster.resources[index], "controld", "dlm.service")) found[index] = DlmRole::control_daemon;
  const bool has_control_daemon = !found.empty();
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (!is_service(resource)) continue;
    const auto value = [&](const char* name) { return parameter_value(cluster, resource, name); };
    if (runs_daemon(resource, "lvmlockd", "lvmlockd.service"))
      found[index] = DlmRole::lvm_daemon;
    else if (resource.type == "LVM-activate" && value("vg_access_mode") == "lvmlockd")
      found[index] = DlmRole::volume_group;
    else if (resource.type == "Filesystem" && value("options").find("lock_nolock") == std::string::npos &&
             (value("fstype") == "gfs2" || (value("fstype") == "ocfs2" && has_control_daemon)))
      found[index] = DlmRole::file_system;
  }
  return found;
}

std::vector<std::string> unmanaged_dlm_resources(const ClusterState& cluster, NodeIndex node) {
  const auto dlm = dlm_resources(cluster);
  const Dependencies dependencies(cluster);
  const auto uses_dlm = [&](ResourceIndex index) { return dlm.contains(index); };
  std::vector<std::string> ids;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (is_service(resource) && is_in_use_on(cluster, index, node) &&
        (!resource.options.managed || cluster.nodes[node].maintenance) &&
        (uses_dlm(index) || std::ranges::any_of(dependencies.prerequisites(index), uses_dlm)))
      ids.emplace_back(resource.id);
  }
  return ids;
}

bool resources_own_lockspaces(const ClusterState& cluster, NodeIndex node, const std::vector<std::string>& lockspaces) {
  bool runs_lvmlockd = false;
  std::ptrdiff_t owners = 0;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    if (!is_service(resource) || !is_in_use_on(cluster, index, node)) continue;
    runs_lvmlockd |= runs_daemon(resource, "lvmlockd", "lvmlockd.service");
    if (may_own_lockspace(cluster, resource)) ++owners;
  }
  // The lockspaces of lvmlockd are lvm_global and lvm_GROUP. Its stop releases all of them.
  const auto needs_owner = [&](const std::string& name) { return !runs_lvmlockd || !name.starts_with("lvm_"); };
  return std::ranges::count_if(lockspaces, needs_owner) <= owners;
}

}  // namespace relevo::takeover
