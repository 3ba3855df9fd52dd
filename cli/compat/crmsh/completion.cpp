// Defines the usage lines of the crm commands for completion, and replaces their placeholders by names.
#include "cli/compat/crmsh/completion.hpp"

#include <fmt/format.h>

#include "cli/compat/crmsh/configure.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/support/usage_match.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/meta_attributes.hpp"

namespace relevo::cli::crmsh {
namespace {

std::vector<std::string> usages() {
  Words all{"help", "quit"};
  for (const auto& [verb, usage] : configure_usages()) all.push_back(fmt::format("configure {} {}", verb, usage));
  for (const auto& [name, level] : levels())
    for (const auto& [verb, usage] : usages_by_name(level))
      all.emplace_back(trim(fmt::format("{} {} {}", name, verb, usage)));
  return all;
}

/// Returns the IDs of all resources, constraints and tags, for `show`, `edit` and `delete`.
Words ids_of(const cib::Document& document) {
  auto ids = edit::resource_ids(document);
  for (const auto* section : {"constraints", "tags"}) {
    const auto all = document.section(section);
    for (auto element = xml::first_element(all); element; element = xml::next_element(element))
      ids.emplace_back(xml::attribute_or(element, "id"));
  }
  return ids;
}

/// Returns OCF agent types and standards, such as `Dummy` and `ocf:`. After a colon, returns that standard's agents.
Words agents_for(const std::string& prefix) {
  Words names;
  const auto colon = prefix.find(':');
  if (colon == std::string::npos) {
    names = metadata::types("ocf");
    for (const auto& standard : metadata::standards()) names.push_back(standard + ":");
    return names;
  }
  const auto standard = prefix.substr(0, colon);
  for (const auto& provider : model::agent_class(standard).has_provider ? metadata::providers() : Words{""})
    for (const auto& type : metadata::types(standard, provider))
      names.push_back(metadata::to_string({standard, provider, type}));
  return names;
}

/// Returns the parameter names from the metadata of the agent in `configure primitive NEW AGENT ...`.
Words parameters_for(const Words& typed) {
  Words names;
  if (typed.size() <= 3) return names;
  const auto agent = metadata::resolve_agent(typed[3]);
  const auto metadata = agent ? metadata::ask_agent(*agent) : Result<edit::AgentMetadata>(pass(agent.error()));
  if (metadata)
    for (const auto& parameter : metadata->parameters) names.push_back(parameter.name);
  return names;
}

Words names_in(const std::vector<model::ClusterOption>& options) {
  Words names;
  for (const auto& option : options) names.emplace_back(option.name);
  return names;
}

Words names_for(const std::string& placeholder, const Words& typed, const std::string& prefix,
                const cib::Document* document) {
  if (placeholder == "AGENT") return agents_for(prefix);
  if (placeholder == "PARAMETER") return parameters_for(typed);
  if (placeholder == "CLASS") return metadata::standards();
  if (placeholder == "PROVIDER") return metadata::providers();
  if (placeholder == "TYPE") return metadata::types("ocf");
  if (placeholder == "PROPERTY") return names_in(model::cluster_options());
  if (placeholder == "META") return names_in(model::meta_attributes());
  if (placeholder == "ACTION") return {"demote", "monitor", "promote", "start", "stop"};
  if (placeholder == "OPERATION") return {"enabled", "interval", "on-fail", "role", "start-delay", "timeout"};
  if (document == nullptr) return {};
  if (placeholder == "RESOURCE") return edit::resource_ids(*document);
  if (placeholder == "NODE") return edit::node_names(*document);
  return placeholder == "ID" ? ids_of(*document) : Words();
}

}  // namespace

std::vector<std::string> candidates(const std::string& prefix, const std::string& level,
                                    const cib::Document* document) {
  auto typed = words(prefix);
  std::string last;
  if (!typed.empty() && !prefix.ends_with(' ')) last = typed.back(), typed.pop_back();
  Words found;
  if (typed.empty() && !level.empty()) found = {"help", "quit", "up"};
  if (!level.empty()) typed.insert(typed.begin(), level);
  for (const auto& choice : next_words(usages(), typed)) {
    const auto equals = choice.find('=');
    const auto name = choice.substr(0, equals);
    if (!is_placeholder(name)) {
      found.push_back(choice);
      continue;
    }
    for (auto& known : names_for(name, typed, last, document))
      found.push_back(std::move(known) + (equals == std::string::npos ? "" : "="));
  }
  return found;
}

}  // namespace relevo::cli::crmsh
