// Validates the parameters of fence devices, and detects agents that require unfencing.
#include "resmgr/edit/fence_devices.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/fence_parameters.hpp"

namespace relevo::edit {
namespace {

/// Validates one `pcmk_*` value. Three options have a syntax of their own, in addition to the check of their type.
Status check_device_option(const model::ClusterOption& option, const std::string& value) {
  const auto invalid = [&](const char* form) {
    return fail(ErrorKind::invalid, "'{}' is not a valid {} value, use {}", value, option.name, form);
  };
  const auto entries = model::parse_host_map(value);
  if (option.name == "pcmk_host_map" &&
      std::any_of(entries.begin(), entries.end(), [](const auto& entry) { return entry.value.empty(); }))
    return invalid("NODE:PLUG entries such as node1:1;node2:2,3, with a backslash before a blank in a plug");
  if (option.name == "pcmk_delay_base" && !parse_duration(value) &&
      std::any_of(entries.begin(), entries.end(), [](const auto& entry) { return !parse_duration(entry.value); }))
    return invalid("a time such as 5s, or NODE:TIME entries such as node1:1s;node2:5s");
  if (const auto check = to_lower(value); option.name == "pcmk_host_check" && check != "dynamic-list" &&
                                          check != "static-list" && check != "status" && check != "none")
    return invalid("dynamic-list, static-list, status or none");
  return model::check_value(option, value);
}

}  // namespace

Pairs with_unfencing(Pairs meta, const AgentMetadata& metadata) {
  const bool needs_unfencing = std::any_of(
      metadata.actions.begin(), metadata.actions.end(),
      [](const AgentAction& action) { return action.name == "on" && action.on_target && action.automatic; });
  if (needs_unfencing && value_or(meta, "provides").empty()) meta.emplace_back("provides", "unfencing");
  return meta;
}

void check_fence_parameters(const EditContext& context, const Pairs& parameters, EditResult& change) {
  for (const auto& [name, value] : parameters) {
    if (value.empty()) continue;
    if (const auto* option = model::find_option(model::fence_device_options(), name)) {
      // pcs accepts any value, and scripts rely on its exit code.
      if (const auto valid = check_device_option(*option, value); !valid)
        change.warnings.push_back(valid.error().message);
    } else if (name == "action" && model::agent_action({{name, value}}, "reboot") == "reboot") {
      change.add_forceable_error(
          context, fmt::format("action={} has no effect: set pcmk_reboot_action or pcmk_off_action instead", value),
          name);
    } else if (name == "provides") {
      change.warnings.emplace_back("provides has no effect as a parameter: set it as a meta attribute");
    } else if (name == "stonith-timeout") {
      change.warnings.emplace_back(
          "stonith-timeout has no effect on a fence device: set pcmk_reboot_timeout or pcmk_off_timeout instead");
    }
  }
}

}  // namespace relevo::edit
