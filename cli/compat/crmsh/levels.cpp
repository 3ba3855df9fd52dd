// Parses the commands of the resource, node, ra, cluster and corosync levels, and calls the shared modules.
#include "cli/compat/crmsh/levels.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <optional>

#include "cli/cib_admin/attributes.hpp"
#include "cli/cluster_admin/corosync_commands.hpp"
#include "cli/cluster_admin/local_start.hpp"
#include "cli/cluster_admin/local_status.hpp"
#include "cli/cluster_admin/membership_config.hpp"
#include "cli/compat/crmsh/command_arguments.hpp"
#include "cli/compat/crmsh/configure.hpp"
#include "cli/compat/crmsh/sbd.hpp"
#include "cli/compat/crmsh/shadow.hpp"
#include "cli/node_admin/fence.hpp"
#include "cli/node_admin/mode.hpp"
#include "cli/node_admin/node_list.hpp"
#include "cli/node_admin/node_status.hpp"
#include "cli/reports/cluster_status.hpp"
#include "cli/resource_admin/describe_agent.hpp"
#include "cli/resource_admin/enable_manage.hpp"
#include "cli/resource_admin/fail_count.hpp"
#include "cli/resource_admin/lists.hpp"
#include "cli/resource_admin/location.hpp"
#include "cli/resource_admin/parameters.hpp"
#include "cli/resource_admin/recovery.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/simulation/simulation.hpp"
#include "cli/supervisor/stop.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/status/text.hpp"

namespace relevo::cli::crmsh {
namespace {

using node_admin::NodeMode;
using resource_admin::ParameterKind;

/// The output of --version after a command. Earlier releases ran these commands through pcs, which printed its version.
constexpr std::string_view reported_pcs_version = "0.11.5";

/// Returns a command whose function prints its own errors and returns the exit code of a Pacemaker or Corosync tool.
Command tool_command(std::string usage, std::function<int(const Words&)> run) {
  return {std::move(usage), [run = std::move(run)](const Words& words) { return crm_exit_code(run(words)); }};
}

/// Returns a command that accepts the options of command_arguments.hpp. `name` is its level and verb.
Command option_command(const std::string& name, const std::string& usage,
                       std::function<Status(const CommandArguments&)> run) {
  const auto syntax = usage.empty() ? name : name + " " + usage;
  return {usage, [syntax, run = std::move(run)](const Words& words) {
            if (asks_for_usage(words)) {
              fmt::print("{}\n", msg::crm::usage(syntax));
              return 0;
            }
            if (asks_for_version(words)) {
              fmt::print("{}\n", reported_pcs_version);
              if (::isatty(STDOUT_FILENO) != 0) fmt::print(stderr, "{}\n", msg::pcs::version_notice());
              return 0;
            }
            const auto done = parse_command_arguments(words).and_then(run);
            if (!done) fmt::print(stderr, "Error: {}\n", done.error().message);
            return done ? 0 : 1;
          }};
}

/// Fails if --plan is given for a command that has no preview, because the command would take effect.
Status refuse_plan(const CommandArguments& arguments, const std::string& command, const UserMessage& effect,
                   const char* alternative) {
  if (!arguments.plan) return {};
  return fail(ErrorKind::invalid, msg::pcs::plan_unsupported(command, arguments.plan_option, effect,
                                                             msg::pcs::plan_advice_alternative(alternative)));
}

/// Returns a list that holds only the first argument, or an empty list.
Words first_argument(const Words& words) { return words.empty() ? Words{} : Words{words.front()}; }

UserMessage value_usage_error(const std::string& verb) {
  return verb == "set" ? msg::crm::set_arguments_missing() : msg::crm::invalid_value_subcommand(verb);
}

/// Returns the command `RESOURCE set|show|delete NAME [VALUE]` for one kind of attribute.
Command resource_value_command(ParameterKind kind) {
  return tool_command("RESOURCE set|show|delete NAME [VALUE]", [kind](const Words& words) {
    const resource_admin::ParameterRequest request{.target = {words[0]}, .kind = kind, .name = words[2]};
    if (words[1] == "set" && words.size() == 4) return resource_admin::set_parameter(request, words[3]);
    if (words[1] == "show") return resource_admin::show_parameter(request);
    if (words[1] == "delete") return resource_admin::delete_parameter(request);
    return report_error(value_usage_error(words[1]));
  });
}

/// Returns the command `NODE set|show|delete NAME [VALUE]` for the attributes in a section of the CIB.
Command node_value_command(const char* section, bool utilization) {
  return tool_command("NODE set|show|delete NAME [VALUE]", [section, utilization](const Words& words) {
    const cib_admin::AttributeRequest request{
        .section = section, .node = words[0], .utilization = utilization, .name = words[2]};
    if (words[1] == "set" && words.size() == 4) return cib_admin::set_attribute(request, words[3]);
    if (words[1] == "show") return cib_admin::show_attribute(request);
    if (words[1] == "delete") return cib_admin::delete_attribute(request);
    return report_error(value_usage_error(words[1]));
  });
}

/// Returns the move, ban or clear command.
Command move_command(int (*run)(const resource_admin::LocationRequest&)) {
  return tool_command("RESOURCE [NODE] [LIFETIME] [force]", [run](const Words& words) {
    resource_admin::LocationRequest request{.target = {words[0]}, .force = words.back() == "force"};
    if (words.size() > 1 && words[1] != "force") request.node = words[1];
    if (words.size() > 2 && words[2] != "force") request.lifetime = words[2];
    return run(request);
  });
}

/// Clears failures. The operands are a resource and the filters `node=`, `operation=` and `interval=`.
Status clear_failures(const CommandArguments& arguments, bool refresh) {
  resource_admin::CleanupRequest request{.node = arguments.node, .refresh = refresh};
  for (const auto& operand : arguments.operands) {
    if (operand.starts_with("node="))
      request.node = operand.substr(5);
    else if (operand.find('=') == std::string::npos)
      request.resource = operand;
    else if (!operand.starts_with("operation=") && !operand.starts_with("interval="))
      return fail(ErrorKind::invalid, msg::pcs::failure_filter_extra_argument(operand));
    else if (operand.starts_with("operation=") && operand != "operation=")
      return fail(ErrorKind::unsupported, msg::pcs::cleanup_by_operation_unsupported());
  }
  return resource_admin::cleanup(arguments, request);
}

/// Returns the cleanup or refresh command. It applies to all resources, to one resource, or to one on one node.
/// As in earlier releases, only the first argument can be an option, and arguments after the second are ignored.
Command cleanup_command(bool refresh) {
  const std::string name = refresh ? "resource refresh" : "resource cleanup";
  auto command = option_command(name, "[RESOURCE] [NODE]", [name, refresh](const CommandArguments& arguments) {
    const auto allowed = refuse_plan(arguments, name, msg::pcs::effect_cleanup(), "relevo simulate --cleanup RESOURCE");
    return allowed ? clear_failures(arguments, refresh) : allowed;
  });
  return {command.usage, [run = std::move(command.run)](const Words& words) {
            auto used = first_argument(words);
            if (words.size() > 1 && words[1] != "force") used.push_back("node=" + words[1]);
            return run(used);
          }};
}

Status stop_resources(const CommandArguments& arguments) {
  using resource_admin::DisableCheck;
  const auto check = arguments.no_strict ? DisableCheck::stops : DisableCheck::any_effect;
  return resource_admin::disable(arguments, arguments.operands, arguments.safe ? check : DisableCheck::none);
}

Status restart_resource(const CommandArguments& arguments) {
  if (auto allowed = refuse_plan(arguments, "resource restart", msg::pcs::effect_restart(),
                                 "pcs resource disable RESOURCE --plan");
      !allowed)
    return allowed;
  const auto& operands = arguments.operands;
  if (operands.empty() || operands.size() > 2)
    return fail(ErrorKind::invalid, msg::crm::usage("resource restart RESOURCE [NODE]"));
  return resource_admin::restart(arguments, operands[0], operands.size() > 1 ? operands[1] : "");
}

int set_meta_attribute(const std::string& resource, const char* name, const char* value) {
  return resource_admin::set_parameter({.target = {resource}, .kind = ParameterKind::meta, .name = name}, value);
}

/// Returns a command that sets target-role.
Command role_command(const char* role) {
  return tool_command("RESOURCE", [role](const Words& w) { return set_meta_attribute(w[0], "target-role", role); });
}

int set_maintenance(const Words& words) {
  return set_meta_attribute(words[0], "maintenance", words.size() < 2 || words[1] != "off" ? "true" : "false");
}

int resource_status(const Words& words) {
  return words.empty() ? resource_admin::list_resources("") : resource_admin::locate({words[0]});
}

int failcount(const Words& words) {
  const resource_admin::FailCountRequest request{.resource = words[0], .node = words[2]};
  return words[1] == "delete" ? resource_admin::clear_fail_count(request) : resource_admin::show_fail_count(request);
}

/// Returns a command that turns standby or maintenance mode on or off.
Command mode_command(const std::string& name, NodeMode mode, bool on) {
  return option_command(name, "[NODE]", [mode, on](const CommandArguments& arguments) {
    return node_admin::set_mode(arguments, {arguments.operands, arguments.all}, mode, on);
  });
}

Status node_status(const CommandArguments& arguments) {
  const auto view = node_admin::node_view_named(arguments.operands.empty() ? "" : arguments.operands[0]);
  if (!view) return fail(ErrorKind::invalid, msg::crm::usage("node status [corosync|both|config]"));
  return node_admin::print_node_status(arguments, *view);
}

Status describe_agent(const CommandArguments& arguments) {
  if (auto live = session::need_live(arguments); !live) return live;
  if (arguments.operands.size() != 1) return fail(ErrorKind::invalid, msg::crm::usage("ra info AGENT"));
  return resource_admin::describe_agent(arguments.operands[0], arguments.full);
}

Status show_membership_config(const CommandArguments& arguments) {
  const auto& operands = arguments.operands;
  return cluster_admin::print_membership_config(arguments,
                                                operands.empty() ? std::nullopt : std::optional(operands[0]));
}

int list_classes() {
  for (const auto& standard : metadata::standards()) {
    const auto providers = standard == "ocf" ? metadata::providers() : Words();
    fmt::print("{}{}\n", standard, providers.empty() ? "" : " / " + join(providers, " "));
  }
  return 0;
}

int list_agents(const Words& words) {
  for (const auto& type : metadata::types(words[0], words.size() > 1 ? words[1] : "")) fmt::print("{}\n", type);
  return 0;
}

int list_nodes() {
  Configure configure;
  const auto* const document = configure.document();
  if (document == nullptr) return report_error(msg::crm::cluster_not_running());
  fmt::print("{}\n", join(edit::node_names(*document), "\n"));
  return 0;
}

int fence(const Words& words) {
  const auto question = msg::crm::fence_prompt(words[0]);
  const bool is_forced = words.size() > 1 && words[1] == "force";
  if (!is_forced && ::isatty(STDIN_FILENO) == 0) return report_error(msg::crm::fence_needs_terminal(words[0]));
  if (!is_forced && !says_yes(question.text())) return 1;
  const auto fenced = node_admin::fence_node({.node = words[0], .action = "reboot", .client = "stonith_admin.crm"}, "");
  return fenced ? 0 : crm_exit_code(pacemaker::report("stonith_admin", fenced.error()));
}

/// Runs `cluster start`. It refuses a node name, because it can start only the local node.
/// As in earlier releases, arguments after the first are ignored.
int start_cluster(const Words& words) {
  cluster_admin::StartRequest request;
  bool wait = false;
  Options options("crm cluster start [--no-wait | --wait-limit=S | --root=DIR]", "Start the cluster on this node.");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", request.root);
  options.flag("--wait", "Wait until the node is online (default); --wait=N waits at most N seconds", wait,
               request.wait_s, 1, cluster_admin::longest_start_wait_s);
  options.flag("--no-wait", "Return without waiting for the node", request.no_wait);
  options.number("--wait-limit", "Wait at most this many seconds (default: 60)", request.wait_s, 1,
                 cluster_admin::longest_start_wait_s);
  if (const auto ended = options.words(0, 0).parse_or_end(first_argument(words))) return *ended;
  return cluster_admin::start_local_node(request);
}

/// Runs `cluster stop`. It refuses a node name, because it can stop only the local node.
/// As in earlier releases, arguments after the first are ignored.
int stop_cluster(const Words& words) {
  std::string root;
  bool if_running = false;
  Options options("crm cluster stop [--if-running | --root=DIR]", "Stop the resources and the cluster on this node.");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", root);
  options.flag("--if-running", "Do not fail if the cluster is already stopped on this node", if_running);
  if (const auto ended = options.words(0, 0).parse_or_end(first_argument(words))) return *ended;
  return supervisor::stop_local_node(io::find_root(root), if_running);
}

/// Prints the status on one line. The exit code is that of `crm_mon -s`, which monitoring systems evaluate.
int cluster_health(const Words& /*words*/) {
  const auto cluster = reports::read_status({session::selected_file(), ""});
  if (!cluster) return cluster.error();
  int code = 0;
  fmt::print("{}", status::render_one_line(*cluster, code));
  return code;
}

/// Runs `corosync get`. It accepts the help and version options of corosync-cmapctl in place of the key.
int show_cmap_key(const Words& words) {
  static const args::Table table{{.names = {"-h", "--help"}}, {.names = {"-V", "--version"}}};
  const auto parsed =
      args::parse(first_argument(words), table, {.short_options = args::ShortOptions::bundled, .abbreviations = true});
  if (parsed.error || parsed.options.empty()) return cluster_admin::show_cmap_keys({.keys = {words[0]}});
  if (parsed.options.front().option == 0)
    fmt::print("{}\n", msg::crm::usage("corosync get KEY"));
  else
    fmt::print("corosync-cmapctl (relevo {})\n", RELEVO_VERSION);
  return 0;
}

CommandTable resource_commands() {
  using Arguments = const CommandArguments&;
  return {
      {"start", option_command("resource start", "RESOURCE...",
                               [](Arguments a) { return resource_admin::enable(a, a.operands); })},
      {"stop", option_command("resource stop", "RESOURCE...", stop_resources)},
      {"restart", option_command("resource restart", "RESOURCE", restart_resource)},
      {"manage", option_command("resource manage", "RESOURCE...",
                                [](Arguments a) { return resource_admin::manage(a, a.operands, a.monitor); })},
      {"unmanage", option_command("resource unmanage", "RESOURCE...",
                                  [](Arguments a) { return resource_admin::unmanage(a, a.operands, a.monitor); })},
      {"move", move_command(resource_admin::move)},
      {"migrate", move_command(resource_admin::move)},
      {"ban", move_command(resource_admin::ban)},
      {"clear", move_command(resource_admin::clear)},
      {"unmigrate", move_command(resource_admin::clear)},
      {"unmove", move_command(resource_admin::clear)},
      {"cleanup", cleanup_command(false)},
      {"refresh", cleanup_command(true)},
      {"status", tool_command("[RESOURCE]", resource_status)},
      {"list", tool_command("", [](const Words&) { return resource_admin::list_resources(""); })},
      {"locate", tool_command("RESOURCE", [](const Words& w) { return resource_admin::locate({w[0]}); })},
      {"constraints",
       tool_command("RESOURCE", [](const Words& w) { return resource_admin::show_constraints({.target = {w[0]}}); })},
      {"operations", tool_command("", [](const Words&) { return resource_admin::list_operations({}); })},
      {"meta", resource_value_command(ParameterKind::meta)},
      {"param", resource_value_command(ParameterKind::instance)},
      {"utilization", resource_value_command(ParameterKind::utilization)},
      {"failcount", tool_command("RESOURCE show|delete NODE", failcount)},
      {"promote", role_command("Promoted")},
      {"demote", role_command("Unpromoted")},
      {"scores", {"", [](const Words&) { return simulation::simulate({.live = true, .run = true, .scores = true}); }}},
      {"maintenance", tool_command("RESOURCE [on|off]", set_maintenance)}};
}

CommandTable node_commands() {
  const auto list = tool_command("", [](const Words&) { return node_admin::list_nodes(""); });
  return {{"standby", mode_command("node standby", NodeMode::standby, true)},
          {"online", mode_command("node online", NodeMode::standby, false)},
          {"maintenance", mode_command("node maintenance", NodeMode::maintenance, true)},
          {"ready", mode_command("node ready", NodeMode::maintenance, false)},
          {"list", list},
          {"show", list},
          {"server", {"", [](const Words&) { return list_nodes(); }}},
          {"status", option_command("node status", "", node_status)},
          {"fence", {"NODE [force]", fence}},
          {"delete",
           tool_command("NODE", [](const Words& w) { return node_admin::remove_node({.name = w[0], .force = true}); })},
          {"attribute", node_value_command("nodes", false)},
          {"status-attr", node_value_command("status", false)},
          {"utilization", node_value_command("nodes", true)}};
}

CommandTable agent_commands() {
  return {{"classes", {"", [](const Words&) { return list_classes(); }}},
          {"list", {"CLASS [PROVIDER]", list_agents}},
          {"providers",
           {"TYPE", [](const Words& w) { return fmt::print("{}\n", join(metadata::providers(w[0]), " ")), 0; }}},
          {"info", option_command("ra info", "AGENT", describe_agent)},
          {"meta", option_command("ra meta", "AGENT", describe_agent)}};
}

CommandTable cluster_commands() {
  return {{"status", {"", [](const Words&) { return cluster_admin::print_local_status(io::find_root(""), false); }}},
          {"start", {"[NODE]", start_cluster}},
          {"stop", {"[NODE]", stop_cluster}},
          {"health", {"", cluster_health}}};
}

CommandTable corosync_commands() {
  return {{"show", option_command("corosync show", "", show_membership_config)},
          {"status", tool_command("", [](const Words&) { return cluster_admin::show_links({}); })},
          {"reload", tool_command("", [](const Words&) { return cluster_admin::reload_corosync_conf(""); })},
          {"get", tool_command("KEY", show_cmap_key)}};
}

}  // namespace

const std::map<std::string, CommandTable>& levels() {
  static const std::map<std::string, CommandTable> table{{"resource", resource_commands()},
                                                         {"node", node_commands()},
                                                         {"ra", agent_commands()},
                                                         {"cluster", cluster_commands()},
                                                         {"cib", cib_commands()},
                                                         {"corosync", corosync_commands()},
                                                         {"sbd", sbd_commands()}};
  return table;
}

int run_command(const std::string& level, const std::string& verb, const Words& words) {
  const auto& [usage, run] = levels().at(level).at(verb);
  const auto wanted = relevo::words(usage);
  const auto needed = std::count_if(wanted.begin(), wanted.end(), [](const auto& word) { return word[0] != '['; });
  if (std::ssize(words) < needed) return report_error(msg::crm::usage(fmt::format("{} {} {}", level, verb, usage)));
  return run(words);
}

}  // namespace relevo::cli::crmsh
