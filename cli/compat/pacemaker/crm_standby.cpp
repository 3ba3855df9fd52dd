// crm_standby and crm_failcount: the tools for a node's standby attribute and for a resource's fail count.
#include "cli/admin/cib/attributes.hpp"
#include "cli/admin/cib/node_lookup.hpp"
#include "cli/admin/resource/fail_count.hpp"
#include "cli/admin/resource/target.hpp"
#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::pacemaker {
namespace {

int print_value(bool quiet, const char* scope, const std::string& name, const std::string& value) {
  add_element(xml_result(), "attribute", {{"name", name}, {"value", value}, {"scope", scope}});
  if (quiet)
    write_line("{}", value);
  else
    write_line("scope={}  name={} value={}", scope, name, value);
  return exit_ok;
}

/// Prints the node's standby attribute. `lifetime` is `nodes`, `status` or empty.
/// If it is empty, a permanent value takes precedence over a transient one.
int query_standby(const session::Session& session, const pugi::xml_node& node, const std::string& lifetime,
                  bool quiet) {
  const auto& document = session.document();
  const auto pairs = cib::edit::node_pairs(document, xml::attribute_or(node, "id"), "instance_attributes");
  const auto value = cib::edit::pair_value(pairs, "standby");
  if (lifetime == "nodes" || (lifetime.empty() && value))
    return print_value(quiet, "nodes", "standby", value.value_or("off"));
  const auto transient = cib_admin::transient_value(document, std::string(xml::attribute_or(node, "uname")), "standby");
  return print_value(quiet, "status", "standby", transient && *transient ? **transient : "off");
}

int run_standby_command(const Arguments& arguments) {
  if (arguments.has("update") && !parse_bool(arguments.value("update")))
    return report_usage_error("crm_standby", msg::pacemaker_tool::invalid_standby_value(arguments.value("update")));
  const auto lifetime = section_of(arguments.value("lifetime"));
  if (arguments.has("lifetime") && lifetime != "status" && lifetime != "nodes")
    return report_usage_error("crm_standby", msg::pacemaker_tool::invalid_lifetime(arguments.value("lifetime")));
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_standby", session.error());
  const auto node = cib_admin::node_element(*session, option_value(arguments, "node"));
  if (!node) return report("crm_standby", node.error());
  if (!arguments.has("update") && !arguments.has("delete"))
    return query_standby(*session, *node, lifetime, arguments.has("quiet"));
  const auto value = option_value(arguments, "update");
  cib_admin::AttributeRequest request{.section = lifetime.empty() ? "nodes" : lifetime,
                                      .node = node->attribute("uname").value(),
                                      .name = "standby",
                                      .id = option_value(arguments, "id"),
                                      .quiet = true};
  // Without a lifetime, a deletion must also end a transient standby.
  const bool deletes_both =
      !value && lifetime.empty() &&
      cib_admin::transient_value(session->document(), request.node, "standby").value_or(std::nullopt);
  auto done = cib_admin::change_attribute(*session, request, value);
  request.section = "status";
  if (done && deletes_both) done = cib_admin::change_attribute(*session, request, value);
  return done ? exit_ok : report("crm_standby", done.error());
}

int run_failcount_command(const Arguments& arguments) {
  const auto resource = resource_admin::target_named(arguments.value("resource"), arguments.value("root")).resource;
  if (arguments.has("delete") && arguments.has("operation")) return refuse_one_operation("crm_failcount");
  const resource_admin::FailCountRequest request{resource, option_value(arguments, "node"), arguments.value("root")};
  if (arguments.has("delete")) return resource_admin::clear_fail_count(request);
  return resource_admin::show_fail_count(request, {.operation = arguments.value("operation"),
                                                   .interval = arguments.value("interval", "0"),
                                                   .quiet = arguments.has("quiet")});
}

constexpr Option node_option{"-N, --node NODE", "Select the node (default: this node)", "-U --uname"};
constexpr Option value_only_option{"-q, --quiet", "With -G, print only the value", "-Q"};

constexpr tool::ToolCommand standby_commands[] = {
    {{"-G, --query", "Show whether the node is in standby mode (default)", "--get-value"},
     "node lifetime",
     run_standby_command},
    {{"-v, --update on|off", "Turn standby mode on or off", "--attr-value"}, "node lifetime id", run_standby_command},
    {{"-D, --delete", "Delete the standby attribute", "--delete-attr"}, "node lifetime id", run_standby_command}};
constexpr Option standby_options[] = {
    node_option,
    {"-l, --lifetime TIME", "Keep the setting permanently (forever) or until the node leaves (reboot)"},
    {"-i, --id ID", "Select the attribute with this XML ID"},
    value_only_option};

constexpr tool::ToolCommand failcount_commands[] = {
    {{"-G, --query", "Show the fail count", "--get-value"}, "resource node operation interval", run_failcount_command},
    {{"-D, --delete", "Clear the failures of the resource on the node", "--delete-attr"},
     "resource node operation",
     run_failcount_command}};
constexpr Option failcount_options[] = {{"-r, --resource ID", "Select the resource"},
                                        {"-n, --operation NAME", "With -G, count only the failures of this operation"},
                                        {"-I, --interval TIME", "With -n, select the operation that has this interval"},
                                        node_option,
                                        value_only_option};

}  // namespace

const tool::Tool crm_standby_tool{
    .name = "crm_standby",
    .introduction =
        "Usage: crm_standby [COMMAND] [options]\n"
        "Show or change the standby mode of a node. A node in standby mode runs no resources.",
    .commands = standby_commands,
    .options = standby_options,
    .default_command = "query"};

int crm_standby(const std::vector<std::string>& args) { return tool::run(crm_standby_tool, args); }

const tool::Tool crm_failcount_tool{.name = "crm_failcount",
                                    .introduction =
                                        "Usage: crm_failcount COMMAND -r RESOURCE [options]\n"
                                        "Show or reset the fail count of a resource on a node.",
                                    .commands = failcount_commands,
                                    .options = failcount_options};

int crm_failcount(const std::vector<std::string>& args) { return tool::run(crm_failcount_tool, args); }

}  // namespace relevo::cli::pacemaker
