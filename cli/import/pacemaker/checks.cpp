// The migration checks. When Relevo gains support for a feature, remove its check from this file.
#include "cli/import/pacemaker/checks.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "cli/import/pacemaker/placement.hpp"
#include "cli/import/pacemaker/sbd_checks.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/migrate.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/unsupported_agents.hpp"
#include "resmgr/rules/attribute_reader.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/dlm_resources.hpp"

namespace relevo::cli::migrate {
namespace {

std::string id_of(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// Returns the IDs of all elements with this name below `top`.
std::vector<std::string> ids_in(const pugi::xml_node& top, std::string_view name) {
  std::vector<std::string> out;
  for (auto node = xml::first_element(top); node; node = xml::next_element(node)) {
    if (node.name() == name) out.push_back(id_of(node));
    for (auto& inner : ids_in(node, name)) out.push_back(std::move(inner));
  }
  return out;
}

std::vector<pugi::xml_node> all_primitives(const cib::Document& cib) {
  std::vector<pugi::xml_node> out;
  const auto resources = cib.section("resources");
  for (auto node = xml::first_element(resources); node; node = xml::next_element(node))
    for (const auto& primitive : edit::primitives_in(node)) out.push_back(primitive);
  return out;
}

bool has_pair(const pugi::xml_node& resource, const char* block, std::string_view name) {
  return !rules::AttributeReader(resource).possible_values({resource}, block, name).empty();
}

/// Relevo and Pacemaker each have an ocf:pacemaker:Dummy agent, with different default paths for its state file.
/// Without an explicit `state`, the other stack would find the resource stopped.
void check_dummy_resources(const cib::Document& cib, Findings& out) {
  for (const auto& primitive : all_primitives(cib)) {
    if (!(edit::agent_of(primitive) == edit::Agent{"ocf", "pacemaker", "Dummy"})) continue;
    if (has_pair(primitive, "instance_attributes", "state")) continue;
    const auto id = id_of(primitive);
    out.push_back({Severity::fail, msg::migrate::dummy_state_file_differs(id),
                   verbatim(fmt::format("relevo resource update {0} state=/run/resource-agents/Dummy-{0}.state", id))});
  }
}

/// Returns the name by which the CIB knows the node. Pacemaker uses the host name if corosync.conf has no name.
std::string name_in_cib(const config::NodeConfig& node, const cib::Document& cib) {
  const auto known = xml::child(cib.section("nodes"), "node", fmt::format("{}", node.id));
  return std::string(xml::attribute_or(known, "uname", node.name));
}

void check_fencing(const std::map<std::string, std::string>& options, Findings& out) {
  const auto fencing = options.find(options.contains("fencing-enabled") ? "fencing-enabled" : "stonith-enabled");
  if (fencing == options.end() || parse_bool(fencing->second).value_or(true))
    out.push_back({Severity::fail, msg::migrate::fencing_enabled(), msg::migrate::remedy_disable_fencing()});
  else
    out.push_back({Severity::pass, msg::migrate::fencing_disabled()});
}

void check_properties(const std::map<std::string, std::string>& options, Findings& out) {
  const auto is_true = [&](const char* name) {
    const auto found = options.find(name);
    return found != options.end() && parse_bool(found->second).value_or(false);
  };
  if (is_true("maintenance-mode"))
    out.push_back({Severity::warn, msg::migrate::maintenance_mode_on(), msg::migrate::remedy_end_maintenance()});
}

/// Reports unsupported agents and parameters. Checks every element below `top`, because primitives inherit values from
/// templates, defaults, groups and clones.
void check_unsupported(const pugi::xml_node& top, Findings& out) {
  const auto add = [&](const UserMessage& why, const UserMessage& remedy) {
    if (!why.empty()) out.push_back({Severity::fail, msg::general::context(id_of(top), why), remedy});
  };
  const auto agent = edit::agent_of(top);
  if (top.attribute("type") && agent.type != "remote")  // check_resource() reports remote nodes
    add(model::why_agent_is_unsupported(agent.standard, agent.provider, agent.type),
        msg::migrate::remedy_delete_resource());
  for (const auto& setting : rules::AttributeReader(top).settings({top}, "instance_attributes"))
    add(model::why_parameter_is_unsupported(agent.type, setting.name, setting.value),
        msg::migrate::remedy_delete_resource());
  for (auto child = xml::first_element(top); child; child = xml::next_element(child)) check_unsupported(child, out);
}

void check_resource(const pugi::xml_node& primitive, Findings& out) {
  const auto id = id_of(primitive);
  const auto agent = edit::agent_of(primitive);
  if (model::is_fence_class(agent.standard))
    out.push_back({Severity::warn, msg::migrate::fence_device_unused(id), msg::migrate::remedy_enable_fencing()});
  else if (!agent.standard.empty() && !model::agent_class(agent.standard).is_supported)
    out.push_back({Severity::fail, msg::migrate::agent_standard_unsupported(id, agent.standard),
                   msg::migrate::remedy_change_agent(id)});
  if ((agent.provider == "pacemaker" && agent.type == "remote") ||
      has_pair(primitive, "meta_attributes", "remote-node"))
    out.push_back(
        {Severity::fail, msg::migrate::remote_nodes_unsupported(id), msg::migrate::remedy_convert_remote_node()});
}

}  // namespace

std::string_view severity_name(Severity severity) {
  constexpr std::string_view words[] = {"PASS", "WARN", "FAIL"};
  return words[static_cast<std::size_t>(severity)];
}

int exit_code(const Findings& findings) {
  int code = 0;
  for (const auto& finding : findings) code = std::max(code, static_cast<int>(finding.severity));
  return code;
}

Findings check_cib(const cib::Document& cib) {
  Findings out;
  // With SBD, the migration itself turns fencing off and on.
  const bool keeps_fencing = uses_sbd(cib);
  if (!keeps_fencing) check_fencing(edit::properties(cib), out);
  check_properties(edit::properties(cib), out);
  for (const auto& primitive : all_primitives(cib))
    if (!keeps_fencing || !model::is_fence_class(edit::agent_of(primitive).standard)) check_resource(primitive, out);
  check_unsupported(cib.section("resources"), out);
  check_dummy_resources(cib, out);
  for (const auto& id : ids_in(cib.section("resources"), "bundle"))
    out.push_back({Severity::fail, msg::migrate::bundles_unsupported(id), msg::migrate::remedy_replace_bundle()});
  for (const auto& id : ids_in(cib.section("constraints"), "rsc_ticket"))
    out.push_back({Severity::warn, msg::migrate::booth_unsupported(id), msg::migrate::remedy_grant_ticket()});
  return out;
}

Findings check_members(const std::set<std::string>& online, const config::ClusterConfig& config,
                       const cib::Document& cib) {
  Findings out;
  for (const auto& node : config.nodes)
    if (const auto name = name_in_cib(node, cib); !online.contains(name))
      out.push_back({Severity::warn, msg::migrate::node_offline(name), msg::migrate::remedy_start_node(name)});
  if (out.empty()) out.push_back({Severity::pass, msg::migrate::all_nodes_online(config.nodes.size())});
  return out;
}

Findings check_corosync_conf(const config::ClusterConfig& config, const std::string& path, const cib::Document& cib) {
  Findings out;
  if (config::is_unfinished(config))
    out.push_back(
        {Severity::fail, msg::migrate::only_loopback_addresses(path), msg::migrate::remedy_set_node_addresses()});
  for (const auto& node : config.nodes) {
    const auto name = name_in_cib(node, cib);
    if (name != node.name)
      out.push_back({Severity::fail, msg::migrate::node_name_differs(path, node.id, name, node.name),
                     msg::migrate::remedy_set_node_name(name)});
  }
  for (const auto& note : config.notes)
    out.push_back({note.level >= Level::warning ? Severity::warn : Severity::pass, note.message});
  return out;
}

Findings check_agents(const cib::Document& cib, const HasAgent& has_agent) {
  std::set<std::string> missing;
  for (const auto& primitive : all_primitives(cib)) {
    const auto agent = edit::agent_of(primitive);
    if (!agent.standard.empty() && !model::is_fence_class(agent.standard) &&
        !has_agent(agent.standard, agent.provider, agent.type))
      missing.insert(edit::to_string(agent));
  }
  if (missing.empty()) return {{Severity::pass, msg::migrate::agents_installed()}};
  Findings out;
  for (const auto& agent : missing)
    out.push_back({Severity::warn, msg::migrate::agent_missing(agent), msg::migrate::remedy_install_agent()});
  return out;
}

Findings check_host(const std::set<std::string>& processes) {
  Findings out;
  for (const auto* daemon : {"clvmd", "cmirrord", "ocfs2_controld", "sbd", "pmxcfs"})
    if (processes.contains(daemon))
      out.push_back(
          {Severity::fail, msg::migrate::daemon_needs_corosync(daemon), msg::migrate::remedy_disable_daemon()});
  return out;
}

Findings check_dlm_resources(const cib::Document& cib, LocalTime now, std::string_view program) {
  const auto cluster = scheduler::read_cluster_state(cib, now.at, now.utc_offset);
  const takeover::Dependencies dependencies(cluster);
  const auto is_disabled = [&](scheduler::ResourceIndex index) {
    return cluster.resources[index].options.target_role == scheduler::Role::stopped;
  };
  std::set<std::string> ids;
  for (const auto& [index, role] : takeover::dlm_resources(cluster)) {
    // An enabled resource could start during the migration, even if it is stopped now.
    bool may_run = !is_disabled(index) && std::ranges::none_of(dependencies.prerequisites(index), is_disabled);
    for (const auto node : cluster.nodes.indexes()) may_run |= takeover::is_in_use_on(cluster, index, node);
    if (may_run) ids.emplace(cluster.resources[top_of(cluster, index)].id);
  }
  if (ids.empty()) return {};
  const std::vector<std::string> names(ids.begin(), ids.end());
  return {{Severity::fail, msg::migrate::dlm_resources_enabled(join(names, ", ")),
           msg::migrate::remedy_disable_dlm(program, join(names, " "))}};
}

Findings check_dlm_host(const std::set<std::string>& processes, const std::vector<std::string>& lockspaces) {
  if (!lockspaces.empty())
    return {{Severity::fail, msg::migrate::dlm_lockspaces(join(lockspaces, ", ")), msg::migrate::remedy_stop_dlm()}};
  if (!processes.contains("dlm_controld")) return {};
  return {{Severity::fail, msg::migrate::dlm_daemon_running(), msg::migrate::remedy_stop_dlm()}};
}

Findings check_defaults_file(const std::string& path, std::string_view text) {
  Findings out;
  for (const auto& line : split(text, '\n')) {
    const auto setting = trim(line);
    const auto equals = setting.find('=');
    if (setting.starts_with('#') || setting.starts_with("VALGRIND") || equals == std::string_view::npos ||
        equals + 1 == setting.size())
      continue;
    // Relevo passes the variables in this file to agents, as Pacemaker does. It ignores Pacemaker's own settings.
    if (path.ends_with("/pacemaker") && !setting.starts_with("PCMK_")) continue;
    out.push_back({Severity::warn, msg::migrate::setting_ignored(path, setting), msg::migrate::remedy_none()});
  }
  return out;
}

Findings check_rollback(const cib::Document& cib, const config::ClusterConfig& config, std::string_view key) {
  Findings out;
  for (const auto& primitive : all_primitives(cib))
    if (const auto agent = edit::agent_of(primitive); agent.provider == "relevo")
      out.push_back({Severity::fail, msg::migrate::agent_missing_in_pacemaker(id_of(primitive), edit::to_string(agent)),
                     verbatim("relevo resource delete " + id_of(primitive))});
  check_dummy_resources(cib, out);
  if (config.quorum.device.configured)
    out.push_back(
        {Severity::fail, msg::migrate::quorum_device_incompatible(), verbatim("relevo quorum device remove")});
  if (key.starts_with("relevo-keyring"))
    out.push_back({Severity::fail, msg::migrate::key_rotated(), msg::migrate::remedy_generate_key()});
  if (out.empty()) out.push_back({Severity::pass, msg::migrate::rollback_supported()});
  return out;
}

Findings check_placement(const cib::Document& cib, LocalTime now) {
  Findings out;
  for (const auto& change : disruptive_actions(cib, now))
    out.push_back(
        {Severity::warn, msg::migrate::placement_would_change(change), msg::migrate::remedy_explain_placement()});
  if (out.empty()) out.push_back({Severity::pass, msg::migrate::placement_unchanged()});
  return out;
}

}  // namespace relevo::cli::migrate
