// The checks `storage.dlm` and `configuration.dlm`.
#include "resmgr/doctor/dlm.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/doctor/tool_search.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/dlm_resources.hpp"

namespace relevo::doctor {
namespace {

using scheduler::ClusterState;
using scheduler::ResourceIndex;
using takeover::DlmRole;

/// Returns whether the volume group resource activates the device of the file system.
bool activates_device(const ClusterState& cluster, ResourceIndex group, ResourceIndex file_system) {
  const auto name = takeover::parameter_value(cluster, cluster.resources[group], "vgname"),
             volume = takeover::parameter_value(cluster, cluster.resources[group], "lvname");
  const auto device = takeover::parameter_value(cluster, cluster.resources[file_system], "device");
  const auto matches = [&](const std::string& prefix, const std::string& rest) {
    return rest.empty() ? device.starts_with(prefix) && !device.starts_with(prefix + "-") : device == prefix + rest;
  };
  const auto escaped = [](const std::string& text) { return join(split(text, '-'), "--"); };
  return matches("/dev/" + name + "/", volume) || matches("/dev/mapper/" + escaped(name) + "-", escaped(volume));
}

/// Checks how one DLM resource is tied to the one that it needs directly.
void judge_dlm_resource(const ClusterState& cluster, const takeover::Dependencies& dependencies,
                        const takeover::DlmResources& all, ResourceIndex index, Findings& out) {
  namespace text = msg::doctor;
  const auto role = all.at(index);
  const auto top_id = [&](ResourceIndex of) { return cluster.resources[top_of(cluster, of)].id; };
  const auto add = [&](Grade grade, const UserMessage& evidence, const UserMessage& remedy) {
    out.push_back({"configuration.dlm", grade, "", std::string(cluster.resources[index].id), evidence, remedy});
  };
  const auto clone = enclosing_clone(cluster, index);
  // A volume group or a file system may be meant for one node at a time.
  if (!clone && (role == DlmRole::control_daemon || role == DlmRole::lvm_daemon))
    add(Grade::warn, text::dlm_not_cloned(), text::fix_dlm_clone(top_id(index)));
  if (role == DlmRole::control_daemon) return;

  std::vector<ResourceIndex> needed;
  for (const auto& [other, other_role] : all)
    if (role == DlmRole::file_system && other_role == DlmRole::volume_group && activates_device(cluster, other, index))
      needed.push_back(other);
  const auto daemon = role == DlmRole::volume_group ? DlmRole::lvm_daemon : DlmRole::control_daemon;
  if (needed.empty())
    for (const auto& [other, other_role] : all)
      if (other_role == daemon) needed.push_back(other);
  // systemd may start the daemon outside the cluster.
  if (needed.empty()) return;
  const auto tied = std::ranges::find_if(
      needed, [&](ResourceIndex other) { return dependencies.is_ordered_and_colocated(index, other); });
  if (tied == needed.end())
    add(Grade::fail, text::dlm_not_constrained(cluster.resources[needed.front()].id),
        top_id(index) == top_id(needed.front()) ? text::fix_dlm_group_order(cluster.resources[needed.front()].id)
                                                : text::fix_dlm_constraints(top_id(needed.front()), top_id(index)));
  else if (clone && !cluster.resources[*clone].clone.interleave && top_id(index) != top_id(*tied))
    add(Grade::warn, text::dlm_not_interleaved(top_id(*tied)), text::fix_dlm_interleave(top_id(index)));
}

/// Without an SBD disk, the watchdog resets a node that keeps its resources without quorum.
bool has_watchdog_without_disks(const cib::Document& document) {
  const auto nodes = cib::node_watchdogs(document);
  return !nodes.empty() && std::ranges::all_of(nodes, [](const auto& node) { return node.disks.empty(); });
}

/// Source: mkfs.gfs2(8).
bool is_gfs2_cluster_name(const std::string& name) {
  constexpr std::size_t max_length = 32;
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
  return !name.empty() && name.size() <= max_length && name.find_first_not_of(allowed) == std::string::npos;
}

}  // namespace

void check_dlm_daemon(const HostView& host, const StorageResource& resource, std::vector<StorageProblem>& out) {
  namespace text = msg::doctor;
  const std::string daemon(model::value_in(resource.parameters, "daemon"));
  const auto has_daemon = [&](const std::string& directory) { return host.is_executable(directory + "/dlm_controld"); };
  if (daemon.starts_with('/') ? !host.is_executable(daemon)
                              : std::ranges::none_of(split(systemd_path, ':'), has_daemon))
    return out.push_back({"storage.dlm", resource.id, true, text::dlm_daemon_missing(), text::fix_dlm_daemon()});
  // Relevo's own agent sets the library path.
  if (resource.provider == "pacemaker" && resource.type == "controld") return;
  // The dynamic linker uses the first entry of its cache.
  for (const auto& line : split(host.run("ldconfig", {"-p"}).value_or(""), '\n')) {
    const auto fields = words(line);
    if (fields.empty() || fields.front() != "libcpg.so.4") continue;
    if (!fields.back().ends_with("/relevo-compat/corosync/libcpg.so.4") &&
        !fields.back().ends_with("/relevo/corosync/libcpg.so.4"))
      out.push_back(
          {"storage.dlm", resource.id, true, text::dlm_wrong_library(fields.back()), text::fix_dlm_library()});
    return;
  }
}

void check_lock_table(const HostView& host, const StorageResource& resource, std::vector<StorageProblem>& out) {
  const std::string device(model::value_in(resource.parameters, "device"));
  const bool is_overridden = model::value_in(resource.parameters, "options").find("locktable=") != std::string::npos;
  if (!device.starts_with('/') || is_overridden || resource.cluster_name.empty()) return;
  // The label of a GFS2 file system is its lock table, CLUSTER:NAME.
  const auto label = host.run("blkid", {"-p", "-n", "gfs2", "-s", "LABEL", "-o", "value", device}).value_or("");
  const auto table = trim(label);
  if (table.find(':') != std::string_view::npos && !table.starts_with(resource.cluster_name + ":"))
    out.push_back({"storage.dlm", resource.id, true, msg::doctor::lock_table_differs(table, resource.cluster_name),
                   msg::doctor::fix_lock_table(resource.cluster_name, table.substr(table.find(':') + 1), device)});
}

void judge_dlm(const Input& input, const ClusterState& cluster, Findings& out) {
  namespace text = msg::doctor;
  const auto all = takeover::dlm_resources(cluster);
  if (all.empty()) return;
  const auto add = [&](Grade grade, const UserMessage& evidence, const UserMessage& remedy) {
    out.push_back({"configuration.dlm", grade, "", "", evidence, remedy});
  };
  if (!cluster.can_fence) add(Grade::fail, text::dlm_unfenced(), text::fix_fencing());
  if (const auto policy = cluster.options.no_quorum; policy != scheduler::QuorumPolicy::freeze &&
                                                     policy != scheduler::QuorumPolicy::fence &&
                                                     !has_watchdog_without_disks(*input.cib))
    add(Grade::warn, text::dlm_needs_freeze(), text::fix_dlm_freeze());
  const takeover::Dependencies dependencies(cluster);
  bool has_gfs2 = false;
  for (const auto& [index, role] : all) {
    judge_dlm_resource(cluster, dependencies, all, index, out);
    has_gfs2 |= role == DlmRole::file_system &&
                takeover::parameter_value(cluster, cluster.resources[index], "fstype") == "gfs2";
  }
  if (!input.config) return;
  if (const auto& name = input.config->totem.cluster_name; has_gfs2 && !is_gfs2_cluster_name(name))
    add(Grade::fail, text::gfs2_cluster_name(name), text::fix_gfs2_cluster_name());
  if (const auto mode = model::value_in(input.config->raw, "totem.rrp_mode"); !mode.empty() && mode != "none")
    add(Grade::warn, text::dlm_uses_sctp(mode), text::fix_dlm_sctp());
}

}  // namespace relevo::doctor
