// crm_attribute and crm_master: query and change a node attribute, a cluster property or a default.

#include "cli/admin/cib/attributes.hpp"
#include "cli/compat/pacemaker/environment.hpp"
#include "cli/compat/pacemaker/option_list.hpp"
#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"

namespace relevo::cli::pacemaker {
namespace {

/// Returns the CIB section that the options select.
std::string selected_section(const Arguments& arguments) {
  auto type = section_of(arguments.value("type"));
  auto lifetime = section_of(arguments.value("lifetime", arguments.has("promotion") ? "reboot" : ""));
  if (type == "status" || lifetime == "status") return "status";
  if (!type.empty()) return type;
  if (!lifetime.empty()) return lifetime;
  return arguments.has("node") || arguments.has("utilization") ? "nodes" : "crm_config";
}

std::string name_of(const Arguments& arguments) {
  if (!arguments.has("promotion")) return arguments.value("name");
  auto resource = arguments.value("promotion");
  if (resource.empty()) resource = environment("OCF_RESOURCE_INSTANCE");
  return resource.empty() ? "" : "master-" + resource;
}

cib_admin::AttributeRequest attribute_request(const Arguments& arguments) {
  return {.section = selected_section(arguments),
          .node = arguments.value("node"),
          .utilization = arguments.has("utilization"),
          .set = arguments.value("set-name"),
          .name = name_of(arguments),
          .id = option_value(arguments, "id"),
          .pattern = option_value(arguments, "pattern"),
          .quiet = arguments.has("quiet"),
          .root = arguments.value("root"),
          .score = arguments.has("score")};
}

/// Returns what is wrong with the combination of options, or an empty message.
UserMessage usage_error(const Arguments& arguments) {
  const bool has_name = !name_of(arguments).empty();
  if (arguments.has("promotion") && !has_name) return msg::pacemaker_tool::promotion_resource_missing();
  if (arguments.has("pattern") && has_name) return msg::pacemaker_tool::name_with_pattern();
  const auto wait = check_attribute_wait(arguments);
  return wait ? UserMessage() : wait.error().reason;
}

int run_attribute_command(const Arguments& arguments) {
  if (const auto error = usage_error(arguments); !error.empty()) return report_usage_error("crm_attribute", error);
  const auto request = attribute_request(arguments);
  if (request.section == "tickets") {
    report("crm_attribute", Error(msg::tool_option::tickets_have_no_sets()));
    return exit_no_such_object;
  }
  if (request.section != "nodes" && request.section != "status" && !request.quiet)
    for (const std::string option : {"node", "utilization"})
      if (arguments.has(option))
        print_warning(msg::tool_option::no_effect_with("--" + option, "--type " + request.section));
  if (arguments.has("update")) return cib_admin::set_attribute(request, arguments.value("update"));
  if (arguments.has("delete")) return cib_admin::delete_attribute(request);
  return cib_admin::show_attribute(request, option_value(arguments, "default"));
}

int list_options(const Arguments& arguments) {
  if (const auto type = arguments.value("list-options"); type != "cluster")
    return report_usage_error("crm_attribute", msg::pacemaker_tool::invalid_choice("--list-options", type, "cluster"));
  write_option_list(OptionList::cluster, arguments.has("all"));
  return exit_ok;
}

constexpr tool::ToolCommand attribute_commands[] = {
    {{"-G, --query", "Print the value; without -n, print all attributes (default)", "--get-value"},
     "name type node lifetime promotion utilization set-name id pattern default",
     run_attribute_command},
    {{"-v, --update VALUE", "Set the attribute; value++ and value+=SCORE increment it", "--attr-value"},
     "name type node lifetime promotion utilization set-name id pattern wait score",
     run_attribute_command},
    {{"-D, --delete", "Delete the attribute", "--delete-attr"},
     "name type node lifetime promotion utilization set-name id pattern wait",
     run_attribute_command},
    {{"-L, --list-options TYPE", "List the cluster properties; TYPE must be cluster"}, "all", list_options}};

constexpr Option attribute_options[] = {
    {"-n, --name NAME", "Select the attribute by name", "--attr-name"},
    {"-t, --type TYPE",
     "Select the CIB section: crm_config, nodes, status, rsc_defaults or op_defaults\n"
     "(default: a node attribute with -N, -l, -z or -p; otherwise crm_config)"},
    {"-N, --node NODE", "Select the node (default: this node)", "-U --uname --node-uname"},
    {"-l, --lifetime TIME", "Keep the value permanently (forever) or until the node leaves (reboot)"},
    {"-p, --promotion [RESOURCE]", "Select the promotion score of a resource (default: $OCF_RESOURCE_INSTANCE)"},
    {"-z, --utilization", "Select a utilization attribute of the node"},
    {"-s, --set-name ID", "Use only the attribute set with this ID"},
    {"-i, --id ID", "Select the attribute with this XML ID", "--attr-id"},
    {"-P, --pattern REGEX", "Select the attributes whose names match"},
    {"-d, --default VALUE", "With -G, print VALUE if the attribute is not set"},
    {"--score", "With -v, expand value++ and value+=SCORE only if the attribute exists"},
    attribute_wait_option,
    {"-a, --all", "With -L, include the properties that have no effect"},
    {"-q, --quiet", "Print only values and errors", "-Q"},
    {"-!, --inhibit-policy-engine", ""}};

}  // namespace

const tool::Tool crm_attribute_tool{
    .name = "crm_attribute",
    .introduction =
        "Usage: crm_attribute [COMMAND] [-n NAME] [options]\n"
        "Show, set or delete a node attribute, a cluster property, or a resource or operation default.",
    .commands = attribute_commands,
    .options = attribute_options,
    .default_command = "query"};

int crm_attribute(const std::vector<std::string>& args) { return tool::run(crm_attribute_tool, args); }

int crm_master(const std::vector<std::string>& args) {
  if (args.empty() || args[0] == "--help" || args[0] == "-h") {
    fmt::print(
        "Usage: crm_master [-G | -v SCORE | -D] [-N NODE] [-l reboot|forever]\n"
        "Show, set or delete the promotion score of a resource. Resource agents use this command.\n"
        "It is equivalent to 'crm_attribute --promotion'.\n");
    return args.empty() ? int{exit_usage} : int{exit_ok};
  }
  std::vector<std::string> all{"--promotion"};
  for (std::size_t i = 0; i < args.size(); ++i) {
    // crm_master names the resource with -r instead of --promotion.
    if ((args[i] == "-r" || args[i] == "--resource") && i + 1 < args.size())
      all[0] = "--promotion=" + args[++i];
    else if (args[i].starts_with("--resource="))
      all[0] = "--promotion=" + args[i].substr(args[i].find('=') + 1);
    else
      all.push_back(args[i]);
  }
  return crm_attribute(all);
}

}  // namespace relevo::cli::pacemaker
