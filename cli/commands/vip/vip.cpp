// The subcommands of `relevo vip`. They change the CIB through resmgr/edit, as other commands and the web UI do.
#include "cli/commands/vip/vip.hpp"

#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <nlohmann/json.hpp>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/commands/vip/check_command.hpp"
#include "cli/commands/vip/commit.hpp"
#include "cli/commands/vip/first_node.hpp"
#include "cli/commands/vip/procedures.hpp"
#include "cli/commands/vip/routing.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/hostd/protocol/loopback.hpp"
#include "cli/plans/service/configuration.hpp"
#include "cli/reports/vip_status.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/node_removal.hpp"
#include "cli/session/session.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/via.hpp"
#include "common/message/codes/vip_command.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/create.hpp"
#include "resmgr/edit/enable_manage.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/lost_references.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/edit/update.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/edit/vip/quorum_settings.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/metadata/services.hpp"
#include "resmgr/procedure/deletion.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::vip {
namespace {

using Words = std::vector<std::string>;

int show(const Arguments& args) {
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  if (args.has("json")) {
    auto list = nlohmann::json::array();
    for (const auto& one : reports::vip_statuses(*session)) list.push_back(reports::to_json(one));
    print_json(list);
    return exit_ok;
  }
  reports::print_vip_status(*session);
  return exit_ok;
}

/// Returns the names of the online nodes.
Words online_nodes(session::Session& session) {
  Words out;
  if (const auto cluster = status::build(session.document(), session.snapshot(), io::local_now()))
    for (const auto& node : cluster->nodes)
      if (node.online) out.push_back(node.name);
  return out;
}

int invite(const Arguments& /*args*/) { return print_invitation(); }

bool is_incomplete(const cib::Document& document, const std::string& id) {
  const auto found = edit::find_resource(document, id);
  return found && !cib::ResourceView(*found).own_meta(incomplete_marker).empty();
}

/// Returns the exit code.
int mark_complete(session::Session& session, const std::string& id) {
  if (const auto read = session.refresh(); !read) return print_error(read.error());
  return commit_and_wait(
      session, [&] { return edit::update_meta({session.document(), false, true}, id, {{incomplete_marker, ""}}); });
}

/// Prints what `vip add` would do on a host without a cluster. Returns the exit code.
int plan_first_address(const Address& address) {
  const auto own = cluster_admin::node_address_for(address);
  if (!own) return print_error(own.error());
  print_cluster_plan(*own);
  say("Would start {} on {}.\nNothing was changed.", ip_text(address), cluster_admin::host_name());
  return exit_ok;
}

/// Prints what `vip add` would do in the existing cluster. Returns the exit code.
int plan_address(session::Session& session, const Addition& request) {
  auto step = first_step(session.document(), request);
  if (step.is_last()) return print_error(step.error);
  if (!request.checks.empty()) say("This plan omits the results of the checks, which can move the address.");
  session::CommitOptions commit_options;
  commit_options.plan = true;
  const auto shown = session.commit(std::move(step.edit.operations), commit_options);
  return shown ? exit_ok : print_error(shown.error());
}

/// Runs `relevo vip add`. Creates a one-node cluster first if this host has none.
int add(const Arguments& args) {
  const auto address = edit::vip::parse_address_argument(args.words()[0]);
  if (!address) return print_error(address.error());
  if (const auto problem = usage_problem(args, *address); !problem.empty()) return print_usage_error(problem);
  const auto checks = parse_node_checks(args.values("check"), ip_text(address->ip));
  if (!checks) return print_error(checks.error());
  const auto& text = address->text;
  if (hostd::protocol::is_loopback_address(ip_text(address->ip)))
    return print_error({msg::vip_command::address_is_loopback(text), ErrorKind::invalid});
  auto routing = read_routing(args, *address);
  if (!routing) return print_error(routing.error());
  const bool is_first = cluster_admin::needs_setup();
  if (const auto checked = is_first ? check_routing(*routing, nullptr, false) : Status(); !checked)
    return hostd::client::print_errors(checked.error());
  if (is_first && args.has("plan")) warn_about_other_owner(*routing, cluster_admin::host_name());
  if (is_first && args.has("plan")) return plan_first_address(address->ip);
  if (is_first && ::geteuid() != 0) return print_error({msg::vip_command::root_required(), ErrorKind::permission});
  if (is_first)
    if (const auto created = cluster_admin::create_cluster(address->ip); !created)
      return hostd::client::print_errors(created.error());
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  if (const auto supported =
          edit::vip::require_supported_checks(*checks, is_first || session->snapshot().all_members_run_0_5());
      !supported)
    return print_error(supported.error());
  auto wanted = routing->resource;
  wanted.meta.emplace_back(incomplete_marker, "true");
  const bool is_resumed = is_incomplete(session->document(), wanted.id);
  if (!is_resumed && reports::find_address(reports::vip_statuses(*session), text) != nullptr)
    return print_error({msg::vip_command::address_exists(text), ErrorKind::exists});
  // After an interrupted attempt, the address may have its own probe port open.
  const bool is_checked = is_first || (is_resumed && routing->via.probe_port != 0);
  auto prepared = is_checked ? Status() : check_routing(*routing, &*session, args.has("force"));
  if (prepared) prepared = configure_routing(*routing, *session, args.has("plan"), wanted);
  if (!prepared && is_first) cluster_admin::destroy_cluster();
  if (!prepared) return hostd::client::print_errors(prepared.error());
  if (!is_resumed) warn_about_other_owner(*routing, session->snapshot().local_node);
  bool is_refused = false;
  const auto create = [&](const cib::Document& document) {
    const edit::EditContext asked{document, args.has("force"), true};
    auto change = is_resumed ? edit::update(asked, wanted.id, {wanted.parameters, wanted.meta}, metadata::ask_agent)
                             : edit::create(asked, wanted, metadata::ask_agent, session::address_checker(""));
    is_refused = !change.errors.empty();
    return change;
  };
  const auto preferred = args.value("prefer").empty() ? Words{} : split(args.value("prefer"), ',');
  const auto form = edit::vip::check_form(session->document(), session->snapshot().all_members_run_0_5());
  Addition request{wanted.id, create, is_resumed, preferred, *checks, form, args.has("stay")};
  if (args.has("plan")) return plan_address(*session, request);
  if (is_first)
    request.destroy_cluster = [] {
      cluster_admin::destroy_cluster();
      return Status();
    };
  request.has_settled = [&, began = std::chrono::steady_clock::now()] {
    return has_settled({session->document(), io::local_now()}, wanted.id, !routing->via.hook.empty(),
                       {session->snapshot().idle, std::chrono::steady_clock::now() - began > 2min});
  };
  if (!routing->via.hook.empty()) say("Waiting until the provider confirms {}...", text);
  if (const int code = run_steps(*session, addition(request)); code != exit_ok) {
    if (!is_first && !is_refused) reports::warn_if_fencing_blocks(*session);
    if (is_first && is_refused && !args.has("force")) print_warning(msg::vip_command::address_in_use_hint());
    return code;
  }
  for (const auto& one : reports::vip_statuses(*session)) {
    if (one.address != text) continue;
    say("{}: {}", text, one.node + " holds the virtual IP");
    const auto lines = reports::status_lines({one}, std::time(nullptr));
    for (std::size_t i = 1; i < lines.size(); ++i) print_line(lines[i]);
    if (one.is_confirmed == false) return print_error({msg::via::confirmation_timed_out(text), ErrorKind::timeout});
  }
  reports::warn_if_fencing_blocks(*session);
  if (is_first) say("Created a cluster with fencing disabled. Configure fencing before you add shared storage.");
  if (edit::node_names(session->document()).size() <= 1) {
    say("This is the only node in the cluster.");
    if (const int failed = print_invitation(); failed != exit_ok) return failed;
  }
  return mark_complete(*session, wanted.id);
}

int repair(const Arguments& /*args*/) {
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  edit::Draft draft(session->document());
  const auto removed = edit::vip::replace_legacy_properties(draft);
  if (removed.empty()) {
    say("Nothing to repair: this cluster has no properties from an earlier release of 'relevo vip'.");
    return exit_ok;
  }
  if (const int code = commit_and_wait(*session, draft); code != exit_ok) return code;
  say("Reset these cluster properties to their defaults: {}.", relevo::join(removed, ", "));
  say("With three or more nodes, an address from 'relevo vip add' now needs quorum. Imported addresses do not.");
  return exit_ok;
}

/// Prints what remains to be done on a node that has just joined.
void print_next_steps(const cib::Document& document) {
  const auto services = service::find_services(document);
  for (const auto& one : services)
    for (const auto& unit : one.units)
      // The resource manager disables a unit that has a start guard.
      if (unit.members.empty() &&
          !metadata::enabled_service_warning("systemd", service::short_unit_name(unit.name)).empty())
        print_warning(msg::service::enabled_on_new_node(unit.name));
  if (!cib::bool_option(document, "stonith-enabled")) say("To set up fencing, run 'relevo fencing setup'.");
  if (const auto addresses = edit::virtual_addresses(document); services.empty())
    say("To run a service behind {} virtual IP, run 'relevo service add UNIT --vip {}'.",
        addresses.empty() ? "a" : "the", addresses.size() == 1 ? addresses.front() : "ADDRESS");
}

int join_cluster(const Arguments& args) {
  const auto& words = args.words();
  // The argument has five comma-separated fields. Checking its shape detects an incomplete copy and paste.
  constexpr std::size_t secret_length = 64;  // the length of the last field
  if (std::count(words[0].begin(), words[0].end(), ',') != 4 ||
      words[0].size() - words[0].rfind(',') - 1 != secret_length)
    return print_error({msg::vip_command::join_token_invalid(), ErrorKind::invalid});
  if (const auto alone = cluster_admin::check_no_corosync(); !alone) return print_error(alone.error());
  if (cluster_admin::has_cluster_config() && words[0].starts_with(cluster_admin::host_name() + ","))
    return print_error({msg::vip_command::join_token_local(), ErrorKind::invalid});
  if (cluster_admin::has_cluster_config())
    return print_error({msg::vip_command::already_in_cluster(), ErrorKind::exists});
  const auto name = cluster_admin::join_cluster(words[0]);
  if (!name) return hostd::client::print_errors(name.error());
  // The configuration arrives just after the membership has formed.
  const auto has_configuration = [] {
    const auto session = session::Session::open({});
    return session && session->snapshot().synced && edit::node_names(session->document()).size() > 1;
  };
  if (!wait_until(has_configuration, std::chrono::seconds(30), std::chrono::milliseconds(100)))
    return print_error(Error(msg::vip_command::configuration_not_received()));
  auto session = session::Session::open({});
  const bool has_addresses = !session || !reports::vip_statuses(*session).empty();
  say("This node has joined the cluster of {}.{}", *name, has_addresses ? " Virtual IPs:" : "");
  const int code = has_addresses ? show({}) : exit_ok;
  if (session) print_next_steps(session->document());
  session::warn_about_fencing("");
  return code;
}

/// Commits the change that `make_change` returns for each selected address, and prints the status. Returns the exit
/// code. `words` can name an address and a node, in any order. The defaults are all addresses and the local node.
int change_addresses(const Words& words,
                     const std::function<edit::EditResult(session::Session&, const reports::VipStatus&,
                                                          const std::string& server)>& make_change) {
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  const auto all = reports::vip_statuses(*session);
  auto server = session->snapshot().local_node;
  std::string address;
  for (const auto& word : words) {
    const auto node = edit::find_node(session->document(), word);
    if (node)
      server = xml::attribute_or(*node, "uname");
    else if (const auto* found = reports::find_address(all, word))
      address = found->address;
    else
      return print_error({parse_ip(word)
                              ? msg::vip_command::address_unknown(word)
                              : msg::vip_command::address_or_node_unknown(
                                    word, edit::suggestion_suffix(word, edit::node_names(session->document()))),
                          ErrorKind::not_found});
  }
  if (all.empty()) return print_error({msg::vip_command::no_addresses(), ErrorKind::not_found});
  for (const auto& one : all) {
    if (!address.empty() && one.address != address) continue;
    const auto derive = [&] { return make_change(*session, one, server); };
    if (const int code = commit_and_wait(*session, derive); code != exit_ok) return code;
    if (auto refreshed = session->refresh(); !refreshed) return print_error(refreshed.error());
  }
  return show({});
}

/// Runs `relevo vip release`, which bans addresses from a node. Refuses if no other online node could take over.
int release(const Arguments& args) {
  return change_addresses(args.words(),
                          [](session::Session& session, const reports::VipStatus& one, const std::string& server) {
                            edit::EditResult refused;
                            refused.add_error(msg::vip_command::no_takeover_node(one.address));
                            const auto online = online_nodes(session);
                            const auto can_take_over = [&](const std::string& other) {
                              return other != server && !edit::is_banned(session.document(), {one.id, other});
                            };
                            if (std::none_of(online.begin(), online.end(), can_take_over)) return refused;
                            return edit::ban({session.document(), false, true}, {one.id, server});
                          });
}

/// Runs `relevo vip take`, which moves addresses to a node by a location constraint.
int take(const Arguments& args) {
  return change_addresses(args.words(),
                          [](session::Session& session, const reports::VipStatus& one, const std::string& server) {
                            const auto online = online_nodes(session);
                            if (std::find(online.begin(), online.end(), server) == online.end())
                              print_warning(msg::vip_command::target_node_offline(server, one.address));
                            return edit::prefer({session.document(), false, true}, edit::MoveRequest{one.id, server});
                          });
}

int prefer(const Arguments& args) {
  auto words = args.words();
  const auto is_ip = [](const std::string& word) { return parse_ip(word.substr(0, word.find('/'))).has_value(); };
  if (is_ip(words[1])) std::swap(words[0], words[1]);
  if (!is_ip(words[0])) return print_error({msg::vip_command::address_invalid(words[0]), ErrorKind::invalid});
  return change_addresses(
      {words[0]}, [&](session::Session& session, const reports::VipStatus& one, const std::string&) {
        edit::EditResult refused;
        refused.add_error(msg::vip_command::priorities_imported(one.address));
        return edit::vip::is_imported(session.document(), one.unit_id)
                   ? std::move(refused)
                   : prefer_nodes(session.document(), one.id, split(words[1], ','), args.has("stay"));
      });
}

int check(const Arguments& args) {
  const auto& words = args.words();
  Words inputs(words.begin() + 1, words.end());
  // Treat an unquoted `process nginx` as one check.
  if (health::is_check_kind(inputs[0]) || (health::is_option(inputs[0]) && relevo::words(inputs[0]).size() == 1))
    inputs = {relevo::join(inputs, " ")};
  if (inputs == Words{"none"}) inputs.clear();
  for (const auto& one : inputs)
    if (const auto parsed = health::parse_check(one, health::loopback_address); !parsed)
      return print_error(parsed.error());
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  const int code = replace_checks(*session, words[0], inputs);
  return code == exit_ok ? show({}) : code;
}

/// Runs `relevo vip return`, which removes the constraints of `release` and `take`.
int clear_moves(const Arguments& args) {
  return change_addresses(args.words(),
                          [](session::Session& session, const reports::VipStatus& one, const std::string&) {
                            return edit::clear_move_constraints({session.document(), false, true}, {one.id});
                          });
}

/// Stops and deletes a virtual IP. `is_last` means that its group has no other address. Returns the exit code.
int remove_address(session::Session& session, const reports::VipStatus& status, bool is_last) {
  const auto instance = edit::vip::instance_of(session.document(), status.unit_id);
  // Removing the last address of an imported instance removes its whole group, including the routes.
  const auto id = !instance.empty() && is_last ? status.unit_id : status.id;
  const auto step = [&session](const std::function<int()>& work) {
    if (const int code = work(); code != exit_ok) return code;
    const auto refreshed = session.refresh();
    return refreshed ? exit_ok : print_error(refreshed.error());
  };
  const auto write = [&session](const std::function<void(edit::Draft&)>& edit) {
    edit::Draft draft(session.document());
    edit(draft);
    for (const auto& warning : edit::remove_lost_references(draft)) print_warning(warning);
    return commit_and_wait(session, draft);
  };
  for (const auto& warning : edit::vip::removal_warnings(session.document(), id)) print_warning(warning);
  int code = exit_ok;
  // A single group member is not disabled, because that would also stop the later members. The cluster stops it as an
  // orphan after it is deleted.
  if (id == status.unit_id) {
    code = run_steps(session, procedure::deletion({id}));
  } else {
    if (!instance.empty())
      code = step(
          [&] { return write([&](edit::Draft& draft) { edit::vip::detach_imported_address(draft, instance, id); }); });
    if (code == exit_ok)
      code = step([&] { return commit_and_wait(session, edit::remove({session.document(), false, true}, {id})); });
  }
  if (code == exit_ok && is_last && !status.checks.empty()) code = run_steps(session, check_removal(status.unit_id));
  if (code == exit_ok && is_last && !instance.empty())
    code = write([&](edit::Draft& draft) { edit::vip::remove_imported_instance(draft, instance); });
  return code;
}

int remove(const Arguments& args) {
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  const auto all = reports::vip_statuses(*session);
  const auto* found = reports::find_address(all, args.words()[0]);
  if (found == nullptr) return print_error({msg::vip_command::address_unknown(args.words()[0]), ErrorKind::not_found});
  for (const auto& one : service::find_services(session->document()))
    if (service::is_listed(one.address_ids, found->id))
      return print_error({msg::service::address_has_service(one.definition.name, found->address), ErrorKind::invalid});
  const auto is_same_unit = [&](const reports::VipStatus& one) { return one.unit_id == found->unit_id; };
  const int code = remove_address(*session, *found, std::count_if(all.begin(), all.end(), is_same_unit) == 1);
  if (code == exit_ok) say("{}: removed from all nodes", found->address);
  return code;
}

}  // namespace

CommandTable commands() {
  return {
      Command("list", "Show which node holds each virtual IP, and which health checks fail (default)", show,
              Usage("[--json]", 0, 0,
                    "Show which node holds each virtual IP, and which health checks are failing.\n\n"
                    "Examples:\n"
                    "  relevo vip --json",
                    {{"--json", "Print the status as JSON"}})),
      Command(
          "add", "Create a virtual IP, and a cluster if this host has none", add,
          Usage(
              "ADDRESS", 1, 1,
              "Create a virtual IP that fails over between the nodes of the cluster.\n"
              "If this host is not in a cluster, also create the cluster and print a join command for the next node.\n"
              "Warning: with --without-quorum, the address is active on both sides of a network partition "
              "(split-brain).\n\n"
              "Examples:\n"
              "  relevo vip add 192.168.1.20\n"
              "  relevo vip add 192.168.1.21/24 --prefer node1,node2 --check 'process nginx'\n"
              "  relevo vip add 203.0.113.10 --via hetzner --token-file /root/hcloud-token",
              {{"--plan", "Preview the change without applying it"},
               {"--force", "Add the address even if another host is using it, or a node cannot be checked"},
               {"--via METHOD", "Direct traffic by arp (default), probe:PORT, hetzner, digitalocean, aws or hook:PATH"},
               {"--token-file FILE", "Read the API token for hetzner or digitalocean from this file"},
               {"--endpoint URL", "Use this API server for hetzner or digitalocean"},
               {"--nic NAME", "Put the address on this network interface"},
               {"--prefer NODE,NODE", "Set the preferred nodes, highest priority first"},
               {"--stay", "Do not fail back when a preferred node returns"},
               {"--without-quorum", "Keep the address active even if quorum is lost"},
               repeatable_option("--check CHECK",
                                 "Fail over if this health check fails, such as 'http /health' or 'process nginx'")})),
      Command("invite", "Print a join command for one more node", invite,
              Usage("", 0, 0,
                    "Print a join command for a new node. The command is single-use and expires in 10 minutes.\n\n"
                    "Examples:\n"
                    "  relevo vip invite")),
      Command("join", "Join this host to the cluster that printed the join command", join_cluster,
              Usage("TOKEN", 1, 1,
                    "Join this host to an existing cluster.\n"
                    "To get the full command with its token, run 'relevo vip invite' on a node of that cluster.\n\n"
                    "Examples:\n"
                    "  relevo vip join TOKEN")),
      Command(
          "release", "Move virtual IPs away from a node", release,
          Usage(
              "[ADDRESS] [NODE]", 0, 2,
              "Move a virtual IP away from this node, or from the named node. Without ADDRESS, move all virtual IPs.\n"
              "The virtual IP is banned from the node until you run 'relevo vip return'.\n\n"
              "Examples:\n"
              "  relevo vip release\n"
              "  relevo vip release 192.168.1.20 node1")),
      Command("take", "Move virtual IPs to a node", take,
              Usage("[ADDRESS] [NODE]", 0, 2,
                    "Move a virtual IP to this node, or to the named node. Without ADDRESS, move all virtual IPs.\n"
                    "The address still fails over if that node fails. Run 'relevo vip return' to undo this command.\n\n"
                    "Examples:\n"
                    "  relevo vip take\n"
                    "  relevo vip take 192.168.1.20 node2")),
      Command("return", "Undo 'release' and 'take'", clear_moves,
              Usage("[ADDRESS]", 0, 1,
                    "Remove the constraints that 'vip release' and 'vip take' created.\n"
                    "Without ADDRESS, remove them for all virtual IPs.\n\n"
                    "Examples:\n"
                    "  relevo vip return 192.168.1.20")),
      Command("prefer", "Set the preferred nodes, highest priority first", prefer,
              Usage("ADDRESS NODE[,NODE]...", 2, 2,
                    "Set the preferred nodes of a virtual IP, highest priority first.\n"
                    "The address runs on the first available node in the list.\n\n"
                    "Examples:\n"
                    "  relevo vip prefer 192.168.1.20 node1,node2",
                    {{"--stay", "Do not fail back when a preferred node returns"}})),
      Command(
          "check", "Replace or remove the health checks of a virtual IP", check,
          Usage("ADDRESS CHECK...|none", 2, 20,
                "Replace the health checks of a virtual IP. 'none' removes all checks.\n"
                "A check is one of " +
                    health::all_check_forms() +
                    ".\n"
                    "The options interval=, timeout=, fall=, rise= and status= can precede it.\n"
                    "With 'at node' at its end, an http, https or tcp check connects to the address of each node.\n"
                    "If a check fails on the active node, the address moves to a node on which all checks pass.\n"
                    "On the address of a service, a list with an http, https or tcp check is added to that service.\n"
                    "The checks that 'relevo service' has set are never removed.\n\n"
                    "Examples:\n"
                    "  relevo vip check 192.168.1.20 'process nginx' 'file /run/ready'\n"
                    "  relevo vip check 192.168.1.20 'timeout=10s status=200,401 https :6443/livez at node'\n"
                    "  relevo vip check 192.168.1.20 none")),
      Command("remove", "Delete a virtual IP", remove,
              Usage("ADDRESS", 1, 1,
                    "Stop a virtual IP and delete it from the cluster.\n\n"
                    "Examples:\n"
                    "  relevo vip remove 192.168.1.20")),
      Command("repair", "Remove the unsafe cluster properties that earlier releases set", repair,
              Usage("", 0, 0,
                    "Remove unsafe cluster properties that 'vip add' and 'import keepalived' set in earlier releases.\n"
                    "The properties are replaced with per-resource settings on each virtual IP.\n\n"
                    "Examples:\n"
                    "  relevo vip repair"))};
}

}  // namespace relevo::cli::vip
