// Validates the parameters of fence devices, and detects agents that require unfencing.
#include "resmgr/edit/fence_devices.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/model.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::edit {
namespace {

/// Validates one `pcmk_*` value. Three options have a syntax of their own, in addition to the check of their type.
Status check_device_option(const model::ClusterOption& option, const std::string& value) {
  const auto invalid = [&](const UserMessage& form) {
    return fail(ErrorKind::invalid, msg::model::invalid_value(value, option.name, form));
  };
  const auto entries = model::parse_host_map(value);
  if (option.name == "pcmk_host_map" &&
      std::any_of(entries.begin(), entries.end(), [](const auto& entry) { return entry.value.empty(); }))
    return invalid(msg::edit::allowed_host_map());
  if (option.name == "pcmk_delay_base" && !parse_duration(value) &&
      std::any_of(entries.begin(), entries.end(), [](const auto& entry) { return !parse_duration(entry.value); }))
    return invalid(msg::edit::allowed_delay());
  if (const auto check = to_lower(value); option.name == "pcmk_host_check" && check != "dynamic-list" &&
                                          check != "static-list" && check != "status" && check != "none")
    return invalid(msg::edit::allowed_host_check());
  return model::check_value(option, value);
}

/// An edit has no time at which to evaluate rules, so only the sets without a rule count.
bool is_disabled_without_rule(const pugi::xml_node& primitive) {
  rules::AttributeReader reader(primitive);
  std::optional<std::string_view> role;
  auto owner = primitive;
  for (; !role && owner.attribute("id"); owner = owner.parent())
    role = reader.unconditional_value({owner, cib::ResourceView(owner).template_element()}, "meta_attributes",
                                      "target-role");
  if (!role)
    role = reader.unconditional_value({owner.parent().child("rsc_defaults")}, "meta_attributes", "target-role");
  return equals_ignoring_case(role.value_or(""), "Stopped");
}

bool has_enabled_fence_device(const cib::Document& document) {
  return std::ranges::any_of(primitives_in(document.section("resources")), [](const auto& primitive) {
    return model::is_fence_class(agent_of(primitive).standard) && !is_disabled_without_rule(primitive);
  });
}

}  // namespace

Pairs with_unfencing(Pairs meta, const AgentMetadata& metadata) {
  const bool needs_unfencing = std::any_of(
      metadata.actions.begin(), metadata.actions.end(),
      [](const AgentAction& action) { return action.name == "on" && action.on_target && action.automatic; });
  if (needs_unfencing && value_or(meta, "provides").empty()) meta.emplace_back("provides", "unfencing");
  return meta;
}

void warn_if_no_fence_device_remains(const cib::Document& before, const cib::Document& after, EditResult& change) {
  if (has_enabled_fence_device(before) && !has_enabled_fence_device(after) &&
      cib::bool_option(after, "stonith-enabled"))
    change.warnings.push_back(msg::resource_edit::last_fence_device());
}

void check_fence_parameters(const EditContext& context, const Pairs& parameters, EditResult& change) {
  for (const auto& [name, value] : parameters) {
    if (value.empty()) continue;
    if (const auto* option = model::find_option(model::fence_device_options(), name)) {
      // pcs accepts any value, and scripts rely on its exit code.
      if (const auto valid = check_device_option(*option, value); !valid)
        change.warnings.push_back(valid.error().reason);
    } else if (name == "action" && model::agent_action({{name, value}}, "reboot") == "reboot") {
      change.add_forceable_error(context, msg::edit::fence_action_ignored(value), name);
    } else if (name == "action") {
      change.add_forceable_error(context, msg::resource_edit::fence_action_deprecated(value), name);
    } else if (name == "provides") {
      change.warnings.push_back(msg::edit::provides_parameter_ignored());
    } else if (name == "stonith-timeout") {
      change.warnings.push_back(msg::edit::stonith_timeout_ignored());
    }
  }
}

}  // namespace relevo::edit
