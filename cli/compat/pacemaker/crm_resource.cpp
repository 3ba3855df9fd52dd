// crm_resource: parses the command line and calls one of the commands that crm_resource.hpp declares.
#include "cli/compat/pacemaker/crm_resource.hpp"

#include "cli/compat/pacemaker/exit.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "resmgr/edit/lookup.hpp"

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

/// A command that only inspects the installed agents and needs no CIB.
struct AgentTask {
  const char* option;
  int (*run)(const tool::Arguments&);
};
constexpr AgentTask agent_tasks[] = {{"list-standards", resource::list_standards},
                                     {"list-ocf-providers", resource::list_providers},
                                     {"list-ocf-alternatives", resource::list_providers},
                                     {"list-agents", resource::list_agents},
                                     {"show-metadata", resource::show_metadata}};

/// What a command requires of --resource.
enum class Needs : std::uint8_t {
  nothing,
  resource,  ///< a configured resource
  instance,  ///< a configured resource or an instance of it; agents of unique clones pass `NAME:0`
  name,      ///< optional; a configured resource, or an orphan that is still in the status section
};
/// A command that reads or changes the CIB.
struct CibTask {
  const char* option;
  int (*run)(resource::Call&);
  Needs needs = Needs::nothing;
};
constexpr CibTask cib_tasks[] = {{"list-raw", resource::list_raw},
                                 {"list-operations", resource::list_operations},
                                 {"list-all-operations", resource::list_operations},
                                 {"query-xml", resource::show_xml, Needs::resource},
                                 {"query-xml-raw", resource::show_xml, Needs::resource},
                                 {"get-parameter", resource::get_parameter, Needs::instance},
                                 {"set-parameter", resource::set_parameter, Needs::instance},
                                 {"delete-parameter", resource::delete_parameter, Needs::instance},
                                 {"locate", resource::locate, Needs::resource},
                                 {"constraints", resource::show_constraints, Needs::resource},
                                 {"stack", resource::show_constraints, Needs::resource},
                                 {"why", resource::why},
                                 {"move", resource::move, Needs::resource},
                                 {"ban", resource::ban, Needs::resource},
                                 {"clear", resource::clear, Needs::resource},
                                 {"cleanup", resource::cleanup, Needs::name},
                                 {"refresh", resource::refresh, Needs::name},
                                 {"delete", resource::remove, Needs::resource},
                                 {"restart", resource::restart, Needs::resource},
                                 {"wait", resource::wait},
                                 {"force-start", resource::run_agent, Needs::resource},
                                 {"force-stop", resource::run_agent, Needs::resource},
                                 {"force-promote", resource::run_agent, Needs::resource},
                                 {"force-demote", resource::run_agent, Needs::resource},
                                 {"force-check", resource::run_agent, Needs::resource},
                                 {"validate", resource::run_agent, Needs::resource}};

/// Unsupported options, each with an error message that suggests an alternative.
constexpr std::pair<const char*, MessageCode<0>> unsupported_options[] = {
    {"fail", msg::pacemaker_tool::fail_unsupported}, {"digests", msg::pacemaker_tool::digests_unsupported}};

/// Opens the CIB, validates --resource and runs the command. Returns the exit code.
int run_with_cib(const CibTask& task, const tool::Arguments& arguments) {
  auto id = arguments.value("resource");
  if (task.needs == Needs::instance) id = id.substr(0, id.find(':'));
  const bool clears_expired = task.run == resource::clear && arguments.has("expired");
  if ((task.needs == Needs::resource || task.needs == Needs::instance) && id.empty() && !clears_expired) {
    fmt::print(stderr, "crm_resource: Must supply a resource id with -r\n");
    return exit_usage;
  }
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_resource", session.error());
  const auto& document = session->document();
  const bool known =
      id.empty() || edit::find_resource(document, id) || (task.needs == Needs::name && edit::has_history(document, id));
  if (task.needs != Needs::nothing && !known) return resource::report_not_found("Resource", id);
  resource::Call call{*session, arguments, id};
  return task.run(call);
}

}  // namespace

namespace resource {

int report_not_found(const char* what, const std::string& name) {
  fmt::print(stderr, "crm_resource: {} '{}' not found\nError performing operation: No such object\n", what, name);
  return exit_no_such_object;
}

int update_configuration(Call& call, const std::function<std::vector<cib::Operation>()>& build) {
  bool exists = true;
  const auto done = call.session.update("crm_resource", [&] {
    exists = call.id.empty() || edit::find_resource(call.session.document(), call.id).has_value();
    return exists ? cib::Edit{build()} : cib::Edit{};
  });
  if (!exists) return report_not_found("Resource", call.id);
  return done ? exit_ok : report("crm_resource", done.error());
}

}  // namespace resource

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
  for (const auto& task : agent_tasks)
    if (arguments.has(task.option)) return task.run(arguments);
  for (const auto& task : cib_tasks)
    if (arguments.has(task.option)) return run_with_cib(task, arguments);
  return run_with_cib({"list", resource::list}, arguments);
}

}  // namespace relevo::cli::pacemaker
