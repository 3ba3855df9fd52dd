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
    "What there is:\n"
    "  -L, --list                    all resources and their state (also without a command)\n"
    "  -l, --list-raw                the names of all primitives and copies\n"
    "  -O, --list-operations         what was done with them; -o: also what does not count any more\n"
    "  -q, --query-xml               the configuration of -r; -w: without its template\n"
    "  -W, --locate                  where -r runs\n"
    "  -a, --constraints             where -r may run and what it depends on; -A: with what those depend on\n"
    "  -Y, --why                     whether resources run\n"
    "      --list-standards, --list-ocf-providers, --list-agents STANDARD[:PROVIDER],\n"
    "      --list-ocf-alternatives TYPE, --show-metadata AGENT    the agents on this machine\n"
    "Changes:\n"
    "  -g, --get-parameter NAME; -p, --set-parameter NAME -v VALUE; -d, --delete-parameter NAME\n"
    "                                a parameter of -r; with -m a meta attribute, with -z what it needs of a node\n"
    "  -M, --move                    send -r to the node -N, or away from where it is\n"
    "  -B, --ban                     keep -r off the node -N, or off where it is\n"
    "  -U, --clear                   take away what -M and -B made; -e: only what has ended\n"
    "  -u, --lifetime TIME           -M and -B end by themselves: PT10M\n"
    "      --promoted                -M, -B and -U concern the promoted role only\n"
    "  -C, --cleanup                 forget the failures of -r (or of all) on -N (or everywhere)\n"
    "  -R, --refresh                 forget all that is known of it, and ask again\n"
    "  -D, --delete -t ELEMENT       take -r out of the configuration\n"
    "      --restart                 stop and start -r; with -N, only the clone instance on that node\n"
    "      --wait                    until the cluster has nothing to do\n"
    "      --force-start, --force-stop, --force-promote, --force-demote, --force-check, --validate\n"
    "                                run the agent of -r on this node without the cluster\n"
    "Options:\n"
    "  -N, --node NODE; -T, --timeout SECONDS; -s, --set-name ID; -Q, --quiet; -f, --force\n"
    "      --root DIR                the cluster whose files are below DIR\n"
    "  -h, --help\n";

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
