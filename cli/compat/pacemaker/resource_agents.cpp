// The crm_resource commands that list the installed standards, providers and agents, and print an agent's metadata.
#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "resmgr/metadata/catalogue.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

/// Writes one line for each name, and appends one `item` element for each to `list`.
int print_names(const std::vector<std::string>& names, pugi::xml_node list, const char* item) {
  for (const auto& name : names) {
    write_line("{}", name);
    add_text_element(list, item, name);
  }
  return exit_ok;
}

int nothing_found(const std::string& what, int code, const char* code_text) {
  write_error(fmt::format("crm_resource: {}\nError performing operation: {}", what, code_text));
  return code;
}

}  // namespace

int list_standards(const Arguments& /*arguments*/) {
  const auto names = metadata::standards();
  return print_names(
      names, add_element(xml_result(), "list", {{"name", "standards"}, {"count", std::to_string(names.size())}}),
      "item");
}

int list_providers(const Arguments& arguments) {
  const auto type = arguments.value("list-ocf-alternatives");
  const auto found = metadata::providers(type);
  if (found.empty())
    return nothing_found("No OCF providers found" + (type.empty() ? "" : " for " + type), exit_no_such_object,
                         "No such object");
  const auto list = type.empty() ? add_element(xml_result(), "providers", {{"standard", "ocf"}})
                                 : add_element(xml_result(), "providers", {{"for", type}});
  return print_names(found, list, "provider");
}

int list_agents(const Arguments& arguments) {
  const auto wanted = arguments.value("list-agents");
  const auto colon = wanted.find(':');
  const auto standard = wanted.substr(0, colon);
  const auto provider = colon == std::string::npos ? "" : wanted.substr(colon + 1);
  const auto found = metadata::types(standard, provider);
  if (found.empty())
    return nothing_found(fmt::format("No agents found for standard '{}'{}", standard,
                                     provider.empty() ? "" : fmt::format(" and provider '{}'", provider)),
                         exit_error, "Error occurred");
  const auto list = add_element(xml_result(), "agents", {{"standard", standard}});
  add_optional_attribute(list, "provider", provider);
  return print_names(found, list, "agent");
}

int show_metadata(const Arguments& arguments) {
  const auto name = arguments.value("show-metadata");
  const auto agent = metadata::parse_agent(name);
  if (!agent) return nothing_found(agent.error().message, exit_no_such_object, "No such object");
  const auto text = metadata::metadata(*agent);
  if (!text)
    return nothing_found(fmt::format("Metadata query for {} failed: {}", name, text.error().message),
                         exit_no_such_object, "No such object");
  write_text(text->ends_with('\n') ? *text : *text + "\n");
  add_text_element(xml_result(), "metadata", *text);
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker::resource
