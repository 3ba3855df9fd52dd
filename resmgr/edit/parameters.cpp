// Finds unknown, missing and non-unique resource parameters.
#include "resmgr/edit/parameters.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/stored_secret.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::edit {
namespace {

using List = std::vector<std::string>;

std::string quoted(const List& names) { return "'" + join(names, "', '") + "'"; }

/// Returns whether every fence device accepts this parameter, whatever the agent's metadata lists.
bool is_fencer_parameter(const Agent& agent, std::string_view name) {
  return model::is_fence_class(agent.standard) &&
         (model::find_option(model::fence_device_options(), name) != nullptr || name == "priority" ||
          name == "provides" || name == "stonith-timeout");
}

void check_known(const EditContext& context, const Agent& agent, const AgentMetadata& metadata, const Pairs& parameters,
                 EditResult& change) {
  List known, unknown;
  for (const auto& parameter : metadata.parameters) known.push_back(parameter.name);
  // The OCF shell functions implement these two parameters for all agents that use them.
  for (const auto* name : {"trace_file", "trace_ra"})
    if (model::agent_class(agent.standard).follows_ocf_api &&
        std::find(known.begin(), known.end(), name) == known.end())
      known.emplace_back(name);
  std::sort(known.begin(), known.end());
  for (const auto& [name, value] : parameters)
    if (!std::binary_search(known.begin(), known.end(), name) && !is_fencer_parameter(agent, name))
      unknown.push_back(name);
  if (unknown.empty()) return;
  change.add_forceable_error(
      context, unknown.size() == 1 ? msg::edit::unknown_parameter(
                                         unknown.front(), suggestion_suffix(unknown.front(), known), quoted(known))
                                   : msg::edit::unknown_parameters(quoted(unknown), quoted(known)));
}

/// Returns the sorted names of the required parameters that are not in `parameters`.
List missing_parameters(const AgentMetadata& metadata, const Pairs& parameters) {
  List missing;
  for (const auto& parameter : metadata.parameters) {
    const auto matches = [&](const auto& pair) {
      return pair.first == parameter.name || (!parameter.obsoletes.empty() && pair.first == parameter.obsoletes);
    };
    // A required parameter with a deprecated name is checked once, under its new name. Either name satisfies it.
    const bool is_obsolete = std::any_of(metadata.parameters.begin(), metadata.parameters.end(),
                                         [&](const auto& other) { return other.obsoletes == parameter.name; });
    if (parameter.required && !is_obsolete && std::none_of(parameters.begin(), parameters.end(), matches))
      missing.push_back(parameter.name);
  }
  std::sort(missing.begin(), missing.end());
  return missing;
}

void report_missing_parameters(const EditContext& context, const List& missing, EditResult& change) {
  if (missing.size() == 1)
    change.add_forceable_error(context, msg::edit::required_parameter_missing(missing.front()), missing.front());
  else if (!missing.empty())
    change.add_forceable_error(context, msg::edit::required_parameters_missing(quoted(missing)));
}

/// Returns the IDs of the other resources that have the same agent and the same value for this parameter.
List resources_with_value(const cib::Document& document, const std::string& resource, const Agent& agent,
                          std::string_view name, std::string_view value) {
  List duplicates;
  rules::AttributeReader reader(document.configuration());
  for (const auto& other : primitives_in(document.section("resources"))) {
    if (xml::attribute_or(other, "id") == resource || agent_of(other) != agent) continue;
    for (const auto& setting : reader.possible_values({other}, "instance_attributes", name))
      if (setting.value == value) duplicates.emplace_back(xml::attribute_or(other, "id"));
  }
  return duplicates;
}

}  // namespace

void check_parameters(const EditContext& context, const std::string& resource, const Agent& agent,
                      const AgentMetadata& metadata, const Pairs& parameters, bool is_new, EditResult& change) {
  for (const auto& [name, value] : parameters)
    if (is_new && value.empty()) change.add_error(msg::edit::parameter_empty(name), name);
  const auto existing = is_new ? Pairs()
                               : configured_pairs(find_resource(context.document, resource).value_or(pugi::xml_node()),
                                                  "instance_attributes");
  // An update reports only new problems. The existing ones were accepted with --force.
  auto added = parameters;
  std::erase_if(added, [&](const auto& pair) {
    return std::ranges::count(existing, pair.first, &Pairs::value_type::first) != 0;
  });
  check_known(context, agent, metadata, added, change);
  if (model::is_fence_class(agent.standard)) check_fence_parameters(context, parameters, change);
  auto missing = missing_parameters(metadata, is_new ? parameters : merged_pairs(existing, parameters));
  if (!is_new)
    for (const auto& name : missing_parameters(metadata, existing)) std::erase(missing, name);
  report_missing_parameters(context, missing, change);
  for (const auto& parameter : metadata.parameters) {
    const auto value = value_or(parameters, parameter.name);
    // check_address() reports a duplicate virtual IP.
    if (!parameter.unique || value.empty() || value == model::secret_placeholder ||
        is_virtual_address(agent, parameter.name))
      continue;
    const auto duplicates = resources_with_value(context.document, resource, agent, parameter.name, value);
    if (!duplicates.empty())
      change.add_forceable_error(
          context, msg::edit::parameter_not_unique(value, parameter.name, to_string(agent), quoted(duplicates)),
          parameter.name);
  }
}

}  // namespace relevo::edit
