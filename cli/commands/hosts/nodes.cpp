// Adds and removes nodes. A new node receives its files before the cluster reloads the configuration. A removed node
// is stopped and destroyed before the reload.
#include "cli/commands/hosts/nodes.hpp"

#include <algorithm>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/cluster/host_names.hpp"
#include "cli/admin/cluster/membership_check.hpp"
#include "cli/admin/cluster/stop_check.hpp"
#include "cli/admin/node/node_list.hpp"
#include "cli/admin/sbd/new_nodes.hpp"
#include "cli/admin/witness/files.hpp"
#include "cli/admin/witness/state.hpp"
#include "cli/commands/hosts/default_address.hpp"
#include "cli/commands/hosts/quorum_loss.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/plans/fencing/edits.hpp"
#include "cli/plans/fencing/existing.hpp"
#include "cli/session/config_change.hpp"
#include "cli/session/fencing_layout.hpp"
#include "cli/session/node_removal.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/edit/node_list.hpp"
#include "common/config/link_numbers.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/fencing_change.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/message/codes/witness_command.hpp"
#include "resmgr/doctor/fence_race.hpp"
#include "resmgr/forecast/mirror_check.hpp"

namespace relevo::cli::hosts {
namespace {

using Args = std::vector<std::string>;
using cluster_admin::configured_nodes;
using cluster_admin::full_name;
using hostd::names_in;
using hostd::ops;

/// Fails if the membership daemon does not answer. The other nodes receive a new configuration only through that
/// daemon, so this is checked before any host is changed.
Status check_membership_running(const io::Root& root) {
  const auto ring = supervisor::ask_ring(root, 5s);
  if (ring) return {};
  return fail(ring.error().kind, msg::hosts::local_cluster_required(ring.error().reason));
}

/// Removes this node. It cannot reload the configuration after it has stopped, so a remaining node performs the whole
/// removal. Errors: the cluster is not running on any other node.
Status remove_local_node(const io::Root& root, const std::string& own, Args others) {
  std::erase(others, own);
  const auto states = hostd::client::request(root, ops.node_states, {others});
  if (!states) return pass(states.error());
  for (const auto& [name, state] : *states) {
    if (!state.answer.running) continue;
    const auto done = hostd::client::request_on(root, name, ops.remove_sender);
    return done ? Status{} : pass(done.error());
  }
  return fail(ErrorKind::not_connected, msg::hosts::other_node_required());
}

/// Fails if the host answers, and cannot release its DLM lockspaces. --skip-offline would ignore a later refusal.
Status check_dlm_can_stop(const io::Root& root, const std::string& name) {
  auto states = hostd::client::request(root, ops.node_states, {.hosts = {name}, .dlm = true});
  if (!states) return pass(states.error());
  const auto& error = (*states)[name].answer.dlm_error;
  return error.empty() ? Status{} : fail(msg::general::context(name, error));
}

/// Fails if the node may be running resources that the cluster would start a second time after the removal.
Status check_nothing_is_forgotten(const std::string& prefix, const std::string& name) {
  if (const auto left = cluster_admin::resources_left_on(prefix, name); !left.empty())
    return fail(msg::hosts::removal_leaves_resources(name, join(left, ", ")));
  // A cluster can consist of the membership daemons alone.
  const auto session = session::Session::open_for_tool(prefix, "");
  if (!session) return {};
  return forecast::check_mirrors_without(session->document(), io::local_now(), {name}).and_then([&] {
    return session::check_node_can_be_removed(*session, name);
  });
}

/// Fails if a mirror allows no further node.
Status check_room_for_node(const io::Root& root) {
  const auto session = session::Session::open_for_tool(root.prefix, "");
  if (!session) return {};
  return forecast::check_room_for_node(session->document(), io::local_now(),
                                       configured_nodes(root).value_or(Args()).size() + 1);
}

/// Lets the busier of two remaining nodes win a fence race, as `relevo fencing setup` does. Warns if that fails.
void set_fence_delay_if_needed(const std::string& prefix) {
  auto session = session::Session::open_for_tool(prefix, "");
  if (!session || !session::has_undecided_fence_race(*session)) return;
  const auto now = io::local_now().at;
  const fencing_plan::DeviceChange change{.preferred_node = relevo::doctor::busiest_node(session->document(), now)};
  cib_admin::EditOptions target;
  target.client = "relevo";
  target.json = true;  // The summary of a change would offer an undo.
  const auto delayed = cib_admin::run_edit(
      *session, target, [&](const auto& context) { return fencing_plan::add_devices(context, change, now); });
  if (delayed && session->refresh() && !session::has_undecided_fence_race(*session))
    say("A fence delay was set. If the two remaining nodes lose contact, {} continues.", change.preferred_node);
  else
    session::warn_about_fencing(prefix);
}

/// Prints the warning if `relevo fencing setup` has created a device for the node.
void warn_about_device_of(const std::string& prefix, const std::string& node, const MessageCode<2>& warning) {
  if (const auto session = session::Session::open_for_tool(prefix, "", 5s))
    for (const auto& device : fencing_plan::existing_devices(session->document()))
      if (device.node == node) print_warning(warning(device.id, node));
}

/// Returns whether the host replaces a configured node that is offline and has the same name and addresses, as after a
/// reinstallation. The configuration then stays unchanged.
bool replaces_offline_node(const io::Root& root, const std::string& name, const Args& addresses) {
  const auto config = supervisor::check_config(root);
  const auto ring = supervisor::ask_ring_summary(root, 5s);
  if (!config || !ring) return false;
  const auto& missing = ring->missing;
  return std::find(missing.begin(), missing.end(), name) != missing.end() &&
         std::any_of(config->nodes.begin(), config->nodes.end(),
                     [&](const auto& node) { return node.name == name && config::link_addresses(node) == addresses; });
}

/// Completes a change of the node list that has also removed the witness.
void finish_witness_removal(const io::Root& root, const witness_admin::State& witness, const Args& nodes) {
  say("The witness was removed, because it applies only to a cluster of two nodes.");
  witness_admin::warn_if_log_stays_open(witness);
  witness_admin::delete_files(root, nodes);
}

/// Sends the credentials of the witness to a node that was reinstalled.
void copy_witness_files(const io::Root& root, const std::string& node) {
  if (const auto copied = witness_admin::install_files(root, {node}, witness_admin::read_local_files(root)); !copied)
    print_warning(msg::witness_command::files_not_copied(copied.error().reason));
}

/// Installs the configuration `text` on a host, and then applies it to the cluster unless it is unchanged.
Status join_cluster(const io::Root& root, const std::string& name, const session::ConfigFile& file,
                    const std::string& text, bool force) {
  const auto joined =
      hostd::client::request(root, ops.set_up, {.hosts = {name}, .config = text, .force = force, .join = true});
  if (!joined) return pass(joined.error());
  if (text == file.text) return {};
  const auto done = session::change_everywhere(root.prefix, file, text);
  if (done) return {};
  print_warning(msg::hosts::node_add_rolled_back(name));
  (void)hostd::client::run_on_hosts(root, ops.destroy_hosts, {.hosts = {name}});
  return pass(done.error());
}

int add(const Arguments& args) {
  Args addresses, sbd_words;
  const bool start = args.has("start");
  const auto& words = args.words();
  if (args.has("wait") && !start) warn_no_effect("--wait");
  auto name = words[0];
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i].starts_with("addr="))
      addresses.push_back(words[i].substr(5));
    else if (words[i].starts_with("watchdog=") || words[i].starts_with("device="))
      sbd_words.push_back(words[i]);
    else
      return print_usage_error(msg::sbd_command::node_option_invalid(words[i]));
  }
  const auto root = io::find_root(args.value("root"));
  if (const auto configured = configured_nodes(root); !configured)
    return hostd::client::print_errors(configured.error());
  if (const auto runs = check_membership_running(root); !runs) return hostd::client::print_errors(runs.error());
  const auto known = hostd::client::request(root, ops.known_hosts);
  if (!known) return hostd::client::print_errors(known.error());
  name = full_name(name, names_in(*known));
  if (addresses.empty()) {
    const auto address = known->contains(name) ? known->at(name).address : "";
    addresses.push_back(address.empty() ? name : default_node_address(root, name, address, names_in(*known)));
    say("No addresses specified for host '{}', using '{}'", name, addresses.back());
  }
  const auto file = session::read_config_file(root);
  if (!file) return hostd::client::print_errors(file.error());
  const bool is_replacement = replaces_offline_node(root, name, addresses);
  const auto text = is_replacement ? Result<std::string>(file->text) : config::add_node(file->text, name, addresses);
  if (!text && text.error().kind == ErrorKind::exists)
    return hostd::client::print_errors({msg::hosts::node_exists_remove_first(name), ErrorKind::exists});
  if (!text) return hostd::client::print_errors(text.error());
  if (const auto room = is_replacement ? Status() : check_room_for_node(root); !room) return print_error(room.error());
  auto witness = witness_admin::read_state(root);
  if (witness && !is_replacement) {
    // Without the witness, a lone node would have one vote of three.
    const auto checked = witness_admin::check_may_retire(root, [](const std::string& peer) {
      return Error(msg::witness_command::growth_needs_peer(peer), ErrorKind::no_quorum);
    });
    if (!checked) return print_error(checked.error());
    witness = *checked;
  }
  const auto joined =
      sbd_admin::add_with_fencing(root, {name, *text, sbd_words, !args.has("no-watchdog-validation")},
                                  [&] { return join_cluster(root, name, *file, *text, args.has("force")); });
  if (!joined) return hostd::client::print_errors(joined.error());
  say("{}: added to the cluster", name);
  if (witness)
    is_replacement ? copy_witness_files(root, name)
                   : finish_witness_removal(root, *witness, {witness->node, witness->peer});
  session::warn_about_fencing(root.prefix);
  warn_about_device_of(root.prefix, name, msg::fencing_change::replaced_node);
  int code = args.has("enable") ? hostd::client::run_on_hosts(root, ops.enable_hosts, {.hosts = {name}}) : exit_ok;
  if (start) code = std::max(code, cluster_admin::start_and_verify(root, {name}, args.number("wait")));
  if (start && code == exit_ok)
    if (const auto armed = sbd_admin::verify_started(root); !armed) return hostd::client::print_errors(armed.error());
  return code;
}

/// Destroys the cluster on a node. A failure is printed as an error and has no message, unless the node does not answer
/// and `may_be_offline` is set.
Status destroy_on(const io::Root& root, const std::string& name, bool force, bool may_be_offline) {
  if (may_be_offline)
    if (const auto answer = hostd::client::request_on(root, name, ops.doctor_clock);
        !answer && !answer.error().reason.find(msg::hostd::connect_failed).empty())
      return pass(answer.error());
  return hostd::client::request(root, ops.destroy_hosts, {.hosts = {name}, .force = force}).map([](const auto&) {});
}

int remove(const Arguments& args) {
  const bool force = args.has("force");
  const auto prefix = args.value("root");
  auto names = args.words();
  const auto root = io::find_root(prefix);
  const auto configured = configured_nodes(root);
  const auto known = configured ? hostd::client::request(root, ops.known_hosts) : pass(configured.error());
  if (!known) return hostd::client::print_errors(known.error());
  if (const auto runs = check_membership_running(root); !runs) return hostd::client::print_errors(runs.error());
  for (auto& name : names) {
    name = full_name(name, *configured);
    if (const auto safe = check_nothing_is_forgotten(prefix, name); !safe) return print_error(safe.error());
    if (known->contains(name) && known->at(name).is_this && configured->size() > 1) {
      if (const auto left = remove_local_node(root, name, *configured); !left)
        return hostd::client::print_errors(left.error());
      say("{}: removed from the cluster", name);
      continue;
    }
    const auto file = session::read_config_file(root);
    const auto text = file ? config::remove_node(file->text, name) : pass(file.error());
    if (!text) return hostd::client::print_errors(text.error());
    // A destroyed node cannot be restored, so check first that the cluster can accept the new configuration.
    if (const auto valid = session::check_fencing_change(*file, *text); !valid)
      return hostd::client::print_errors(
          {msg::hosts::removal_invalid_config(name, valid.error().reason), valid.error().kind});
    if (const auto safe = witness_admin::check_node_may_stop(root, name); !safe) return print_error(safe.error());
    const auto ring = supervisor::ask_ring(root, 5s);
    if (!ring) return hostd::client::print_errors(ring.error());
    if (const auto quorate = check_quorum_for_removal(*ring, name); !quorate)
      return hostd::client::print_errors(quorate.error());
    if (const auto safe = args.has("skip-offline") && !force ? check_dlm_can_stop(root, name) : Status{}; !safe)
      return hostd::client::print_errors(safe.error());
    const bool may_be_offline = args.has("skip-offline") || force;
    const auto destroyed = destroy_on(root, name, force, may_be_offline);
    if (!destroyed && !may_be_offline) {
      const int code = hostd::client::print_errors(destroyed.error());
      print_warning(msg::hosts::removal_aborted());
      return code;
    }
    // The user has accepted an unreachable node, so the failure is not an error of this command.
    if (!destroyed) {
      if (!destroyed.error().reason.empty()) print_warning(destroyed.error().reason);
      print_warning(msg::hosts::removed_node_may_run_resources(name));
    }
    witness_admin::wait_for_claim(root, 60s);
    auto witness = witness_admin::read_state(root);
    // If the removed node was online, the store has just been checked.
    if (witness) witness->is_alone = supervisor::summarize(*ring).members.size() < 2;
    if (const auto done = session::change_everywhere(prefix, *file, *text); !done)
      return hostd::client::print_errors(done.error());
    (void)node_admin::remove_node({.name = name, .force = true, .root = prefix, .checks_fence_delay = false});
    say("{}: removed from the cluster", name);
    if (!destroyed && known->contains(name))
      say("{0} remains a known host, so 'relevo status pcsd' lists it. To forget it, run 'relevo host deauth {0}'.",
          name);
    if (witness) finish_witness_removal(root, *witness, {witness->node});
    set_fence_delay_if_needed(prefix);
    warn_about_device_of(prefix, name, msg::fencing_change::stale_device);
  }
  return exit_ok;
}

}  // namespace

CommandTable node_commands() {
  return {
      Command(
          "add", "Add a node to the running cluster", add,
          Usage("<node name> [addr=<node address>]... [watchdog=<path>] [device=<path>]... [--start] [--enable]", 1, 99,
                "Add a node to the running cluster. Authenticate the host with 'relevo host auth' first.\n"
                "If watchdog fencing is enabled, the new node defaults to /dev/watchdog and the existing SBD devices.\n"
                "Warning: --force destroys any existing cluster on that host.\n\n"
                "Examples:\n"
                "  relevo cluster node add node3 --start --enable",
                {{"--start", "Start the cluster on the new node"},
                 {"--enable", "Enable the cluster to start at boot on the new node"},
                 {"--force", "Destroy any existing cluster on the host first"},
                 number_option("--wait[=N]", "Wait for the cluster to start (default); --wait=N waits up to N seconds",
                               1, 3600),
                 {"--no-watchdog-validation", "Skip the test of the new node's watchdog device"},
                 root_option})),
      Command("remove,delete", "Move the resources off nodes and remove the nodes from the cluster", remove,
              Usage("<node name>... [--skip-offline]", 1, 99,
                    "Remove nodes from the running cluster, and delete the cluster configuration on them.\n"
                    "Their resources move to the remaining nodes first.\n"
                    "Warning: a node that you remove with --skip-offline may still be running resources.\n\n"
                    "Examples:\n"
                    "  relevo cluster node remove node3",
                    {{"--skip-offline", "Remove a node even if it is unreachable"},
                     {"--force", "Remove a node even if it is unreachable, or DLM is in use on it"},
                     root_option}))};
}

}  // namespace relevo::cli::hosts
