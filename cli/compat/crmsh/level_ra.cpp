// The commands of the `ra` level, which describe the agents on this host.
#include <fmt/format.h>

#include <algorithm>

#include "cli/admin/resource/describe_agent.hpp"
#include "cli/compat/crmsh/checks.hpp"
#include "cli/compat/crmsh/levels.hpp"
#include "cli/compat/crmsh/report.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::crmsh {
namespace {

int list_classes(const Words& /*words*/) {
  for (const auto& standard : metadata::standards()) {
    const auto providers = model::agent_class(standard).has_provider ? metadata::providers() : Words();
    fmt::print("{}{}\n", standard, providers.empty() ? "" : " / " + join(providers, " "));
  }
  return 0;
}

int list_agents(const Words& words) {
  Words supported;
  for (const auto& row : model::agent_classes)
    if (row.is_supported) supported.emplace_back(row.name);
  if (!has_word(supported, words[0])) return report_error(msg::crm::wrong_word(join(supported, "|"), words[0]));
  if (words.size() > 1 && (!model::agent_class(words[0]).has_provider || !has_word(metadata::providers(), words[1])))
    return report_error(msg::crm::provider_missing(words[0], words[1]));
  for (const auto& type : metadata::types(words[0], words.size() > 1 ? words[1] : "")) fmt::print("{}\n", type);
  return 0;
}

int list_providers(const Words& words) {
  fmt::print("{}\n", join(metadata::providers(words[0]), " "));
  return 0;
}

Status print_options(const std::vector<model::ClusterOption>& options) {
  for (const auto& option : options)
    if (option.alias_of.empty()) fmt::print("{} [{}]: {}\n", option.name, option.default_value, option.description);
  return {};
}

Status print_fence_agent(const std::string& type) {
  const auto described = metadata_of({"stonith", "", type});
  if (!described) return pass(described.error());
  fmt::print("{} (stonith:{})\n\n{}\n\nParameters (*: required, []: default):\n\n", described->shortdesc, type,
             described->longdesc);
  for (const auto& parameter : described->parameters)
    fmt::print("{}{} [{}]: {}\n", parameter.name, parameter.required ? "*" : "", parameter.default_value,
               parameter.shortdesc);
  return {};
}

Status describe_agent(const Arguments& arguments) {
  auto parts = arguments.words;
  std::rotate(parts.begin(), parts.begin() + 1, parts.end());  // TYPE CLASS PROVIDER is an old form of the name
  const auto name = join(parts, ":");
  if (is_one_of(name, {"stonithd", "pacemaker-fenced"})) return print_options(model::fence_device_options());
  if (is_one_of(name,
                {"cluster", "pengine", "crmd", "cib", "pacemaker-schedulerd", "pacemaker-controld", "pacemaker-based"}))
    return print_options(model::cluster_options());
  if (model::class_of_agent(name).is_fence_agent) return print_fence_agent(split_at_colon(name).second);
  return resource_admin::describe_agent(name, arguments.full);
}

int validate_parameters(const Words& words) {
  const auto agent = metadata::resolve_agent(words[0]);
  if (!agent) return report_error(agent.error().reason);
  edit::Pairs parameters;
  for (const auto& word : words_from(words, 1)) {
    if (!pair_of(word)) return report_error(msg::crm::wrong_word("NAME=VALUE", word));
    parameters.push_back(*pair_of(word));
  }
  // The first value of a name counts, so an operand takes precedence over a variable.
  for (const auto& variable : metadata::parameters_from_environment()) parameters.emplace_back(variable);
  return report_status(metadata::validate_by_agent(*agent, agent->type, parameters));
}

}  // namespace

CommandTable agent_commands() {
  return {{"classes", "", "", list_classes},
          {"list", "CLASS [PROVIDER]", "", list_agents},
          {"providers", "TYPE [ocf]", "", list_providers},
          {"info,meta", "AGENT [CLASS] [PROVIDER]", "--full", describe_agent},
          {"validate", "AGENT [KEY=VALUE...]", "", validate_parameters}};
}

}  // namespace relevo::cli::crmsh
