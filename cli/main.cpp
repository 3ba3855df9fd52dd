// The multi-call binary. It selects a command from the program name and the first argument.
#include <unistd.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <string>
#include <vector>

#include "cli/admin/alerts/notifier_run.hpp"
#include "cli/admin/cluster/dlm_stop.hpp"
#include "cli/commands/service/mirror.hpp"
#include "cli/diagnosis/report/report.hpp"
#include "cli/commands/api/api.hpp"
#include "cli/commands/apply/apply.hpp"
#include "cli/commands/cluster/cluster.hpp"
#include "cli/commands/doctor/doctor.hpp"
#include "cli/commands/drill/drill.hpp"
#include "cli/commands/explain/explain.hpp"
#include "cli/commands/fencing/fencing.hpp"
#include "cli/commands/fencing/setup_requests.hpp"
#include "cli/commands/history/history.hpp"
#include "cli/commands/hosts/hosts.hpp"
#include "cli/commands/membership/membership.hpp"
#include "cli/commands/metrics/metrics.hpp"
#include "cli/commands/mon/console.hpp"
#include "cli/commands/quorum/quorum.hpp"
#include "cli/commands/report/report.hpp"
#include "cli/commands/run/run.hpp"
#include "cli/commands/secret/secret.hpp"
#include "cli/commands/service/lifecycle.hpp"
#include "cli/commands/service/logs.hpp"
#include "cli/commands/service/override.hpp"
#include "cli/commands/service/service.hpp"
#include "cli/commands/service/sync.hpp"
#include "cli/commands/update/update.hpp"
#include "cli/commands/vip/first_node.hpp"
#include "cli/commands/vip/vip.hpp"
#include "cli/compat/corosync/programs.hpp"
#include "cli/compat/corosync/quorumtool.hpp"
#include "cli/compat/crmsh/crm.hpp"
#include "cli/compat/pacemaker/crm_mon/mon.hpp"
#include "cli/compat/pacemaker/crm_simulate/simulate.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pcs/completion.hpp"
#include "cli/compat/pcs/pcs.hpp"
#include "cli/compat/pcs/similar_commands.hpp"
#include "cli/compat/sbd/sbd.hpp"
#include "cli/hostd/client/child_process.hpp"
#include "cli/import/keepalived/import.hpp"
#include "cli/import/pacemaker/migrate.hpp"
#include "cli/lab/lab.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/selected_options.hpp"
#include "cli/support/typed_name.hpp"
#include "cli/admin/witness/requests.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/cli.hpp"
#include "common/version/version.hpp"

namespace relevo::cli {
namespace {

using Args = std::vector<std::string>;

int not_available(const std::string& name) {
  return print_error({msg::cli::program_not_available(name), ErrorKind::unsupported});
}

/// Returns the names of the compatible tools, such as pcs. The build creates a link to this binary for each one.
const std::vector<std::string>& field_names() {
  static const std::vector<std::string> names = split(RELEVO_FIELD_NAMES, ' ');
  return names;
}

bool is_field_name(const std::string& name) {
  const auto& names = field_names();
  return std::find(names.begin(), names.end(), name) != names.end();
}

Args with_word(const std::string& word, const Args& args) {
  Args out = {word};
  out.insert(out.end(), args.begin(), args.end());
  return out;
}

/// Runs `relevo cluster` or `pcs cluster`, whose subcommands are in three tables.
int run_cluster(const Args& all_args, bool is_pcs) {
  const auto args = without_ignored_options(all_args);
  if (pcs::implements(with_word("cluster", args))) return pcs::run(with_word("cluster", args), is_pcs);
  auto table = cluster::commands(is_pcs);
  for (auto& command : hosts::cluster_commands()) table.push_back(std::move(command));
  table.push_back(vip::create_command());
  table.push_back(update::command());
  if (const auto ended = pcs::report_guessed_command("cluster", table, args)) return *ended;
  return run_command("relevo cluster", table, args);
}

int run_pcs(const Args& args, bool is_pcs = false) {
  // `status pcsd` queries each host. Without relevo-hostd, it reports the membership instead.
  const bool asks_hosts = args.size() > 1 && args[0] == "status" && args[1] == "pcsd" &&
                          io::file_exists(io::find_root("").hostd_socket()) &&
                          !select_options(args, {}, {"--root"}).has("--root");
  return asks_hosts ? run_command("relevo pcsd", hosts::pcsd_commands(),
                                  with_word("status", without_ignored_options({args.begin() + 2, args.end()})))
                    : pcs::run(args, is_pcs);
}

/// `quorum status` is an alias of corosync-quorumtool, and accepts all of its options.
CommandTable quorum_commands() {
  auto table = quorum::commands();
  table.insert(table.begin(),
               Command{"status", "Show the votes and members in corosync-quorumtool format", corosync::quorumtool});
  return table;
}

/// Dispatches a command line of pcs. `args` starts with the command name.
int dispatch_pcs(const Args& args) {
  if (args.empty()) return run_pcs(args);
  const Args rest(args.begin() + 1, args.end());
  if (args[0] == "cluster") return run_cluster(rest, true);
  if (args[0] == "host") return run_command("relevo host", hosts::host_commands(), without_ignored_options(rest));
  if (args[0] == "pcsd") return run_command("relevo pcsd", hosts::pcsd_commands(), without_ignored_options(rest));
  if (args[0] != "quorum") return run_pcs(args, true);
  const bool has_subcommand = !rest.empty() && (!rest[0].starts_with("--") || rest[0] == "--help");
  return run_command("relevo quorum", quorum_commands(),
                     without_ignored_options(has_subcommand ? rest : with_word("config", rest)));
}

int run_as_pcs(const Args& args) {
  // A final `help` asks for help, so it must stay the last word.
  const auto ordered = !args.empty() && args.back() == "help" ? args : pcs::with_command_first(args);
  const int code = dispatch_pcs(ordered);
  if (ordered.empty() || (ordered[0] != "cluster" && ordered[0] != "quorum")) return code;
  // These are relevo commands, which have more exit codes than pcs. On a file, every failure has the code of pcs.
  const bool uses_file = !select_options(args, {}, {"-f", "--corosync_conf"}).options.empty();
  const bool has_own_codes = std::ranges::count(args, "pcsd-status") + std::ranges::count(args, "--json") != 0;
  const bool is_refusal = (code == exit_usage || code == exit_not_running) && !has_own_codes;
  return uses_file || is_refusal ? std::min(code, exit_failed) : code;
}

int run_as(const std::string& name, const Args& args) {
  if (name == "pcs") return run_as_pcs(args);
  if (name == "pcsd") return pcs::run_pcsd(args);
  if (name == "crm") return crmsh::run(args);
  if (name == "sbd") return sbd_tool::run(args);
  if (name == "cibsecret") return secret::run_cibsecret(args);
  if (name == "crm_mon") return crm_mon::run(args);
  if (name == "crm_simulate") return crm_simulate::crm_simulate(args);
  if (name == "corosync-keygen") return cluster::corosync_keygen(args);
  if (const auto program = pacemaker::find(name)) return program(args);
  if (const auto program = corosync::find(name)) return program(args);
  return not_available(name);
}

/// Returns a command that pcs implements. It needs a table entry to appear in the help and in suggestions.
Command pcs_command(const std::string& name, const std::string& summary) {
  return {name, summary, [name](const Args& args) { return run_pcs(with_word(name, args)); }};
}

/// Opens the dashboard. With options, or without a terminal, runs crm_mon instead.
int live_view(const Args& args) {
  return args.empty() && ::isatty(STDOUT_FILENO) == 1 && ::isatty(STDIN_FILENO) == 1 ? mon::run("")
                                                                                     : crm_mon::run(args);
}

CommandTable vip_commands() {
  auto table = vip::commands();
  table.emplace_back("apply", "Import keepalived files (alias of 'relevo import keepalived')",
                     [](const Args& args) { return keepalived::import_main(with_word("keepalived", args)); });
  return table;
}

CommandTable service_commands() {
  auto table = service_command::commands();
  for (const auto& more : {service_command::lifecycle_commands(), CommandTable{service_command::sync_command(), service_command::recover_command(), service_command::logs_command()}, service_command::guard_commands()})
    table.insert(table.end(), more.begin(), more.end());
  return table;
}

int run_host_operation(const Arguments& args) {
  hostd::Handlers handlers;
  for (const auto add : {cluster_admin::add_dlm_handler, doctor::add_handlers, fencing::add_handlers,
                         report_command::add_handlers, service_command::add_handlers, service_command::add_log_handler,
                         service_command::add_file_handlers,
                         service_command::add_mirror_handlers,
                         update::add_handlers, vip::add_handlers, witness_admin::add_handlers})
    add(handlers);
  return hostd::client::perform_from_input(handlers, args.words().front());
}

CommandTable verbs();

/// For shells, see `relevo completion`.
int complete(const Args& args) {
  Args names;
  for (const auto& command : verbs())
    if (!command.summary.empty()) names.push_back(command.name);
  return pcs::complete(args, std::find(args.begin(), args.end(), "pcs") != args.end() ? Args{} : names);
}

/// A titled section of `relevo --help --all`.
struct CommandGroup {
  std::string title;
  CommandTable commands;
};

/// Returns the commands in the order of the help, with the most common ones first.
std::vector<CommandGroup> command_groups() {
  return {
      {"Common tasks",
       {pcs_command("status", "Show the status of the cluster, its nodes and its resources"),
        {"vip", "Create and manage virtual IPs", vip_commands, "list"},
        {"service", "Make systemd services highly available behind virtual IPs", service_commands, "list"},
        pcs_command("resource", "Create, move, clean up and delete resources"),
        pcs_command("node", "Put nodes in standby or maintenance mode, and set node attributes"),
        {"cluster", "Create, start, stop and administer the cluster",
         [](const Args& args) { return run_cluster(args, false); }},
        run::command(),
        {"mon", "Open the terminal dashboard (acts as crm_mon if given options or piped)", live_view}}},
      {"Cluster configuration",
       {pcs_command("config", "Show, back up or restore the configuration"),
        pcs_command("constraint", "Manage resource location, colocation and ordering constraints"),
        pcs_command("stonith", "Configure fence devices, or fence a node"),
        {"fencing", "Set up and test fencing, or show how each node is fenced", fencing::commands, "status"},
        pcs_command("property", "Show or set cluster properties"),
        {"secret", "Store passwords and other secret parameters in encrypted form", secret::commands},
        pcs_command("alert", "Report incidents by mail or webhook, and manage alert agents"),
        pcs_command("tag", "Manage tags (named sets of resources)"),
        pcs_command("cib", "Set the descriptions of configuration elements"),
        pcs_command("acl", "Manage access control lists"),
        apply_commands::export_command(),
        apply_commands::apply_command(),
        history::undo_command()}},
      {"Diagnosis and planning",
       {explain::explain_command(),
        doctor::command(),
        drill::command(),
        history::history_command(),
        cluster_report::report_command(),
        explain::simulate_command(),
        metrics::health_command(),
        {"metrics", "Serve Prometheus metrics, and endpoints for load balancers", metrics::commands, "status"},
        {"membership", "Show the cluster membership and network links, or reload cluster.conf",
         membership_view::commands}}},
      {"Hosts and quorum",
       {{"host", "Authenticate hosts to each other, and manage certificates and tokens", hosts::host_commands},
        {"quorum", "Show quorum status, recover from quorum loss, or manage the quorum device", quorum_commands},
        cluster::keygen_command()}},
      {"HTTP API",
       {{"token", "Create, list and revoke API tokens", api_commands::token_commands},
        {"api", "Print the OpenAPI document of the HTTP API", api_commands::commands}}},
      {"Migration to Relevo",
       {{"import", "Import keepalived configuration files", keepalived::import_main},
        {"migrate", "Migrate from Pacemaker, or roll back, without stopping resources", migrate::commands}}},
      {"Testing and shell integration",
       {lab::demo_command(),
        {"lab", "Create and control a simulated cluster on this machine", lab::commands},
        {"completion", "Print a completion script for bash, zsh or fish", pcs::print_completion}}},
  };
}

/// Returns all commands, including the hidden ones.
CommandTable verbs() {
  CommandTable table;
  for (const auto& group : command_groups()) table.insert(table.end(), group.commands.begin(), group.commands.end());
  table.push_back({"pcsd", "", hosts::pcsd_commands});
  // The remaining pcs commands are unsupported, and print the Relevo equivalent. An earlier row takes precedence.
  for (const auto& name : pcs::verbs()) table.push_back(pcs_command(name, ""));
  table.push_back({"complete", "", complete});
  table.push_back(Command("host-operation", "", run_host_operation,
                          Usage("NAME", 1, 1, "Perform the request on standard input for relevo-hostd.")));
  for (auto& command : update::unit_commands()) table.push_back(std::move(command));
  table.push_back(drill::sandbox_command());
  table.push_back(service_command::files_command());
  table.push_back(service_command::mirror_order_command());
  table.push_back(alert_admin::notifier_command());
  for (const auto& name : field_names())
    table.push_back({name, "", [name](const Args& args) { return run_as(name, args); }});
  return table;
}

/// Returns the commands that `relevo --help` lists without --all.
CommandTable everyday_commands(const CommandTable& table) {
  CommandTable everyday;
  for (const auto& name : words("status vip service fencing node cluster resource quorum config mon explain doctor drill history demo"))
    everyday.push_back(*std::ranges::find(table, name, &Command::name));
  return everyday;
}

/// Returns the text of `relevo --help`. packaging/manual_page.py and tests/docs/generate_reference.py parse the full one.
std::string main_help(const CommandTable& table, bool lists_all) {
  std::string text =
      "Usage: relevo COMMAND ...\n\n"
      "Manage a high-availability cluster. When a node fails, Relevo moves its virtual IPs and services to another "
      "node.\n\n"
      "Commands:\n";
  if (lists_all) {
    for (const auto& group : command_groups())
      text += fmt::format("\n{}:\n{}", group.title, command_lines(group.commands));
  } else {
    text += command_lines(everyday_commands(table)) +
            "\nRun 'relevo --help --all' for the other commands, such as those for constraints, alerts and migration.\n";
  }
  return text +
         "\nExamples:\n"
         "  relevo status                                 Show the nodes and resources\n"
         "  relevo vip add 192.168.1.20                   Create a virtual IP\n"
         "  relevo fencing setup                          Set up and test fencing\n"
         "  relevo service add nginx --vip 192.168.1.20   Run nginx behind that address\n"
         "  relevo node standby node1 --plan              Preview moving all resources off node1\n"
         "  relevo explain nginx                          Show why nginx runs where it does\n\n"
         "Run 'relevo COMMAND --help' for the subcommands and options of a command.\n"
         "Run 'man relevo' for exit statuses, files and further documentation.\n";
}

/// Makes the help name each command in the way in which the user has reached it.
void select_typed_names(const std::string& called_as, const Args& args) {
  if (called_as == "pcs") {
    auto names = pcs::verbs();
    names.insert(names.end(), {"host", "pcsd", "quorum", "COMMAND"});
    for (const auto& verb : names) set_typed_name("relevo " + verb, "pcs " + verb);
    set_typed_name("corosync-quorumtool", "pcs quorum status");
  }
  if (is_field_name(called_as)) return;
  const auto command = args.size() > 1 && args[0] == "help" ? args[1] : args.empty() ? "" : args[0];
  if (command == "mon") set_typed_name("crm_mon", "relevo mon");
  if (command == "quorum") set_typed_name("corosync-quorumtool", "relevo quorum status");
  if (is_field_name(command))
    for (const auto& name : field_names()) set_typed_name(name, "relevo " + name);
}

int dispatch(const std::string& called_as, const Args& args) {
  session::select_shadow_file();
  select_typed_names(called_as, args);
  if (is_field_name(called_as)) return run_as(called_as, args);
  if (args.size() == 1 && (args[0] == "--version" || args[0] == "version")) {
    say("{}", version_line("relevo"));
    return exit_ok;
  }
  const auto table = verbs();
  if (const auto ended = pcs::report_guessed_command("", table, args)) return *ended;
  const bool asks_for_all = args.size() == 2 && is_choice(args[0], "--help|-h|help") && args[1] == "--all";
  return run_command("relevo", table, args, main_help(table, asks_for_all));
}

}  // namespace
}  // namespace relevo::cli

int main(int argc, char** argv) {
  const std::string name = argc > 0 ? std::filesystem::path(argv[0]).filename().string() : "relevo";
  try {
    return relevo::cli::dispatch(name, {argv + (argc > 0 ? 1 : 0), argv + argc});
  } catch (const std::exception& failure) {
    // Only libraries throw exceptions. Report the message and exit.
    return relevo::cli::print_error(
        {relevo::msg::cli::unexpected_exception(failure.what()), relevo::ErrorKind::failed});
  }
}
