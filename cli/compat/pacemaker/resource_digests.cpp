// crm_resource --digests: prints the hashes by which the cluster detects changed parameters.
#include <algorithm>
#include <map>

#include "cli/admin/resource/lookup.hpp"
#include "cli/admin/resource/target.hpp"
#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/chars.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

/// Returns the history entry that says most about the parameters, or null.
const scheduler::HistoryEntry* reference_entry(const scheduler::ClusterState& cluster,
                                               const scheduler::ResourceHistory* history) {
  if (history == nullptr) return nullptr;
  const auto rank = [](const scheduler::HistoryEntry& entry) {
    return std::pair(entry.interval.count() == 0, !entry.text("op-restart-digest").empty());
  };
  const scheduler::HistoryEntry* best = nullptr;
  for (const auto index : history->entries)
    if (const auto& entry = cluster.entries[index]; best == nullptr || rank(entry) >= rank(*best)) best = &entry;
  return best;
}

/// Returns the parameters of an operation, with the overrides. A recurring operation also has its timeout.
Assignments hashed_parameters(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource,
                              scheduler::NodeIndex node, std::string_view action, std::int64_t interval_ms,
                              const Assignments& overrides) {
  const auto instance = cluster.resources[resource].instances[0];
  auto configured = scheduler::parameters(cluster, instance, node);
  auto timeout = scheduler::default_operation(cluster, resource, action).timeout;
  for (const auto index : cluster.resources[resource].operations) {
    const auto& operation = cluster.operations[index];
    if (operation.interval.count() != interval_ms || (interval_ms == 0 && operation.name != action)) continue;
    configured = scheduler::parameters(cluster, instance, node, index);
    timeout = operation.timeout;
  }
  auto parameters = overrides;
  for (const auto& [name, value] : configured) parameters.emplace(name, value);
  parameters.emplace("CRM_meta_timeout", std::to_string(timeout.count()));
  std::erase_if(parameters, [&](const auto& parameter) {
    return parameter.first.starts_with("CRM_meta_") && (interval_ms == 0 || parameter.first != "CRM_meta_timeout");
  });
  return parameters;
}

/// Returns the parameters whose names are in a space-separated list, or those whose names are not.
Assignments filter_parameters(Assignments parameters, std::string_view list, bool keeps_listed) {
  const auto names = words(list);
  std::erase_if(parameters, [&](const auto& parameter) {
    return (std::find(names.begin(), names.end(), parameter.first) != names.end()) != keeps_listed;
  });
  return parameters;
}

void write_digest(pugi::xml_node parent, const char* type, const char* label, const Assignments& parameters) {
  const auto hash = model::operation_digest(parameters, {}, {});
  write_line("{} ({} parameters)", hash, label);
  const auto element = add_element(parent, "digest", {{"type", type}, {"hash", hash}}).append_child("parameters");
  for (const auto& [name, value] : parameters)
    if (xml::is_ncname(name)) add_optional_attribute(element, name.c_str(), value);
}

}  // namespace

int show_digests(Call& call) {
  if (call.node.empty())
    return report_usage_error("crm_resource", msg::tool_option::requires_option("--digests", "--node"));
  auto overrides = parse_assignments(call.arguments.words());
  if (!overrides) return report_usage_error("crm_resource", overrides.error().reason);
  const auto cluster = resource_admin::cluster_state_of(call.session);
  const auto resource = resource_admin::find_named_resource(cluster, call.id);
  const auto node = scheduler::find_node(cluster, call.node);
  if (!node) return resource_admin::report_not_found("Node", call.node);
  if (!resource || cluster.resources[*resource].instances.empty())
    return report("crm_resource", {msg::tool_option::digests_need_primitive(call.id), ErrorKind::unsupported});

  const auto instance = cluster.resources[*resource].instances[0];
  const auto* const entry = reference_entry(cluster, scheduler::history_at(cluster, instance, *node));
  const auto recorded = [&](const char* name, std::string_view fallback) {
    return entry == nullptr || entry->text(name).empty() ? fallback : entry->text(name);
  };
  const auto action = recorded("operation", "start");
  const auto interval = overrides->emplace("CRM_meta_interval", recorded("interval", "0")).first->second;
  const auto parameters =
      hashed_parameters(cluster, *resource, *node, action, parse_int(interval).value_or(0), *overrides);
  const auto list =
      add_element(xml_result(), "digests",
                  {{"resource", call.id}, {"node", call.node}, {"task", action}, {"interval", interval + "ms"}});
  write_digest(list, "all", "all", parameters);
  const auto private_names = recorded("op-secure-params", entry == nullptr ? "passwd password user" : "");
  auto public_parameters = filter_parameters(parameters, fmt::format("CRM_meta_timeout {}", private_names), false);
  if (cluster.resources[*resource].is_fence_device())
    std::erase_if(public_parameters, [](const auto& parameter) { return parameter.first.starts_with("pcmk_"); });
  write_digest(list, "nonprivate", "non-private", public_parameters);
  if (!recorded("op-restart-digest", "").empty())
    write_digest(list, "nonreloadable", "non-reloadable",
                 filter_parameters(parameters, recorded("op-force-restart", ""), true));
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker::resource
