// Lets agents validate parameters, and checks the node names that a resource defines or lists.
#include "cli/compat/pcs/resource_checks.hpp"

#include <algorithm>

#include "cli/admin/cib/agent_meta.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/remote_nodes.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/metadata/fence_agents.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/secrets/parameters.hpp"

namespace relevo::cli::pcs {
namespace {

/// Warns about unknown node names in pcmk_host_list and pcmk_host_map.
/// The fencer compares full names, so the device would never fence a node that is listed by its short name.
void warn_about_unknown_hosts(const cib::Document& document, const edit::Pairs& parameters, edit::EditResult& change) {
  const auto known = edit::node_names(document);
  for (const auto& [option, value] : parameters) {
    if (option != "pcmk_host_list" && option != "pcmk_host_map") continue;
    auto names = option == "pcmk_host_list" ? fencer::entries_of(value, ",;") : std::vector<std::string>();
    if (option == "pcmk_host_map")
      for (auto& entry : model::parse_host_map(value)) names.push_back(std::move(entry.node));
    for (const auto& name : names) {
      const auto matches = [&](const auto& node) { return equals_ignoring_case(node, name); };
      if (std::any_of(known.begin(), known.end(), matches)) continue;
      const auto suggestion = edit::find_node(document, name);
      change.warnings.push_back(
          suggestion ? msg::pcs::host_list_short_name(option, name, xml::attribute_or(*suggestion, "uname"))
                     : msg::pcs::host_list_unknown_node(option, name));
    }
  }
}

/// Runs the agent's `validate-all` action. pcs 0.12 does so even without --agent-validation, but then only warns.
void run_agent_validation(const edit::EditContext& context, const Arguments& arguments, const edit::Agent& agent,
                          const std::string& id, edit::Pairs parameters, edit::EditResult& change) {
  const bool is_requested = arguments.has("--agent-validation");
  if (!change.errors.empty() || (!is_requested && !emulates_pcs_0_12())) return;
  if (const auto facts = load_agent_metadata(agent); !facts || !facts->has_action("validate-all")) {
    if (is_requested) change.warnings.push_back(msg::edit::agent_action_missing("validate-all"));
    return;
  }
  if (const auto after = cib::apply(context.document, {change.operations, "", "", "", {}}))
    for (const auto& variable : cib_admin::validation_meta(after->document, id)) parameters.emplace_back(variable);
  const auto valid = metadata::validate_by_agent(agent, id, parameters, arguments.root);
  if (valid) return;
  if (is_requested)
    change.add_forceable_error(context, valid.error().reason);
  else
    change.warnings.push_back(valid.error().reason);
}

void check_guest_definition(const edit::EditContext& context, const edit::Pairs& meta, edit::EditResult& change) {
  const auto name = edit::value_or(meta, "remote-node");
  if (name.empty()) return;
  change.add_forceable_error(context, msg::resource_edit::creates_remote_node(name, "add-guest"));
  edit::check_remote_node_is_unique(context, name, edit::value_or(meta, "remote-addr", name), change);
  if (edit::id_exists(context.document, name)) change.add_error(msg::edit::id_exists(name));
}

}  // namespace

Result<edit::AgentMetadata> load_agent_metadata(const edit::Agent& agent) {
  return model::is_fence_class(agent.standard) ? metadata::fence_agent_metadata(agent) : metadata::ask_agent(agent);
}

void check_new_resource(const edit::EditContext& context, const Arguments& arguments, const edit::NewResource& wanted,
                        edit::EditResult& change) {
  if (!change.errors.empty()) return;
  check_guest_definition(context, wanted.meta, change);
  if (edit::value_or(wanted.meta, "remote-node") == wanted.id) change.add_error(msg::edit::id_exists(wanted.id));
  if (to_string(wanted.agent) == "ocf:pacemaker:remote") {
    change.add_forceable_error(context, msg::resource_edit::creates_remote_node(wanted.id, "add-remote"));
    edit::check_remote_node_is_unique(context, wanted.id, edit::value_or(wanted.parameters, "server", wanted.id),
                                      change);
  }
  if (model::is_fence_class(wanted.agent.standard)) {
    warn_about_unknown_hosts(context.document, wanted.parameters, change);
    if (context.live && !cib::bool_option(context.document, "stonith-enabled"))
      change.warnings.push_back(msg::pcs::fence_device_unused());
  }
  run_agent_validation(context, arguments, wanted.agent, wanted.id, wanted.parameters, change);
}

void check_resource_update(const edit::EditContext& context, const Arguments& arguments, const std::string& id,
                           const edit::Update& wanted, edit::EditResult& change) {
  if (!change.errors.empty()) return;
  const auto resource = *edit::find_resource(context.document, id);
  const auto guest = cib::ResourceView(resource).own_meta("remote-node");
  if (const auto new_guest = edit::value_or(wanted.meta, "remote-node", guest); new_guest != guest) {
    check_guest_definition(context, wanted.meta, change);
    if (new_guest.empty()) change.add_forceable_error(context, msg::resource_edit::removes_guest_node(id));
  }
  if (std::string_view(resource.name()) != "primitive") return;
  const auto agent = edit::agent_of(resource);
  if (model::is_fence_class(agent.standard)) warn_about_unknown_hosts(context.document, wanted.parameters, change);
  if (wanted.parameters.empty() && !arguments.has("--agent-validation")) return;
  const auto existing =
      edit::merged_pairs(edit::configured_pairs(cib::ResourceView(resource).template_element(), "instance_attributes"),
                         edit::configured_pairs(resource, "instance_attributes"));
  const auto parameters = edit::merged_pairs(existing, wanted.parameters);
  run_agent_validation(context, arguments, agent, id, secrets::with_encrypted_values(resource, parameters), change);
}

}  // namespace relevo::cli::pcs
