// Formats the metadata of a resource agent as pcs does.
#include "cli/admin/resource/describe_agent.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/metadata/resource_agents.hpp"

namespace relevo::cli::resource_admin {
namespace {

/// Collapses whitespace. The descriptions in agent metadata have arbitrary indentation and line breaks.
std::string one_paragraph(const std::string& text) { return join(words(text), " "); }

void print_parameter(const edit::AgentParameter& parameter) {
  const auto text = parameter.longdesc.empty() ? parameter.shortdesc : parameter.longdesc;
  fmt::print("  {}{}{}{}\n", parameter.name, parameter.required ? " (required)" : "",
             parameter.unique ? fmt::format(" (unique group: {})", parameter.name) : "",
             text.empty() ? ": No description available" : ": " + one_paragraph(text));
}

void print_actions(const edit::AgentMetadata& metadata) {
  fmt::print("\nDefault operations:\n");
  for (const auto& action : metadata.actions) {
    if (action.name == "meta-data" || action.name == "validate-all" || action.name == "status") continue;
    fmt::print("  {}:\n    interval={}\n", action.name, action.interval.empty() ? "0s" : action.interval);
    if (!action.timeout.empty()) fmt::print("    timeout={}\n", action.timeout);
    if (!action.role.empty()) fmt::print("    role={}\n", action.role);
    if (!action.depth.empty() && action.depth != "0") fmt::print("    OCF_CHECK_LEVEL={}\n", action.depth);
  }
}

}  // namespace

Status describe_agent(const std::string& typed, bool with_deprecated) {
  const auto agent = metadata::resolve_agent(typed);
  if (!agent) return pass(agent.error());
  const auto metadata = metadata::ask_agent(*agent);
  if (!metadata) return pass(metadata.error());
  const auto name = to_string(*agent);
  if (name != typed) fmt::print(stderr, "{}\n", msg::pcs::agent_name_assumed(name, typed));
  fmt::print("{}{}\n", name, metadata->shortdesc.empty() ? "" : " - " + one_paragraph(metadata->shortdesc));
  if (!metadata->longdesc.empty()) fmt::print("\n{}\n", metadata->longdesc);
  if (!metadata->parameters.empty()) fmt::print("\nResource options:\n");
  for (const auto& parameter : metadata->parameters)
    if (with_deprecated || !parameter.deprecated) print_parameter(parameter);
  print_actions(*metadata);
  return {};
}

}  // namespace relevo::cli::resource_admin
