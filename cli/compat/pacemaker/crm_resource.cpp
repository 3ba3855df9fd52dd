// crm_resource: parses the command line and calls a command of crm_resource.hpp or cli/resource_admin.
#include "cli/compat/pacemaker/crm_resource.hpp"

#include "cli/compat/pacemaker/option_value.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/resource_admin/lists.hpp"
#include "cli/resource_admin/location.hpp"
#include "cli/resource_admin/parameters.hpp"
#include "cli/resource_admin/run_agent.hpp"
#include "cli/resource_admin/target.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* resource_usage =
    "Usage: crm_resource [COMMAND] [-r RESOURCE] [options]\n"
    "Query and manage cluster resources.\n"
    "Queries:\n"
    "  -L, --list                        List all resources and their status (default)\n"
    "  -l, --list-raw                    List the names of all primitives and clone instances\n"
    "  -O, --list-operations             List the operations that determine the current state of resources\n"
    "  -o, --list-all-operations         List all recorded operations\n"
    "  -q, --query-xml                   Print the XML configuration of the resource\n"
    "  -w, --query-xml-raw               Print the XML configuration without expanding templates\n"
    "  -W, --locate                      Show the nodes on which the resource is running\n"
    "  -a, --constraints                 Show the location and colocation constraints of the resource\n"
    "  -A, --stack                       Show the constraints as -a does, and follow colocations recursively\n"
    "  -Y, --why                         Show whether resources are running\n"
    "  -g, --get-parameter NAME          Print a parameter of the resource\n"
    "Agents:\n"
    "      --list-standards              List the supported agent standards\n"
    "      --list-ocf-providers          List the installed OCF providers\n"
    "      --list-agents STANDARD[:PROVIDER]\n"
    "                                    List the installed agents of a standard or provider\n"
    "      --list-ocf-alternatives TYPE  List the OCF providers that have this agent\n"
    "      --show-metadata AGENT         Print the metadata of an agent\n"
    "Changes:\n"
    "  -p, --set-parameter NAME -v VALUE\n"
    "                                    Set a parameter of the resource\n"
    "  -d, --delete-parameter NAME       Delete a parameter of the resource\n"
    "  -M, --move                        Move the resource to the node given by -N, or off its current node\n"
    "  -B, --ban                         Ban the resource from the node given by -N, or from its current node\n"
    "  -U, --clear                       Remove the constraints that -M and -B created\n"
    "  -C, --cleanup                     Clear failures (default: of all resources on all nodes)\n"
    "  -R, --refresh                     Discard the operation history and probe the resource state again\n"
    "  -D, --delete -t ELEMENT           Delete the resource, whose XML element type must be ELEMENT\n"
    "      --restart                     Restart the resource; with -N, restart only the clone instance there\n"
    "      --wait                        Wait until the cluster has no pending actions\n"
    "      --validate                    Run the agent on this node to validate the resource's parameters\n"
    "      --force-start, --force-stop, --force-promote, --force-demote, --force-check\n"
    "                                    Run this action of the agent on this node\n"
    "                                    Warning: this bypasses the cluster and can corrupt shared data\n"
    "Options:\n"
    "  -r, --resource ID                 Select the resource\n"
    "  -N, --node NODE                   Select the node\n"
    "  -m, --meta                        With -g, -p or -d, select a meta attribute\n"
    "  -z, --utilization                 With -g, -p or -d, select a utilization attribute\n"
    "  -s, --set-name ID                 With -g, -p or -d, select the attribute set\n"
    "  -u, --lifetime TIME               With -M or -B, let the constraint expire after TIME, such as PT10M\n"
    "  -e, --expired                     With -U, remove only expired constraints\n"
    "      --promoted                    Apply -M, -B or -U only to the promoted role\n"
    "  -T, --timeout SECONDS             Set the timeout for --wait, --restart and agent actions\n"
    "  -Q, --quiet                       Print less output\n"
    "  -f, --force                       With -M and -N, also ban the resource from its current node\n"
    "                                    With -p, -d or -a, act only on the named resource, not on related ones\n"
    "      --root DIR                    Use DIR instead of / as the root directory\n"
    "  -h, --help                        Show this help and exit\n";

const std::vector<tool::Option>& resource_options() {
  static const std::vector<tool::Option> all{
      {'L', "list"},
      {'l', "list-raw"},
      {'O', "list-operations"},
      {'o', "list-all-operations"},
      {0, "list-standards"},
      {0, "list-ocf-providers"},
      {0, "list-agents", true},
      {0, "list-ocf-alternatives", true},
      {0, "show-metadata", true},
      {'q', "query-xml"},
      {'w', "query-xml-raw"},
      {'g', "get-parameter", true},
      {'p', "set-parameter", true},
      {'d', "delete-parameter", true},
      {'v', "parameter-value", true},
      {'m', "meta"},
      {'z', "utilization"},
      {'s', "set-name", true},
      {'i', "nvpair", true},
      {'W', "locate"},
      {'a', "constraints"},
      {'A', "stack"},
      {0, "recursive"},
      {'Y', "why"},
      {'M', "move"},
      {'B', "ban"},
      {'U', "clear"},
      {'e', "expired"},
      {'u', "lifetime", true},
      {0, "promoted"},
      {0, "master"},
      {'C', "cleanup"},
      {'R', "refresh"},
      {'n', "operation", true},
      {'I', "interval", true},
      {'D', "delete"},
      {'t', "resource-type", true},
      {'F', "fail"},
      {0, "restart"},
      {0, "wait"},
      {0, "digests"},
      {0, "force-start"},
      {0, "force-stop"},
      {0, "force-promote"},
      {0, "force-demote"},
      {0, "force-check", true, true},
      {0, "validate", true, true},
      {'T', "timeout", true},
      {'r', "resource", true},
      {'N', "node", true},
      {'H', "host-uname", true, false, "node"},
      {'f', "force"},
      {'Q', "quiet"},
      {'V', "verbose"},
      {0, "root", true},
      {'$', "version"},
      {'h', "help"},
      {0, "help-all"},
      {'?', "help"},
  };
  return all;
}

using resource_admin::Needs;

resource_admin::Target target_from(const tool::Arguments& arguments) {
  return {arguments.value("resource"), arguments.value("root")};
}

resource_admin::ParameterRequest parameter_request(const tool::Arguments& arguments, const char* command) {
  using resource_admin::ParameterKind;
  return {.target = target_from(arguments),
          .kind = arguments.has("meta")          ? ParameterKind::meta
                  : arguments.has("utilization") ? ParameterKind::utilization
                                                 : ParameterKind::instance,
          .name = arguments.value(command),
          .set = option_value(arguments, "set-name"),
          .node = arguments.value("node"),
          .force = arguments.has("force"),
          .quiet = arguments.has("quiet")};
}

resource_admin::LocationRequest location_request(const tool::Arguments& arguments) {
  return {.target = target_from(arguments),
          .node = arguments.value("node"),
          .lifetime = option_value(arguments, "lifetime"),
          .promoted = arguments.has("promoted") || arguments.has("master"),
          .only_expired = arguments.has("expired"),
          .force = arguments.has("force"),
          .quiet = arguments.has("quiet")};
}

int list_operations(const tool::Arguments& arguments) {
  return resource_admin::list_operations(
      {.target = target_from(arguments), .node = arguments.value("node"), .all = arguments.has("list-all-operations")});
}

int show_constraints(const tool::Arguments& arguments) {
  return resource_admin::show_constraints({.target = target_from(arguments),
                                           .recursive = arguments.has("stack") || arguments.has("recursive"),
                                           .only_own = arguments.has("force")});
}

/// Implements --validate and the --force-* actions. If several are given, the last one in this list applies.
int run_agent(const tool::Arguments& arguments) {
  using resource_admin::AgentAction;
  constexpr std::pair<const char*, AgentAction> actions[] = {
      {"force-start", AgentAction::start},     {"force-stop", AgentAction::stop},
      {"force-promote", AgentAction::promote}, {"force-demote", AgentAction::demote},
      {"force-check", AgentAction::monitor},   {"validate", AgentAction::validate}};
  resource_admin::AgentRequest request{.target = target_from(arguments), .timeout = option_value(arguments, "timeout")};
  for (const auto& [option, action] : actions)
    if (arguments.has(option)) {
      request.action = action;
      request.check_level = arguments.value(option);
    }
  return resource_admin::run_agent(request);
}

/// Opens the CIB, validates --resource and runs a command of crm_resource.hpp. Returns the exit code.
template <int (*command)(resource::Call&), Needs needs = Needs::nothing>
int with_cib(const tool::Arguments& arguments) {
  auto session = resource_admin::open_cib(target_from(arguments), needs);
  if (!session) return session.error();
  resource::Call call{*session, arguments, arguments.value("resource")};
  return command(call);
}

/// A command and the option that selects it.
struct ResourceCommand {
  const char* option;
  int (*run)(const tool::Arguments&);
};
/// If several commands are given, the first one in this list runs.
constexpr ResourceCommand resource_commands[] = {
    {"list-standards", resource::list_standards},
    {"list-ocf-providers", resource::list_providers},
    {"list-ocf-alternatives", resource::list_providers},
    {"list-agents", resource::list_agents},
    {"show-metadata", resource::show_metadata},
    {"list-raw", with_cib<resource::list_raw>},
    {"list-operations", list_operations},
    {"list-all-operations", list_operations},
    {"query-xml", with_cib<resource::show_xml, Needs::resource>},
    {"query-xml-raw", with_cib<resource::show_xml, Needs::resource>},
    {"get-parameter",
     [](const tool::Arguments& a) { return resource_admin::show_parameter(parameter_request(a, "get-parameter")); }},
    {"set-parameter",
     [](const tool::Arguments& a) {
       return resource_admin::set_parameter(parameter_request(a, "set-parameter"), a.value("parameter-value"));
     }},
    {"delete-parameter",
     [](const tool::Arguments& a) {
       return resource_admin::delete_parameter(parameter_request(a, "delete-parameter"));
     }},
    {"locate", [](const tool::Arguments& a) { return resource_admin::locate(target_from(a), a.has("quiet")); }},
    {"constraints", show_constraints},
    {"stack", show_constraints},
    {"why", with_cib<resource::why>},
    {"move", [](const tool::Arguments& a) { return resource_admin::move(location_request(a)); }},
    {"ban", [](const tool::Arguments& a) { return resource_admin::ban(location_request(a)); }},
    {"clear", [](const tool::Arguments& a) { return resource_admin::clear(location_request(a)); }},
    {"cleanup", with_cib<resource::cleanup, Needs::optional_history>},
    {"refresh", with_cib<resource::refresh, Needs::optional_history>},
    {"delete", with_cib<resource::remove, Needs::resource>},
    {"restart", with_cib<resource::restart, Needs::resource>},
    {"wait", with_cib<resource::wait>},
    {"force-start", run_agent},
    {"force-stop", run_agent},
    {"force-promote", run_agent},
    {"force-demote", run_agent},
    {"force-check", run_agent},
    {"validate", run_agent}};

/// Unsupported options, each with an error message that suggests an alternative.
constexpr std::pair<const char*, MessageCode<0>> unsupported_options[] = {
    {"fail", msg::pacemaker_tool::fail_unsupported}, {"digests", msg::pacemaker_tool::digests_unsupported}};

}  // namespace

int crm_resource(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crm_resource", resource_usage, resource_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (arguments.has("help-all")) return line.show_usage();
  if (arguments.has("set-parameter") && !arguments.has("parameter-value")) {
    fmt::print(stderr, "crm_resource: You need to supply a value with the -v option\n");
    return exit_usage;
  }
  for (const auto& [option, message] : unsupported_options)
    if (arguments.has(option)) return report("crm_resource", {message(), ErrorKind::unsupported});
  for (const auto& command : resource_commands)
    if (arguments.has(command.option)) return command.run(arguments);
  return resource_admin::list_resources(arguments.value("root"));
}

}  // namespace relevo::cli::pacemaker
