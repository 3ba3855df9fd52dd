// Finds unknown, missing and non-unique resource parameters.
#include "cli/verbs/parameters.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/verbs/addresses.hpp"
#include "cli/verbs/fence_devices.hpp"
#include "cli/verbs/lookup.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::verbs {
namespace {

using List = std::vector<std::string>;

std::string quoted(const List& names) { return "'" + join(names, "', '") + "'"; }

/// Returns whether every fence device accepts this parameter, whatever the agent's metadata lists.
bool is_for_the_fencer(const Agent& agent, std::string_view name) {
  return agent.standard == "stonith" && (model::find_option(model::fence_device_options(), name) != nullptr ||
                                         name == "priority" || name == "provides" || name == "stonith-timeout");
}

void check_known(const Asked& asked, const Agent& agent, const AgentFacts& facts, const Pairs& parameters,
                 Change& change) {
  List known, unknown;
  for (const auto& parameter : facts.parameters) known.push_back(parameter.name);
  // The OCF shell functions implement these two parameters for all agents that use them.
  for (const auto* name : {"trace_file", "trace_ra"})
    if (std::find(known.begin(), known.end(), name) == known.end()) known.emplace_back(name);
  std::sort(known.begin(), known.end());
  for (const auto& [name, value] : parameters)
    if (!value.empty() && !std::binary_search(known.begin(), known.end(), name) && !is_for_the_fencer(agent, name))
      unknown.push_back(name);
  if (unknown.empty()) return;
  change.object(asked,
                fmt::format("invalid resource option{} {}{}, allowed options are: {}", unknown.size() > 1 ? "s:" : "",
                            quoted(unknown), unknown.size() == 1 ? guess(unknown.front(), known) : "", quoted(known)));
}

void check_required(const Asked& asked, const AgentFacts& facts, const Pairs& parameters, Change& change) {
  List missing;
  for (const auto& parameter : facts.parameters) {
    const auto is_it = [&](const auto& pair) {
      return pair.first == parameter.name || (!parameter.obsoletes.empty() && pair.first == parameter.obsoletes);
    };
    // A required parameter with a deprecated name is checked once, under its new name. Either name satisfies it.
    const bool is_obsolete = std::any_of(facts.parameters.begin(), facts.parameters.end(),
                                         [&](const auto& other) { return other.obsoletes == parameter.name; });
    if (parameter.required && !is_obsolete && std::none_of(parameters.begin(), parameters.end(), is_it))
      missing.push_back(parameter.name);
  }
  std::sort(missing.begin(), missing.end());
  if (missing.size() == 1)
    change.object(asked, fmt::format("required resource option {} is missing", quoted(missing)), missing.front());
  else if (!missing.empty())
    change.object(asked, fmt::format("required resource options {} are missing", quoted(missing)));
}

/// Returns the IDs of the other resources that have the same agent and the same value for this parameter.
List holders_of(const cib::Document& document, const std::string& resource, const Agent& agent, std::string_view name,
                std::string_view value) {
  List holders;
  for (const auto& other : primitives_in(document.section("resources"))) {
    if (xml::attribute_or(other, "id") == resource || agent_of(other) != agent) continue;
    for (const auto& set : other.children("instance_attributes"))
      for (const auto& pair : set.children("nvpair"))
        if (xml::attribute_or(pair, "name") == name && xml::attribute_or(pair, "value") == value)
          holders.emplace_back(xml::attribute_or(other, "id"));
  }
  return holders;
}

}  // namespace

void check_parameters(const Asked& asked, const std::string& resource, const Agent& agent, const AgentFacts& facts,
                      const Pairs& parameters, bool is_new, Change& change) {
  for (const auto& [name, value] : parameters)
    if (is_new && value.empty()) change.refuse(fmt::format("{} cannot be empty", name), name);
  check_known(asked, agent, facts, parameters, change);
  if (agent.standard == "stonith") check_fence_parameters(asked, parameters, change);
  if (is_new) check_required(asked, facts, parameters, change);
  for (const auto& parameter : facts.parameters) {
    const auto value = value_or(parameters, parameter.name);
    // check_address() reports a duplicate virtual IP.
    if (!parameter.unique || value.empty() || is_virtual_address(agent, parameter.name)) continue;
    const auto holders = holders_of(asked.document, resource, agent, parameter.name, value);
    if (!holders.empty())
      change.object(asked,
                    fmt::format("Value '{}' of option '{}' is not unique across '{}' resources. Following resources "
                                "are configured with the same value of the instance attribute: {}",
                                value, parameter.name, to_string(agent), quoted(holders)),
                    parameter.name);
  }
}

}  // namespace relevo::cli::verbs
