// crm_resource: parses the command line and calls a command of crm_resource.hpp or cli/admin/resource.
#include "cli/compat/pacemaker/crm_resource.hpp"

#include <algorithm>

#include "cli/admin/resource/lists.hpp"
#include "cli/admin/resource/location.hpp"
#include "cli/admin/resource/lookup.hpp"
#include "cli/admin/resource/parameters.hpp"
#include "cli/admin/resource/run_agent.hpp"
#include "cli/admin/resource/target.hpp"
#include "cli/compat/pacemaker/option_list.hpp"
#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/message/codes/compat.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::cli::pacemaker {
namespace {

using resource_admin::AgentAction;
using resource_admin::Needs;

resource_admin::Target target_from(const Arguments& arguments) {
  return resource_admin::target_named(arguments.value("resource"), arguments.value("root"));
}

resource_admin::ParameterRequest parameter_request(const Arguments& arguments, const char* command) {
  using resource_admin::ParameterKind;
  return {.target = target_from(arguments),
          .kind = arguments.has("meta")          ? ParameterKind::meta
                  : arguments.has("utilization") ? ParameterKind::utilization
                  : arguments.has("element")     ? ParameterKind::element
                                                 : ParameterKind::instance,
          .name = arguments.value(command),
          .set = option_value(arguments, "set-name"),
          .node = arguments.value("node"),
          .force = arguments.has("force"),
          .quiet = arguments.has("quiet"),
          .id = arguments.value("nvpair"),
          .recursive = arguments.has("recursive") && arguments.has("set-parameter")};
}

resource_admin::LocationRequest location_request(const Arguments& arguments) {
  return {.target = target_from(arguments),
          .node = arguments.value("node"),
          .lifetime = option_value(arguments, "lifetime"),
          .promoted = arguments.has("promoted"),
          .only_expired = arguments.has("expired"),
          .force = arguments.has("force"),
          .quiet = arguments.has("quiet")};
}

int list_operations(const Arguments& arguments) {
  return resource_admin::list_operations(
      {.target = target_from(arguments), .node = arguments.value("node"), .all = arguments.has("list-all-operations")});
}

int show_constraints(const Arguments& arguments) {
  return resource_admin::show_constraints({.target = target_from(arguments),
                                           .recursive = arguments.has("stack") || arguments.has("recursive"),
                                           .only_own = arguments.has("force")});
}

int set_parameter(const Arguments& arguments) {
  if (arguments.has("recursive") && !arguments.has("meta"))
    print_warning(msg::tool_option::requires_option("--recursive", "--meta"));
  if (arguments.has("parameter-value"))
    return resource_admin::set_parameter(parameter_request(arguments, "set-parameter"),
                                         arguments.value("parameter-value"));
  if (const auto session = resource_admin::open_cib(target_from(arguments), Needs::resource); !session)
    return session.error();
  return report_usage_error("crm_resource", msg::tool_option::requires_option("--set-parameter", "-v VALUE"));
}

int list_resource_options(const Arguments& arguments) {
  const auto type = arguments.value("list-options");
  if (type != "primitive" && type != "fencing")
    return report_usage_error("crm_resource",
                              msg::pacemaker_tool::invalid_choice("--list-options", type, "primitive, fencing"));
  write_option_list(type == "primitive" ? OptionList::primitive : OptionList::fencing, arguments.has("all"));
  return exit_ok;
}

/// Returns the agent that --class, --provider and --agent name, or nothing without these options.
Result<std::optional<metadata::Agent>> named_agent(const Arguments& arguments) {
  const auto option = arguments.last_of({"class", "provider", "agent"});
  if (option.empty()) return std::optional<metadata::Agent>();
  if (arguments.has("resource")) return fail(msg::pacemaker_tool::conflicting_commands("resource", option));
  const metadata::Agent agent{arguments.value("class"), arguments.value("provider"), arguments.value("agent")};
  const auto types = metadata::types(agent.standard, agent.provider);
  if (agent.provider.empty() == model::agent_class(agent.standard).has_provider ||
      std::find(types.begin(), types.end(), agent.type) == types.end())
    return fail(msg::tool_option::agent_not_installed(metadata::to_string(agent)));
  return std::optional(agent);
}

/// Implements --validate and the --force-* actions.
int run_agent(const Arguments& arguments, AgentAction action) {
  auto assignments = arguments.values("option");
  assignments.insert(assignments.end(), arguments.words().begin(), arguments.words().end());
  const auto overrides = resource::parse_assignments(assignments);
  if (!overrides) return report_usage_error("crm_resource", overrides.error().reason);
  const auto agent = named_agent(arguments);
  if (!agent) return report_usage_error("crm_resource", agent.error().reason);
  return resource_admin::run_agent({.target = target_from(arguments),
                                    .action = action,
                                    .check_level = arguments.value("validate", arguments.value("force-check")),
                                    .timeout = option_value(arguments, "timeout"),
                                    .trace = arguments.count("verbose") > 1,
                                    .force = arguments.has("force"),
                                    .overrides = *overrides,
                                    .agent = *agent});
}

int refuse_list_cts(const Arguments& /*arguments*/) {
  return report_usage_error("crm_resource", msg::compat::list_cts_unsupported());
}

/// Opens the CIB, validates --resource and --node, and runs a command of crm_resource.hpp. Returns the exit code.
template <int (*command)(resource::Call&), Needs needs = Needs::nothing>
int with_cib(const Arguments& arguments) {
  auto session = resource_admin::open_cib(target_from(arguments), needs);
  if (!session) return session.error();
  const auto node = resource_admin::full_node_name(*session, arguments.value("node"));
  if (!node) return resource_admin::report_not_found("Node", arguments.value("node"));
  resource::Call call{*session, arguments, target_from(arguments).resource, *node};
  return command(call);
}

int fail_resource(const Arguments& arguments) {
  for (const std::string option : {"resource", "node"})
    if (!arguments.has(option))
      return report_usage_error("crm_resource", msg::tool_option::requires_option("--fail", "--" + option));
  return with_cib<resource::mark_failed, Needs::resource>(arguments);
}

constexpr std::string_view agent_options = "resource class provider agent option timeout force verbose OPERANDS";

constexpr tool::ToolCommand resource_commands[] = {
    {{"--list-standards", "List the supported agent standards"}, "", resource::list_standards},
    {{"--list-ocf-providers", "List the installed OCF providers"}, "", resource::list_providers},
    {{"--list-ocf-alternatives TYPE", "List the OCF providers that have this agent"}, "", resource::list_providers},
    {{"--list-agents STANDARD", "List the installed agents of a standard, or of ocf:PROVIDER"},
     "",
     resource::list_agents},
    {{"--show-metadata AGENT", "Print the metadata of an agent"}, "", resource::show_metadata},
    {{"--list-options TYPE", "List the meta attributes (primitive) or fence device options (fencing)"},
     "all",
     list_resource_options},
    {{"-l, --list-raw", "List the names of all primitives and clone instances"}, "", with_cib<resource::list_raw>},
    {{"-o, --list-all-operations", "List all recorded operations"}, "resource node", list_operations},
    {{"-O, --list-operations", "List the operations that determine the current state of resources"},
     "resource node",
     list_operations},
    {{"-q, --query-xml", "Print the XML configuration of the resource"},
     "resource",
     with_cib<resource::show_xml, Needs::resource>},
    {{"-w, --query-xml-raw", "Print the XML configuration without expanding its template"},
     "resource",
     with_cib<resource::show_xml, Needs::resource>},
    {{"-g, --get-parameter NAME", "Print a parameter of the resource"},
     "resource meta utilization element set-name node",
     [](const Arguments& a) { return resource_admin::show_parameter(parameter_request(a, "get-parameter")); }},
    {{"-p, --set-parameter NAME", "Set a parameter of the resource to the value of -v"},
     "resource parameter-value meta utilization element set-name nvpair recursive force",
     set_parameter},
    {{"-d, --delete-parameter NAME", "Delete a parameter of the resource"},
     "resource meta utilization element set-name nvpair force",
     [](const Arguments& a) { return resource_admin::delete_parameter(parameter_request(a, "delete-parameter")); }},
    {{"-W, --locate", "Show the nodes on which the resource is running"},
     "resource",
     [](const Arguments& a) { return resource_admin::locate(target_from(a), a.has("quiet")); }},
    {{"-A, --stack", "Show the constraints as -a does, and follow colocations recursively"},
     "resource recursive force",
     show_constraints},
    {{"-a, --constraints", "Show the location and colocation constraints of the resource"},
     "resource recursive force",
     show_constraints},
    {{"-Y, --why", "Show whether resources are running, and which settings prevent it"},
     "resource node",
     with_cib<resource::why, Needs::optional_resource>},
    {{"--digests", "Show the hashes of the resource's parameters on the node given by -N"},
     "resource node OPERANDS",
     with_cib<resource::show_digests, Needs::resource>},
    {{"-F, --fail", "Mark the resource as failed on the node given by -N"}, "resource node", fail_resource},
    {{"-c, --list-cts", "Report that the list for Pacemaker's test suite is not supported"}, "", refuse_list_cts},
    {{"-M, --move", "Move the resource to the node given by -N, or off its current node"},
     "resource node lifetime promoted force",
     [](const Arguments& a) { return resource_admin::move(location_request(a)); }},
    {{"-B, --ban", "Ban the resource from the node given by -N, or from its current node"},
     "resource node lifetime promoted",
     [](const Arguments& a) { return resource_admin::ban(location_request(a)); }},
    {{"-U, --clear", "Remove the constraints that -M and -B created"},
     "resource node expired promoted force",
     [](const Arguments& a) { return resource_admin::clear(location_request(a)); }},
    {{"-C, --cleanup", "Clear failures (default: of all resources on all nodes)"},
     "resource node operation force",
     with_cib<resource::cleanup, Needs::optional_history>},
    {{"-R, --refresh", "Discard the operation history and probe the resource state again"},
     "resource node operation force",
     with_cib<resource::refresh, Needs::optional_history>},
    {{"-D, --delete", "Delete the resource, whose XML element type is given by -t"},
     "resource resource-type",
     with_cib<resource::remove>},
    {{"--restart", "Restart the resource; with -N, restart only the clone instance there"},
     "resource node timeout",
     with_cib<resource::restart, Needs::resource>},
    {{"--wait", "Wait until the cluster has no pending actions"}, "timeout", with_cib<resource::wait>},
    {{"--validate [LEVEL]", "Run the agent on this node to validate the resource's parameters"},
     agent_options,
     [](const Arguments& a) { return run_agent(a, AgentAction::validate); }},
    {{"--force-check [LEVEL]", "Run the monitor action on this node"},
     agent_options,
     [](const Arguments& a) { return run_agent(a, AgentAction::monitor); }},
    {{"--force-demote", "Run the demote action on this node"},
     agent_options,
     [](const Arguments& a) { return run_agent(a, AgentAction::demote); }},
    {{"--force-promote", "Run the promote action on this node"},
     agent_options,
     [](const Arguments& a) { return run_agent(a, AgentAction::promote); }},
    {{"--force-stop", "Run the stop action on this node"},
     agent_options,
     [](const Arguments& a) { return run_agent(a, AgentAction::stop); }},
    {{"--force-start",
      "Run the start action on this node\n"
      "Warning: the --force-* commands bypass the cluster and can corrupt shared data"},
     agent_options,
     [](const Arguments& a) { return run_agent(a, AgentAction::start); }},
    {{"-L, --list", "List all resources and their status (default)"}, "", [](const Arguments& a) {
       return resource_admin::list_resources(a.value("root"));
     }}};

constexpr Option resource_options[] = {
    {"-r, --resource ID", "Select the resource"},
    {"-N, --node NODE", "Select the node", "-H --host-uname"},
    {"-v, --parameter-value VALUE", "With -p, specify the new value"},
    {"-m, --meta", "With -g, -p or -d, select a meta attribute"},
    {"-z, --utilization", "With -g, -p or -d, select a utilization attribute"},
    {"--element", "With -g, -p or -d, select an XML attribute of the resource, such as description"},
    {"-s, --set-name ID", "With -g, -p or -d, select the attribute set"},
    {"-i, --nvpair ID", "With -p or -d, select the attribute by its XML ID"},
    {"--recursive", "With -a, or with -p and -m, follow colocation chains"},
    {"-u, --lifetime TIME", "With -M or -B, let the constraint expire after TIME, such as PT10M"},
    {"-e, --expired", "With -U, remove only expired constraints"},
    {"--promoted", "Apply -M, -B or -U only to the promoted role", "--master"},
    {"-n, --operation NAME", "With -C, report that clearing a single operation is not supported"},
    {"-I, --interval TIME", ""},
    {"-t, --resource-type ELEMENT", "With -D, specify primitive, group, clone or bundle"},
    {"--class STANDARD", "Select an agent instead of a resource, for --validate and --force-*"},
    {"--provider PROVIDER", "With --class, select the OCF provider"},
    {"--agent TYPE", "With --class, select the agent type"},
    repeatable_option("--option NAME=VALUE", "Pass a parameter to the agent"),
    {"--all", "With --list-options, include the options that have no effect"},
    {"-T, --timeout SECONDS", "Set the timeout for --wait, --restart and agent actions"},
    {"-f, --force",
     "With -M and -N, also ban the resource from its current node\n"
     "With -U and -N, also clear a move to another node\n"
     "With -p, -d, -a, -C or -R, act only on the named resource\n"
     "With --force-*, run the action even if the clone is active"},
    {"-V, --verbose", "Specify twice to trace the agent of --validate or --force-*"},
    {"-Q, --quiet", "Print less output"}};

}  // namespace

const tool::Tool crm_resource_tool{.name = "crm_resource",
                                   .introduction =
                                       "Usage: crm_resource [COMMAND] [-r RESOURCE] [options] [NAME=VALUE...]\n"
                                       "Query and manage cluster resources.\n"
                                       "NAME=VALUE overrides a parameter for --digests, --validate and --force-*.",
                                   .commands = resource_commands,
                                   .options = resource_options,
                                   .default_command = "list",
                                   .conflict = tool::CommandConflict::first_in_table,
                                   .refused_if_unused = "OPERANDS class provider agent option expired"};

int crm_resource(const std::vector<std::string>& args) { return tool::run(crm_resource_tool, args); }

Result<resource::Assignments> resource::parse_assignments(const std::vector<std::string>& words) {
  Assignments assignments;
  for (const auto& word : words) {
    const auto equals = word.find('=');
    if (equals == 0 || equals == std::string::npos)
      return fail(ErrorKind::invalid, msg::tool_option::invalid_assignment(word));
    assignments[word.substr(0, equals)] = word.substr(equals + 1);
  }
  return assignments;
}

}  // namespace relevo::cli::pacemaker
