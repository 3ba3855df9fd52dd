// The crm_resource commands that list the installed standards, providers and agents, and print an agent's metadata.
#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "resmgr/metadata/catalogue.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

int print_names(const std::vector<std::string>& names) {
  for (const auto& name : names) fmt::print("{}\n", name);
  return exit_ok;
}

int nothing_found(const std::string& what, int code, const char* code_text) {
  fmt::print(stderr, "crm_resource: {}\nError performing operation: {}\n", what, code_text);
  return code;
}

}  // namespace

int list_standards(const tool::Arguments& /*arguments*/) { return print_names(metadata::standards()); }

int list_providers(const tool::Arguments& arguments) {
  const auto type = arguments.value("list-ocf-alternatives");
  const auto found = metadata::providers(type);
  if (found.empty())
    return nothing_found("No OCF providers found" + (type.empty() ? "" : " for " + type), exit_no_such_object,
                         "No such object");
  return print_names(found);
}

int list_agents(const tool::Arguments& arguments) {
  const auto wanted = arguments.value("list-agents");
  const auto colon = wanted.find(':');
  const auto standard = wanted.substr(0, colon);
  const auto provider = colon == std::string::npos ? "" : wanted.substr(colon + 1);
  const auto found = metadata::types(standard, provider);
  if (found.empty())
    return nothing_found(fmt::format("No agents found for standard '{}'{}", standard,
                                     provider.empty() ? "" : fmt::format(" and provider '{}'", provider)),
                         exit_error, "Error occurred");
  return print_names(found);
}

int show_metadata(const tool::Arguments& arguments) {
  const auto name = arguments.value("show-metadata");
  const auto agent = metadata::parse_agent(name);
  if (!agent) return nothing_found(agent.error().message, exit_no_such_object, "No such object");
  const auto text = metadata::metadata(*agent);
  if (!text)
    return nothing_found(fmt::format("Metadata query for {} failed: {}", name, text.error().message),
                         exit_no_such_object, "No such object");
  fmt::print("{}{}", *text, text->ends_with('\n') ? "" : "\n");
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker::resource
