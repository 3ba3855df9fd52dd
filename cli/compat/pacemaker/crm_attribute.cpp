// crm_attribute and crm_master: query and change a node attribute, a cluster property or a default.

#include "cli/cib_admin/attributes.hpp"
#include "cli/compat/pacemaker/environment.hpp"
#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* usage =
    "Usage: crm_attribute -n NAME [-t TYPE] [-N NODE] [-G | -v VALUE | -D]\n"
    "Show, set or delete a node attribute, a cluster property, or a resource or operation default.\n"
    "  -n, --name NAME        Select the attribute by name\n"
    "  -t, --type TYPE        Select the CIB section: crm_config, nodes, status, rsc_defaults or op_defaults\n"
    "                         (default: a node attribute with -N, -l, -z or -p; otherwise crm_config)\n"
    "  -N, --node NODE        Select the node (default: this node)\n"
    "  -l, --lifetime TIME    Keep the value permanently (forever) or until the node leaves the cluster (reboot)\n"
    "  -p, --promotion[=RSC]  Select the promotion score of a resource (default: $OCF_RESOURCE_INSTANCE)\n"
    "  -z, --utilization      Select a utilization attribute of the node\n"
    "  -s, --set-name ID      Use only the attribute set with this ID\n"
    "  -i, --id ID            Select the attribute with this XML ID\n"
    "  -P, --pattern REGEX    Select the attributes whose names match (requires -G or -l reboot)\n"
    "  -G, --query            Print the value; without -n, print all attributes\n"
    "  -v, --update VALUE     Set the attribute to VALUE\n"
    "  -D, --delete           Delete the attribute\n"
    "  -d, --default VALUE    With -G, print VALUE if the attribute is not set\n"
    "  -q, --quiet            With -G, print only the value\n"
    "      --root DIR         Use DIR instead of / as the root directory\n"
    "  -h, --help             Show this help and exit\n";

const std::vector<tool::Option>& options() {
  static const std::vector<tool::Option> all{{'n', "name", true},
                                       {'t', "type", true},
                                       {'N', "node", true},
                                       {'U', "uname", true, false, "node"},
                                       {0, "node-uname", true, false, "node"},
                                       {0, "attr-name", true, false, "name"},
                                       {0, "attr-value", true, false, "update"},
                                       {0, "attr-id", true, false, "id"},
                                       {0, "get-value", false, false, "query"},
                                       {0, "delete-attr", false, false, "delete"},
                                       {'i', "id", true},
                                       {'P', "pattern", true},
                                       {'$', "version"},
                                       {'G', "query"},
                                       {'v', "update", true},
                                       {'D', "delete"},
                                       {'d', "default", true},
                                       {'q', "quiet"},
                                       {'Q', "quiet"},
                                       {'l', "lifetime", true},
                                       {'p', "promotion", true, true},
                                       {'z', "utilization"},
                                       {'s', "set-name", true},
                                       {'V', "verbose"},
                                       {'!', "inhibit-policy-engine"},
                                       {0, "root", true},
                                       {'h', "help"},
                                       {'?', "help"}};
  return all;
}

bool is_transient(const tool::Arguments& arguments) {
  const auto lifetime = arguments.value("lifetime", arguments.has("promotion") ? "reboot" : "forever");
  return arguments.value("type") == "status" || (lifetime == "reboot" && !arguments.has("utilization"));
}

/// Returns whether the options imply a node attribute.
bool means_node(const tool::Arguments& arguments) {
  for (const auto* name : {"node", "lifetime", "promotion", "utilization"})
    if (arguments.has(name)) return true;
  return false;
}

std::string name_of(const tool::Arguments& arguments) {
  if (!arguments.has("promotion")) return arguments.value("name");
  auto resource = arguments.value("promotion");
  if (resource.empty()) resource = environment("OCF_RESOURCE_INSTANCE");
  return resource.empty() ? "" : "master-" + resource;
}

cib_admin::AttributeRequest attribute_request(const tool::Arguments& arguments) {
  return {.section = is_transient(arguments) ? "status"
                                             : arguments.value("type", means_node(arguments) ? "nodes" : "crm_config"),
          .node = arguments.value("node"),
          .utilization = arguments.has("utilization"),
          .set = arguments.value("set-name"),
          .name = name_of(arguments),
          .id = option_value(arguments, "id"),
          .pattern = option_value(arguments, "pattern"),
          .quiet = arguments.has("quiet"),
          .root = arguments.value("root")};
}

/// Returns what is wrong with the combination of options, or an empty message.
UserMessage usage_error(const tool::Arguments& arguments) {
  const bool changes = arguments.has("update") || arguments.has("delete");
  const bool has_name = !name_of(arguments).empty();
  if (arguments.has("update") + arguments.has("delete") + arguments.has("query") > 1)
    return msg::pacemaker_tool::conflicting_attribute_commands();
  if (arguments.has("promotion") && !has_name) return msg::pacemaker_tool::promotion_resource_missing();
  if (arguments.has("pattern") && has_name) return msg::pacemaker_tool::name_with_pattern();
  if (arguments.has("pattern") && changes && !is_transient(arguments))
    return msg::pacemaker_tool::pattern_needs_transient();
  const bool selects = has_name || arguments.has("id") || arguments.has("pattern");
  return selects || arguments.has("query") ? UserMessage() : msg::pacemaker_tool::attribute_name_missing();
}

}  // namespace

int crm_attribute(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  if (const auto ended = tool::CommandLine{"crm_attribute", usage, options, exit_usage}.begin(args, arguments))
    return *ended;
  if (const auto error = usage_error(arguments); !error.empty())
    return report_usage_error("crm_attribute", error, usage);
  const auto request = attribute_request(arguments);
  if (arguments.has("update")) return cib_admin::set_attribute(request, arguments.value("update"));
  if (arguments.has("delete")) return cib_admin::delete_attribute(request);
  return cib_admin::show_attribute(request, option_value(arguments, "default"));
}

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
