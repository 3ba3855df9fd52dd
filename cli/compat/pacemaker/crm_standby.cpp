// crm_standby and crm_failcount: the tools for a node's standby attribute and for a resource's fail count.
#include "cli/cib_admin/node_lookup.hpp"
#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/resource_admin/fail_count.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* standby_usage =
    "Usage: crm_standby (-G | -v on|off | -D) [-N NODE] [-l forever|reboot]\n"
    "Show or change the standby mode of a node. A node in standby mode runs no resources.\n"
    "  -G, --query            Show whether the node is in standby mode\n"
    "  -v, --update on|off    Turn standby mode on or off\n"
    "  -D, --delete           Delete the standby attribute\n"
    "  -N, --node NODE        Select the node (default: this node)\n"
    "  -l, --lifetime TIME    Keep the setting permanently (forever) or until the node leaves the cluster (reboot)\n"
    "  -q, --quiet            With -G, print only the value\n"
    "      --root DIR         Use DIR instead of / as the root directory\n"
    "  -h, --help             Show this help and exit\n";

const std::vector<tool::Option>& standby_options() {
  static const std::vector<tool::Option> all{
      {'G', "query"},          {'v', "update", true}, {'D', "delete"}, {'N', "node", true}, {'U', "uname", true},
      {'l', "lifetime", true}, {'i', "id", true},     {'q', "quiet"},  {'Q', "quiet"},      {'V', "verbose"},
      {0, "root", true},       {'$', "version"},      {'h', "help"},   {'?', "help"}};
  return all;
}

constexpr const char* failcount_usage =
    "Usage: crm_failcount (-G | -D) -r RESOURCE [-n OPERATION [-I INTERVAL]] [-N NODE]\n"
    "Show or reset the fail count of a resource on a node.\n"
    "  -G, --query            Show the fail count\n"
    "  -D, --delete           Clear the failures of the resource on the node\n"
    "  -r, --resource ID      Select the resource\n"
    "  -n, --operation NAME   With -G, count only the failures of this operation\n"
    "  -I, --interval TIME    With -n, select the operation that has this interval\n"
    "  -N, --node NODE        Select the node (default: this node)\n"
    "  -q, --quiet            With -G, print only the number\n"
    "      --root DIR         Use DIR instead of / as the root directory\n"
    "  -h, --help             Show this help and exit\n";

const std::vector<tool::Option>& failcount_options() {
  static const std::vector<tool::Option> all{
      {'G', "query"},          {'D', "delete"},     {'r', "resource", true}, {'n', "operation", true},
      {'I', "interval", true}, {'N', "node", true}, {'U', "uname", true},    {'q', "quiet"},
      {'Q', "quiet"},          {'V', "verbose"},    {0, "root", true},       {'$', "version"},
      {'h', "help"},           {'?', "help"}};
  return all;
}

int print_value(bool quiet, const char* scope, const std::string& name, const std::string& value) {
  if (quiet)
    fmt::print("{}\n", value);
  else
    fmt::print("scope={}  name={} value={}\n", scope, name, value);
  return exit_ok;
}

/// Returns the value of --node, or else that of --uname.
std::optional<std::string> named_node(const tool::Arguments& arguments) {
  return option_value(arguments, arguments.has("node") ? "node" : "uname");
}

/// Prints the node's standby attribute. `lifetime` is `forever`, `reboot` or empty.
/// If it is empty, a permanent value takes precedence over a transient one.
int query_standby(const session::Session& session, const pugi::xml_node& node, const std::string& lifetime,
                  bool quiet) {
  const auto& document = session.document();
  const auto pairs = cib::edit::node_pairs(document, xml::attribute_or(node, "id"), "instance_attributes");
  const auto value = cib::edit::pair_value(pairs, "standby");
  if (lifetime == "forever" || (lifetime.empty() && value))
    return print_value(quiet, "nodes", "standby", value.value_or("off"));
  const auto transient = cib_admin::transient_value(document, std::string(xml::attribute_or(node, "uname")), "standby");
  return print_value(quiet, "status", "standby", transient && *transient ? **transient : "off");
}

}  // namespace

int crm_standby(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crm_standby", standby_usage, standby_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (arguments.has("query") + arguments.has("update") + arguments.has("delete") != 1)
    return report_usage_error("crm_standby", msg::pacemaker_tool::option_choice_required("-G, -v, -D"), standby_usage);
  if (arguments.has("update") && !parse_bool(arguments.value("update")))
    return report_usage_error("crm_standby", msg::pacemaker_tool::invalid_standby_value(arguments.value("update")));
  // Pacemaker ignores case here, and also accepts the names of the CIB sections.
  auto lifetime = to_lower(arguments.value("lifetime"));
  if (lifetime == "status") lifetime = "reboot";
  if (lifetime == "nodes") lifetime = "forever";
  if (arguments.has("lifetime") && lifetime != "reboot" && lifetime != "forever")
    return report_usage_error("crm_standby", msg::pacemaker_tool::invalid_lifetime(arguments.value("lifetime")));
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_standby", session.error());
  const auto node = cib_admin::node_element(*session, named_node(arguments));
  if (!node) return report("crm_standby", node.error());
  if (arguments.has("query")) return query_standby(*session, *node, lifetime, arguments.has("quiet"));
  const auto value = arguments.has("update") ? std::optional(arguments.value("update")) : std::nullopt;
  const std::string name(xml::attribute_or(*node, "uname")), id(xml::attribute_or(*node, "id"));
  Status done;
  if (lifetime == "reboot") {
    done = session->set_transient(name, "standby", value);
  } else {
    done = session->update("crm_standby", [&] {
      return cib::Edit{value ? cib::edit::set_node_attribute(session->document(), id, "standby", *value)
                             : cib::edit::unset_node_attribute(session->document(), id, "standby")};
    });
  }
  return done ? exit_ok : report("crm_standby", done.error());
}

int crm_failcount(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crm_failcount", failcount_usage, failcount_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  const auto resource = arguments.value("resource");
  if (resource.empty() || arguments.has("query") == arguments.has("delete"))
    return report_usage_error("crm_failcount", msg::pacemaker_tool::option_and_choice_required("-r", "-G, -D"),
                              failcount_usage);
  if (arguments.has("delete") && arguments.has("operation")) return refuse_one_operation("crm_failcount");
  const resource_admin::FailCountRequest request{resource, named_node(arguments), arguments.value("root")};
  if (arguments.has("delete")) return resource_admin::clear_fail_count(request);
  return resource_admin::show_fail_count(request, {.operation = arguments.value("operation"),
                                                   .interval = arguments.value("interval", "0"),
                                                   .quiet = arguments.has("quiet")});
}

}  // namespace relevo::cli::pacemaker
