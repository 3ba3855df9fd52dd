// The multi-call binary: which program it is called as, and which verb. It does nothing itself.
#include <unistd.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <string>
#include <vector>

#include "cli/commands/cluster/cluster.hpp"
#include "cli/commands/explain/explain.hpp"
#include "cli/commands/history/history.hpp"
#include "cli/commands/hosts/hosts.hpp"
#include "cli/commands/membership/membership.hpp"
#include "cli/commands/mon/console.hpp"
#include "cli/commands/quorum/quorum.hpp"
#include "cli/commands/vip/vip.hpp"
#include "cli/compat/corosync/programs.hpp"
#include "cli/compat/corosync/quorumtool.hpp"
#include "cli/compat/crmsh/crm.hpp"
#include "cli/compat/pacemaker/crm_mon/mon.hpp"
#include "cli/compat/pacemaker/crm_simulate/simulate.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pcs/cluster_cib.hpp"
#include "cli/compat/pcs/completion.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/pcs.hpp"
#include "cli/import/keepalived/import.hpp"
#include "cli/import/pacemaker/migrate.hpp"
#include "cli/lab/lab.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/cli.hpp"

namespace relevo::cli {
namespace {

using Args = std::vector<std::string>;

int not_available(const std::string& name) {
  return print_error({msg::cli::program_not_available(name), ErrorKind::unsupported});
}

/// The programs of the field that this binary stands in for: those that the build makes links for.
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

/// The daemons of this node, and the configuration as XML.
int run_cluster(Args args) {
  // Of pcs: hosts that do not answer are noticed without it.
  std::erase_if(args, [](const auto& word) { return word.starts_with("--request-timeout="); });
  if (hosts::targets_other_hosts(args)) return hosts::cluster_main(args);
  const bool is_pcs = !args.empty() && (pcs::is_cib_subcommand(args[0]) || pcs::is_unimplemented("cluster " + args[0]));
  return is_pcs ? pcs::run(with_word("cluster", args)) : cluster::run(args, hosts::cluster_commands());
}

int run_pcs(const Args& args) {
  // The hosts are asked themselves. Without relevo-hostd the ring says who is there.
  const bool asks_hosts = args.size() > 1 && args[0] == "status" && args[1] == "pcsd" &&
                          io::file_exists(io::find_root("").hostd_socket()) &&
                          std::find(args.begin(), args.end(), "--root") == args.end();
  return asks_hosts ? hosts::pcsd_main(with_word("status", {args.begin() + 2, args.end()})) : pcs::run(args);
}

/// `pcs cluster stop` succeeds on a node that has stopped already, as scripts written for pcs expect.
int run_pcs_cluster(Args args) {
  if (!args.empty() && args[0] == "stop" && !hosts::targets_other_hosts(args)) args.emplace_back("--if-running");
  return run_cluster(std::move(args));
}

/// `quorum status` is an alias of corosync-quorumtool, and accepts all of its options.
int run_quorum(const Args& args) {
  auto table = quorum::commands();
  table.insert(table.begin(),
               Command{"status", "votes and members, as corosync-quorumtool shows them", corosync::quorumtool});
  return run_command("relevo quorum", table, args);
}

int run_as(const std::string& name, const Args& args) {
  if (name == "pcs" && !args.empty() && args[0] == "cluster") return run_pcs_cluster({args.begin() + 1, args.end()});
  if (name == "pcs" && args == Args{"quorum"}) return run_quorum({"config"});
  if (name == "pcs" && !args.empty() && args[0] == "quorum") return run_quorum({args.begin() + 1, args.end()});
  if (name == "pcs" && !args.empty() && args[0] == "host") return hosts::host_main({args.begin() + 1, args.end()});
  if (name == "pcs" && !args.empty() && args[0] == "pcsd") return hosts::pcsd_main({args.begin() + 1, args.end()});
  if (name == "pcs") return run_pcs(args);
  if (name == "crm") return crmsh::run(args);
  if (name == "crm_mon") return crm_mon::run(args);
  if (name == "crm_simulate") return crm_simulate::crm_simulate(args);
  if (name == "corosync-keygen") return cluster::corosync_keygen(args);
  if (const auto program = pacemaker::find(name)) return program(args);
  if (const auto program = corosync::find(name)) return program(args);
  return not_available(name);
}

/// pcs-like verbs go where pcs goes; they are listed here so that a mistyped one is suggested.
void add_pcs_verbs(CommandTable& table) {
  const std::pair<const char*, const char*> there[] = {{"property", "cluster properties"},
                                                       {"resource", "create, move, clean up, delete resources"},
                                                       {"constraint", "where resources may run"},
                                                       {"node", "standby and maintenance of nodes"},
                                                       {"status", "the cluster, its nodes and resources"},
                                                       {"stonith", "devices that switch nodes off"},
                                                       {"tag", "one name for several resources"},
                                                       {"alert", "programs that are told what happens"},
                                                       {"acl", "who may see and change what"},
                                                       {"config", "everything that is configured, as text"}};
  for (const auto& [verb, summary] : there)
    table.push_back(
        {verb, summary, [name = std::string(verb)](const Args& args) { return run_pcs(with_word(name, args)); }});
  // What pcs has besides says itself what does the same here.
  table.push_back({"host", "make hosts trust each other: auth, deauth", hosts::host_main});
  table.push_back({"pcsd", "", hosts::pcsd_main});
  for (const auto* verb : {"client", "booth", "dr", "qdevice"})
    table.push_back(
        {verb, "", [name = std::string(verb)](const Args& args) { return pcs::run(with_word(name, args)); }});
}

/// Without words the view to work in; with crm_mon's options, and into a file, crm_mon.
int live_view(const Args& args) {
  return args.empty() && ::isatty(STDOUT_FILENO) == 1 && ::isatty(STDIN_FILENO) == 1 ? mon::run("")
                                                                                     : crm_mon::run(args);
}

int run_vip(const Args& args) {
  const bool brings_files = !args.empty() && args[0] == "apply";
  return brings_files ? keepalived::import_main(with_word("keepalived", {args.begin() + 1, args.end()}))
                      : vip::run(args);
}

CommandTable verbs();

/// For shells, see `relevo completion`.
int complete(const Args& args) {
  Args names;
  for (const auto& command : verbs())
    if (!command.summary.empty()) names.push_back(command.name);
  return pcs::complete(args, std::find(args.begin(), args.end(), "pcs") != args.end() ? Args{} : names);
}

CommandTable verbs() {
  CommandTable table = {
      {"keygen", "make the cluster's key", cluster::keygen},
      {"cluster", "start, stop and look at this node's daemons; the configuration as XML", run_cluster},
  };
  table.push_back({"membership", "ring, quorum and links: status, a table, a live view", membership_view::run});
  table.push_back({"quorum", "votes, expected votes, the end of a wait; the arbiter", run_quorum});
  add_pcs_verbs(table);
  table.push_back({"explain", "why a resource is where it is, why an action is planned", explain::explain});
  table.push_back({"simulate", "what if: a node fails, a constraint goes ...", explain::simulate});
  table.push_back({"history", "who changed what, and what came of it", history::show});
  table.push_back({"undo", "take back the last change", history::undo});
  table.push_back({"vip", "an address that servers share, without a word about clusters", run_vip});
  table.push_back({"import", "bring the files of keepalived: who would hold which address", keepalived::import_main});
  table.push_back({"migrate", "a Pacemaker cluster becomes one of Relevo, and back; services run on", migrate::run});
  table.push_back({"mon", "the live view, to look at and to work in (with options: crm_mon)", live_view});
  table.push_back({"lab", "clusters on this machine, with faults on demand", lab::run});
  table.push_back({"demo", "see a cluster survive a power failure, in a minute", lab::run_demo});
  table.push_back({"completion", "TAB completion for bash, zsh or fish", pcs::print_completion});
  table.push_back({"complete", "", complete});
  for (const auto& name : field_names())
    table.push_back({name, "", [name](const Args& args) { return run_as(name, args); }});
  return table;
}

int dispatch(const std::string& called_as, const Args& args) {
  session::select_shadow_file();
  if (is_field_name(called_as)) return run_as(called_as, args);
  if (args.size() == 1 && (args[0] == "--version" || args[0] == "version")) {
    say("relevo {}", RELEVO_VERSION);
    return exit_ok;
  }
  return run_command("relevo", verbs(), args);
}

}  // namespace
}  // namespace relevo::cli

int main(int argc, char** argv) {
  const std::string name = argc > 0 ? std::filesystem::path(argv[0]).filename().string() : "relevo";
  try {
    return relevo::cli::dispatch(name, {argv + (argc > 0 ? 1 : 0), argv + argc});
  } catch (const std::exception& failure) {
    // Only libraries throw; what they throw ends the command with their words.
    return relevo::cli::print_error(
        {relevo::msg::cli::unexpected_exception(failure.what()), relevo::ErrorKind::failed});
  }
}
