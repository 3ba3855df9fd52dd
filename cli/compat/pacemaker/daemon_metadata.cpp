// Implements the `metadata` and `version` commands of Pacemaker's daemons. pcs and crmsh call them to discover the
// cluster properties and fence device options. Relevo provides these program names for that purpose only.
// Newer clients get the same metadata from --list-options.
#include <algorithm>

#include "cli/compat/pacemaker/option_list.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/model/pacemaker_version.hpp"

namespace relevo::cli::pacemaker {
namespace {

using model::ClusterOption;
using model::OptionType;

/// The options that pacemaker-based and pacemaker-controld report in Pacemaker 2.1.5. pacemaker-schedulerd reports
/// the remaining ones. Clients merge the three lists.
constexpr std::string_view cib_options[] = {"enable-acl", "cluster-ipc-limit"};
constexpr std::string_view controller_options[] = {"cluster-name",
                                                   "dc-deadtime",
                                                   "cluster-recheck-interval",
                                                   "load-threshold",
                                                   "node-action-limit",
                                                   "fence-reaction",
                                                   "election-timeout",
                                                   "shutdown-escalation",
                                                   "transition-delay",
                                                   "join-integration-timeout",
                                                   "join-finalization-timeout",
                                                   "stonith-watchdog-timeout",
                                                   "stonith-max-attempts"};

/// The properties that the cluster sets itself.
constexpr std::string_view generated_options[] = {"dc-version", "cluster-infrastructure", "have-watchdog"};

template <std::size_t N>
bool is_among(const std::string_view (&names)[N], std::string_view name) {
  return std::find(std::begin(names), std::end(names), name) != std::end(names);
}

std::string_view type_name(const ClusterOption& option) {
  switch (option.type) {
    case OptionType::boolean:
      return "boolean";
    case OptionType::integer:
    case OptionType::score:
      return "integer";
    case OptionType::duration:
      return "time";
    case OptionType::choice:
      return "select";
    case OptionType::text:
      break;
  }
  return "string";
}

void put_descriptions(pugi::xml_node parent, const std::string& text) {
  for (const auto* kind : {"longdesc", "shortdesc"}) {
    auto node = parent.append_child(kind);
    node.append_attribute("lang") = "en";
    node.text().set(text.c_str());
  }
}

pugi::xml_node put_parameter(pugi::xml_node parameters, const ClusterOption& option) {
  auto parameter = parameters.append_child("parameter");
  xml::set_attribute(parameter, "name", option.name);
  put_descriptions(parameter, std::string(option.description));
  auto content = parameter.append_child("content");
  xml::set_attribute(content, "type", type_name(option));
  xml::set_attribute(content, "default", option.default_value);
  for (const auto& choice : split(option.choices, '|'))
    if (!choice.empty()) xml::set_attribute(content.append_child("option"), "value", choice);
  return parameter;
}

/// Appends a `resource-agent` element, and returns its `parameters` element.
pugi::xml_node put_agent(pugi::xml_node parent, const std::string& name, const std::string& description) {
  auto agent = add_element(parent, "resource-agent", {{"name", name}, {"version", model::pacemaker_version}});
  agent.append_child("version").text().set("1.1");
  put_descriptions(agent, description);
  return agent.append_child("parameters");
}

void write_options(const char* name, const char* title, const std::vector<ClusterOption>& options, bool all) {
  write_line("{}", title);
  const auto parameters = put_agent(xml_result(), name, title);
  for (const auto& option : options) {
    if (!option.alias_of.empty()) continue;
    const auto type = option.type == OptionType::score ? "score" : type_name(option);
    const auto parameter = put_parameter(parameters, option);
    xml::set_attribute(parameter.child("content"), "type", type);
    xml::set_attribute(parameter, "advanced", option.has_effect ? "0" : "1");
    xml::set_attribute(parameter, "generated", is_among(generated_options, option.name) ? "1" : "0");
    if (!option.has_effect && !all) continue;
    write_line("\n  * {}: {}\n    * Possible values: {} ({})", option.name, option.description,
               option.choices.empty() ? std::string(type) : join(split(option.choices, '|'), ", "),
               option.default_value.empty() ? "no default" : fmt::format("default: \"{}\"", option.default_value));
  }
}

/// Prints the options whose names `wanted` accepts, as OCF metadata. Aliases are omitted.
template <class Wanted>
int print_option_metadata(const std::string& program, const std::string& description,
                          const std::vector<ClusterOption>& options, Wanted wanted) {
  pugi::xml_document document;
  const auto parameters = put_agent(document.root(), program, description);
  for (const auto& option : options)
    if (option.alias_of.empty() && wanted(option.name)) put_parameter(parameters, option);
  fmt::print("<?xml version=\"1.0\"?>\n{}", xml::print(document));
  return exit_ok;
}

/// Runs the `metadata` or `version` command for the daemon name `program`. Returns the exit code.
int run_daemon_command(const std::string& program, const std::vector<std::string>& args) {
  const std::string word = args.empty() ? "" : args[0];
  if (word == "version" || word == "--version" || word == "-$") {
    fmt::print("CRM Version: {} (relevo-{})\n", model::pacemaker_version, RELEVO_VERSION);
    return exit_ok;
  }
  if (word != "metadata")
    return report_usage_error(program.c_str(), msg::pacemaker_tool::metadata_only_program(program));
  const auto is_cib_option = [](std::string_view name) { return is_among(cib_options, name); };
  const auto is_controller_option = [](std::string_view name) { return is_among(controller_options, name); };
  if (program == "pacemaker-based")
    return print_option_metadata(program, "Cluster properties for the CIB manager", model::cluster_options(),
                                 is_cib_option);
  if (program == "pacemaker-controld")
    return print_option_metadata(program, "Cluster properties for the controller", model::cluster_options(),
                                 is_controller_option);
  if (program == "pacemaker-fenced")
    return print_option_metadata(program, "Options that all fence devices accept", model::fence_device_options(),
                                 [](std::string_view) { return true; });
  return print_option_metadata(
      program, "Cluster properties for the scheduler", model::cluster_options(),
      [&](std::string_view name) { return !is_cib_option(name) && !is_controller_option(name); });
}

}  // namespace

void write_option_list(OptionList list, bool all) {
  switch (list) {
    case OptionList::cluster:
      return write_options("cluster-options", "Cluster properties", model::cluster_options(), all);
    case OptionList::primitive:
      return write_options("primitive-meta", "Resource meta attributes", model::meta_attributes(), all);
    case OptionList::fencing:
      return write_options("fence-attributes", "Options that all fence devices accept", model::fence_device_options(),
                           all);
  }
}

int pacemaker_based(const std::vector<std::string>& args) { return run_daemon_command("pacemaker-based", args); }
int pacemaker_controld(const std::vector<std::string>& args) { return run_daemon_command("pacemaker-controld", args); }
int pacemaker_fenced(const std::vector<std::string>& args) { return run_daemon_command("pacemaker-fenced", args); }
int pacemaker_schedulerd(const std::vector<std::string>& args) {
  return run_daemon_command("pacemaker-schedulerd", args);
}

}  // namespace relevo::cli::pacemaker
