// Selects the resources for the storage checks, and turns what a host has configured into problems.
#include "resmgr/doctor/storage.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/mirror.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/doctor/boot_activation.hpp"
#include "resmgr/doctor/dlm.hpp"
#include "resmgr/doctor/drbd_config.hpp"
#include "resmgr/doctor/tool_search.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/storage_agents.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/dlm_resources.hpp"

namespace relevo::doctor {
namespace {

using Problems = std::vector<StorageProblem>;
using StorageKind = StorageResource::Kind;

std::optional<StorageKind> storage_kind(const scheduler::Resource& resource) {
  const auto& agent_class = model::agent_class(resource.agent_class);
  if (agent_class.uses_systemd) return StorageKind::unit;
  if (!agent_class.follows_ocf_api) return std::nullopt;
  if (resource.type == "drbd") return StorageKind::drbd;
  if (model::is_mount_agent(resource.type)) return StorageKind::file_system;
  if (resource.type == "LVM" || resource.type == "LVM-activate") return StorageKind::volume_group;
  return std::nullopt;
}

std::string value_of(const StorageResource& resource, const std::string& name, const char* otherwise = "") {
  const auto found = resource.parameters.find(name);
  return found == resource.parameters.end() || found->second.empty() ? otherwise : found->second;
}

std::string drbd_file(const StorageResource& resource) { return value_of(resource, "drbdconf", "/etc/drbd.conf"); }

UserMessage wrong_tool_text(const ToolSearch& search) {
  return search.found_at.empty() ? msg::doctor::tool_not_found(search.wrong_tool)
                                 : msg::doctor::tool_not_relevo(search.found_at);
}

void check_drbd(const HostView& host, const StorageResource& resource, Problems& out) {
  namespace text = msg::doctor;
  const auto add = [&](const char* check, bool is_failure, const UserMessage& evidence, const UserMessage& remedy) {
    out.push_back({check, resource.id, is_failure, evidence, remedy});
  };
  const auto name = value_of(resource, "drbd_resource");
  const auto settings = read_drbd_settings(host, drbd_file(resource), name);
  if (!settings)
    return add("storage.drbd", false, text::drbd_not_defined(name, drbd_file(resource)), text::fix_drbd_not_defined());
  bool places_constraint = false;
  for (const auto& [handler, command] : settings->handlers) {
    const auto search = search_tools(host, command, kernel_path);
    places_constraint |= handler == "fence-peer" && search.calls_fence_peer_script;
    if (!search.wrong_tool.empty())
      add(tools_check, true, text::handler_lacks_tool(handler, name, kernel_path, wrong_tool_text(search)),
          text::fix_handler_tools(host.compat_directory));
    else if (!search.missing_program.empty() && (search.calls_tools || handler.ends_with("fence-peer")))
      add("storage.drbd", true, text::handler_missing(handler, name, search.missing_program),
          text::fix_drbd_handlers());
  }
  // Only `resource-and-stonith` blocks the writes until the handler has succeeded.
  if (places_constraint && settings->fencing == "resource-and-stonith" &&
      settings->handlers.at("fence-peer").find("--dc-timeout") == std::string::npos)
    add("storage.drbd", false, msg::mirror::handler_gives_up(name), msg::mirror::fix_handler_timeouts());
  const auto has = [&](const char* handler) { return settings->handlers.contains(handler); };
  if (settings->fencing == "dont-care") {
    // DRBD 9's own quorum prevents a split-brain too.
    if (settings->quorum == "off") add("storage.drbd", false, text::drbd_no_fencing(name), text::fix_drbd_fencing());
  } else if (!has("fence-peer")) {
    add("storage.drbd", true, text::drbd_no_fence_handler(name, settings->fencing), text::fix_drbd_handlers());
  } else if (places_constraint && !has("unfence-peer") &&
             !(has("after-resync-target") &&
               search_tools(host, settings->handlers.at("after-resync-target"), kernel_path).calls_tools)) {
    add("storage.drbd", false, text::drbd_no_unfence_handler(name), text::fix_drbd_handlers());
  }
}

void check_file_system(const HostView& host, const StorageResource& resource, Problems& out) {
  // The source of a bind mount is a directory, which other mounts may use too.
  const bool is_bind = value_of(resource, "options").find("bind") != std::string::npos;
  const auto directory = value_of(resource, "directory");
  if (const auto line = find_automatic_mount(host, is_bind ? "" : value_of(resource, "device"), directory))
    out.push_back(
        {"storage.fstab", resource.id, false, msg::doctor::in_fstab(*line, directory), msg::doctor::fix_fstab()});
}

void check_volume_group(const HostView& host, const StorageResource& resource, Problems& out) {
  // LVM cannot activate a shared group before the cluster has started its lockspace.
  if (value_of(resource, "vg_access_mode") == "lvmlockd") return;
  const auto group = value_of(resource, resource.type == "LVM" ? "volgrpname" : "vgname");
  if (!group.empty() && is_activated_at_boot(host, group, value_of(resource, "lvname")))
    out.push_back({"storage.lvm", resource.id, false, msg::doctor::group_autoactivated(group),
                   msg::doctor::fix_autoactivation(group)});
}

/// Returns the lines of the unit's file and of its drop-in files. Vendor units are not read, because their scripts
/// often mention tools that they call only under Pacemaker.
std::vector<std::string> local_unit_lines(const HostView& host, const std::string& unit) {
  std::string text;
  if (unit.find_first_of("/*?[{") != std::string::npos) return {};
  for (const std::string directory :
       {"/etc/systemd/system/", "/run/systemd/system/", "/usr/local/lib/systemd/system/"}) {
    text += host.read(directory + unit).value_or("") + "\n";
    for (const auto& file : host.glob(directory + unit + ".d/*.conf")) text += host.read(file).value_or("") + "\n";
  }
  return split(text, '\n');
}

void check_unit(const HostView& host, const StorageResource& resource, Problems& out) {
  const auto unit = model::full_unit_name(resource.type);
  std::string environment, commands;
  for (const auto& line : local_unit_lines(host, unit)) {
    const auto equals = line.find('=');
    if (equals == std::string::npos) continue;
    if (line.starts_with("Environment=")) environment += line.substr(equals + 1) + "\n";
    // A command may have prefixes such as `-`. Source: systemd.service(5).
    if (const auto start = line.find_first_not_of(" -@+!:", equals + 1);
        line.starts_with("Exec") && start != std::string::npos)
      commands += line.substr(start) + "\n";
  }
  // The commands may be in a branch that never runs, so this is only a warning.
  if (const auto search = search_tools(host, environment + commands, systemd_path); !search.wrong_tool.empty())
    out.push_back({tools_check, resource.id, false, msg::doctor::unit_lacks_tool(unit, wrong_tool_text(search)),
                   msg::doctor::fix_unit_tools(host.compat_directory)});
}

}  // namespace

std::vector<StorageResource> plan_storage_checks(const scheduler::ClusterState& cluster, scheduler::NodeIndex node) {
  const takeover::Dependencies dependencies(cluster);
  const auto dlm = takeover::dlm_resources(cluster);
  // If dlm_controld is not a resource, its problems are reported for the first resource that needs it.
  auto dlm_daemon =
      std::ranges::find_if(dlm, [](const auto& one) { return one.second == takeover::DlmRole::control_daemon; });
  if (dlm_daemon == dlm.end()) dlm_daemon = dlm.begin();
  std::string cluster_name;
  for (const auto& [name, value] : cluster.nodes[node].attributes)
    if (name == "#cluster-name") cluster_name = value;
  std::vector<StorageResource> all;
  for (const auto index : cluster.resources.indexes()) {
    const auto& resource = cluster.resources[index];
    const auto kind = takeover::is_service(resource) ? storage_kind(resource) : std::nullopt;
    if ((!kind && !dlm.contains(index)) || !dependencies.may_run_on(index, node)) continue;
    StorageResource one{{}, std::string(resource.id),       std::string(resource.type),
                        {}, std::string(resource.provider), cluster_name};
    for (const auto& [name, value] : parameters(cluster, resource.instances[0], node))
      one.parameters.emplace(name, value);
    const auto add = [&](StorageKind as) { all.emplace_back(one).kind = as; };
    if (kind) add(*kind);
    if (!dlm.contains(index)) continue;
    if (index == dlm_daemon->first) add(StorageKind::dlm_daemon);
    if (value_of(one, "fstype") == "gfs2") add(StorageKind::gfs2);
  }
  return all;
}

std::vector<StorageProblem> check_storage(const HostView& host, const StorageResource& resource) {
  Problems problems;
  switch (resource.kind) {
    case StorageKind::drbd:
      check_drbd(host, resource, problems);
      break;
    case StorageKind::file_system:
      check_file_system(host, resource, problems);
      break;
    case StorageKind::volume_group:
      check_volume_group(host, resource, problems);
      break;
    case StorageKind::unit:
      check_unit(host, resource, problems);
      break;
    case StorageKind::dlm_daemon:
      check_dlm_daemon(host, resource, problems);
      break;
    case StorageKind::gfs2:
      check_lock_table(host, resource, problems);
      break;
  }
  return problems;
}

std::vector<StorageProblem> check_handlers_under_pacemaker(const HostView& host, const StorageResource& resource) {
  Problems problems;
  if (resource.kind != StorageKind::drbd) return problems;
  const auto name = value_of(resource, "drbd_resource");
  const auto settings = read_drbd_settings(host, drbd_file(resource), name).value_or(DrbdSettings{});
  for (const auto& [handler, command] : settings.handlers) {
    const bool is_conditional = command.find("is-active") != std::string::npos;
    if (command.find(host.compat_directory) != std::string::npos && !is_conditional)
      problems.push_back({tools_check, resource.id, false, msg::doctor::handler_needs_relevo(handler, name),
                          msg::doctor::fix_handler_condition(host.compat_directory)});
  }
  return problems;
}

void judge_storage(const Hosts& hosts, const scheduler::ClusterState& cluster, Findings& out) {
  for (const auto& [name, host] : hosts) {
    if (host.storage) {
      for (const auto& one : *host.storage) {
        // A warning would change the exit status for a cluster that an earlier release has passed.
        const bool is_note = one.evidence.is(msg::mirror::handler_gives_up);
        const auto lesser = is_note ? Grade::pass : Grade::warn;
        out.push_back(
            {one.check, one.is_failure ? Grade::fail : lesser, name, one.resource, one.evidence, one.remedy, is_note});
      }
      continue;
    }
    // A host with an earlier release reports no storage facts. That matters only if it has something to check.
    const auto node = scheduler::find_node(cluster, name);
    std::set<std::string> unchecked;
    for (const auto& resource : node ? plan_storage_checks(cluster, *node) : std::vector<StorageResource>())
      if (resource.kind != StorageKind::unit) unchecked.merge(checks_of(resource));
    for (const auto& check : unchecked)
      out.push_back({check, Grade::warn, name, "", msg::doctor::storage_not_reported(), msg::doctor::fix_version()});
  }
}

std::set<std::string> checks_of(const StorageResource& resource) {
  switch (resource.kind) {
    case StorageKind::drbd:
      return {tools_check, "storage.drbd"};
    case StorageKind::file_system:
      return {"storage.fstab"};
    case StorageKind::volume_group:
      return {"storage.lvm"};
    case StorageKind::dlm_daemon:
    case StorageKind::gfs2:
      return {"storage.dlm"};
    case StorageKind::unit:
      break;
  }
  return {tools_check};
}

}  // namespace relevo::doctor
