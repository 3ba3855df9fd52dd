// The subcommands of `relevo vip`. They change the CIB through cli/verbs, which pcs and the web UI also use.
#include "cli/vip/vip.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <nlohmann/json.hpp>

#include "cli/access/session.hpp"
#include "cli/access/surroundings.hpp"
#include "cli/hosts/ask.hpp"
#include "cli/hosts/loopback.hpp"
#include "cli/pcs/agent_catalogue.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "cli/verbs/create.hpp"
#include "cli/verbs/location.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/placing.hpp"
#include "cli/verbs/removal.hpp"
#include "cli/verbs/switches.hpp"
#include "cli/verbs/update.hpp"
#include "cli/view/cluster_view.hpp"
#include "cli/vip/checks.hpp"
#include "cli/vip/elements.hpp"
#include "cli/vip/first_server.hpp"
#include "cli/vip/quorum_settings.hpp"
#include "cli/vip/shown.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/advice/verify_safety.hpp"

namespace relevo::cli::vip {
namespace {

using Words = std::vector<std::string>;
constexpr const char* only_root = "only root may do that here";

/// Connects to the local cluster, and replaces the usual connection errors by advice for users of `relevo vip`.
Result<access::Session> open_servers() {
  auto session = access::Session::open({});
  if (!session && session.error().kind == ErrorKind::not_connected)
    return fail(
        ErrorKind::not_connected,
        "this server shares no address now: 'relevo vip add ADDRESS' begins, 'systemctl start relevo-resmgrd' goes on");
  if (!session && session.error().kind == ErrorKind::permission && ::geteuid() != 0)
    return fail(ErrorKind::permission, "{}", only_root);
  return session;
}

int show(const Words& args) {
  bool as_json = false;
  Options options("relevo vip [--json]", "Which server has which address, and since when.");
  options.flag("--json", "for programs", as_json);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  auto session = open_servers();
  if (!session) return print_error(session.error());
  const auto all = addresses_in(*session);
  if (as_json) {
    auto list = nlohmann::json::array();
    for (const auto& one : all) list.push_back(to_json(one));
    print_json(list);
    return exit_ok;
  }
  if (all.empty()) say("No address is shared yet: 'relevo vip add ADDRESS'");
  for (const auto& line : lines_of(all, std::time(nullptr))) print_line(line);
  if (const auto warning = relevo::advice::legacy_vip_warning(session->document())) print_warning(*warning);
  return exit_ok;
}

/// Commits a change and waits up to 30 s for the cluster to become idle. Prints any errors. Returns the exit code.
int send(access::Session& session, verbs::Change change) {
  for (const auto& refusal : change.refusals) (void)print_error({refusal, ErrorKind::invalid});
  if (!change.refusals.empty()) return exit_failed;
  access::Manner manner;
  manner.client = "vip";
  auto done = session.commit(std::move(change.operations), manner);
  if (!done && done.error().kind == ErrorKind::no_quorum)
    return print_error(
        {"too few servers are there for a change: start another one, then type this again", ErrorKind::no_quorum});
  if (done) done = session.client().wait_idle(std::chrono::seconds(30));
  return done ? exit_ok : print_error(done.error());
}

int send(access::Session& session, const verbs::Draft& draft) {
  verbs::Change change;
  change.operations = draft.operations();
  return send(session, std::move(change));
}

/// Returns the names of the online nodes.
Words servers_there(access::Session& session) {
  Words out;
  if (const auto cluster = view::build(session.document(), session.snapshot(), io::local_now()))
    for (const auto& node : cluster->nodes)
      if (node.online) out.push_back(node.name);
  return out;
}

int invite(const Words& args) {
  Options options("relevo vip invite", "Prints what another server joins with: once, within 10 minutes.");
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  if (!has_begun())
    return print_error({"this server shares no address yet: 'relevo vip add ADDRESS'", ErrorKind::not_found});
  const auto line = invitation();
  if (!line) return hosts::print_errors(line.error());
  say("Type this on another server within 10 minutes, as root, and it takes over when this one fails:\n{}", *line);
  return exit_ok;
}

/// Returns the change that prefers the nodes in `list`, in that order. Other nodes get the score 0.
/// With `stays`, the stickiness exceeds every preference, so the address does not fail back.
verbs::Change prefer_servers(access::Session& session, const std::string& id, const Words& list, bool stays) {
  constexpr int step = 100;
  const verbs::Asked asked{session.document(), false, true};
  verbs::Change wrong;
  Words wanted;
  for (const auto& server : verbs::each_once(list))
    if (const auto node = verbs::find_node(asked.document, server))
      wanted.emplace_back(xml::attribute_or(*node, "uname"));
    else
      wrong.refuse(fmt::format("no server '{}' shares addresses with this one{}", server,
                               verbs::guess(server, verbs::node_names(asked.document))));
  if (!wrong.refusals.empty()) return wrong;
  std::vector<verbs::Preference> preferences;
  auto worth = step * static_cast<int>(wanted.size());
  const auto keeps = std::to_string(stays ? worth + step : 0);
  for (const auto& node : wanted) {
    preferences.push_back({node, std::to_string(worth)});
    worth -= step;
  }
  for (const auto& node : verbs::node_names(asked.document))
    if (std::find(wanted.begin(), wanted.end(), node) == wanted.end()) preferences.push_back({node, "0"});
  auto change = verbs::prefer(asked, {id}, preferences, false);
  change.add(verbs::update_meta(asked, id, {{"resource-stickiness", keeps}}).operations);
  return change;
}

Result<Words> scripts_for(const Words& typed) {
  Words out;
  for (const auto& one : typed) {
    auto script = script_for(one);
    if (!script) return pass(script.error());
    out.push_back(std::move(*script));
  }
  return out;
}

/// Waits until every online node has published a score for the resource, or for about 13 s at most.
void wait_for_answers(access::Session& session, const std::string& id) {
  constexpr int tries = 120;
  constexpr auto moment = std::chrono::milliseconds(100), until_told = std::chrono::milliseconds(1500);
  pause_for(until_told);
  for (int i = 0; i < tries; ++i) {
    pause_for(moment);
    if (!session.refresh()) return;
    if (published(session.document(), worth::attribute_of(id)).size() >= servers_there(session).size()) return;
  }
}

/// Replaces the checks of a resource. Returns the exit code.
/// The location rule is added after the nodes have published their results, to avoid a needless failover.
int begin_checks(access::Session& session, const std::string& id, const Words& scripts) {
  verbs::Draft first(session.document());
  set_checks(first, id, scripts);
  if (const int code = send(session, first); code != exit_ok || scripts.empty()) return code;
  wait_for_answers(session, id);
  verbs::Draft second(session.document());
  obey_checks(second, id);
  return send(session, second);
}

/// An address has this meta attribute from its creation until `vip add` has finished. A second `vip add` then
/// continues the first one instead of reporting a duplicate.
constexpr const char* incomplete_marker = "relevo-vip-incomplete";

bool is_incomplete(const cib::Document& document, const std::string& id) {
  const auto found = verbs::find_resource(document, id);
  return found && !meta_of(*found, incomplete_marker).empty();
}

/// Returns the exit code.
int mark_complete(access::Session& session, const std::string& id) {
  if (const auto read = session.refresh(); !read) return print_error(read.error());
  return send(session, verbs::update_meta({session.document(), false, true}, id, {{incomplete_marker, ""}}));
}

/// Prints what `vip add` would do on a host without a cluster. Returns the exit code.
int plan_first_address(const Address& address) {
  const auto own = node_address_for(address);
  if (!own) return print_error(own.error());
  say("Would create a one-node cluster of {} ({}) with fencing disabled, and start it now and at boot.", host_name(),
      *own);
  say("Would start {} on {}.\nNothing was changed.", ip_text(address), host_name());
  return exit_ok;
}

/// Prints what `vip add` would do in the existing cluster, where `creation` is its first step. Returns the exit code.
int plan_address(access::Session& session, verbs::Change creation, const std::string& servers, const Words& checks) {
  for (const auto& server : servers.empty() ? Words{} : split(servers, ','))
    if (!verbs::find_node(session.document(), server))
      creation.refuse(fmt::format("no server '{}' shares addresses with this one", server));
  for (const auto& refusal : creation.refusals) (void)print_error({refusal, ErrorKind::invalid});
  if (!creation.refusals.empty()) return exit_failed;
  if (!servers.empty() || !checks.empty())
    say("The first start is shown. --prefer and --check take effect after it, and can move the address.");
  access::Manner manner;
  manner.plan = true;
  const auto shown = session.commit(std::move(creation.operations), manner);
  return shown ? exit_ok : print_error(shown.error());
}

/// Runs `relevo vip add`. Creates a one-node cluster first if this host has none.
int add(const Words& args) {
  bool plan = false, force = false, stays = false, without_quorum = false;
  std::string servers;
  Words checks;
  Options options("relevo vip add ADDRESS",
                  "This server and those that join it share an address: one that lives has it.");
  options.flag("--plan", "show what would happen, and change nothing", plan);
  options.flag("--force", "also an address that somebody seems to have", force);
  options.value("--prefer", "SERVER,SERVER", "the first of them that lives has it", servers);
  options.flag("--stay", "who has it keeps it when a better one comes back", stays);
  options.flag("--without-quorum", "keep it on the last node standing; in a split-brain, both sides have it",
               without_quorum);
  options.values(
      "--check", "WHAT",
      "where it fails, another server takes the address: 'process nginx', 'file /run/ready' or 'command LINE'", checks);
  Words words;
  if (const auto ended = options.words(1, 1).parse_or_end(args, words)) return *ended;
  const auto scripts = scripts_for(checks);
  if (!scripts) return print_error(scripts.error());
  const auto text = words[0].substr(0, words[0].find('/'));
  const auto address = parse_ip(text);
  const std::uint64_t longest = address && address->family == Address::Family::v6 ? 128 : 32;
  const auto prefix = text == words[0] ? longest : parse_uint(words[0].substr(text.size() + 1)).value_or(0);
  if (!address || prefix == 0 || prefix > longest)
    return print_error({fmt::format("'{}' is no IP address", words[0]), ErrorKind::invalid});
  if (hosts::is_loopback_address(ip_text(*address)))
    return print_error(
        {fmt::format("{} is known to each server as itself: nobody else could reach it", text), ErrorKind::invalid});
  const bool is_first = needs_setup();
  if (is_first && plan) return plan_first_address(*address);
  if (is_first && ::geteuid() != 0) return print_error({only_root, ErrorKind::permission});
  if (is_first)
    if (const auto begun = begin(*address); !begun) return hosts::print_errors(begun.error());
  auto session = open_servers();
  if (!session) return print_error(session.error());
  verbs::NewResource wanted;
  wanted.id = "address-" + text;
  std::replace(wanted.id.begin(), wanted.id.end(), ':', '-');
  const bool is_resumed = is_incomplete(session->document(), wanted.id);
  if (!is_resumed && find_address(addresses_in(*session), text) != nullptr)
    return print_error({fmt::format("{} is shared already: 'relevo vip' tells who has it", text), ErrorKind::exists});
  wanted.agent = {"ocf", "heartbeat", "IPaddr2"};
  wanted.parameters = {{"ip", text}};
  wanted.meta = {{"multiple-active", worth::after_a_split},
                 {"failure-timeout", start_retry_timeout},
                 quorum_meta(without_quorum ? QuorumNeed::never : QuorumNeed::from_three_nodes),
                 {incomplete_marker, "true"}};
  if (text != words[0]) wanted.parameters.emplace_back("cidr_netmask", words[0].substr(text.size() + 1));
  const verbs::Asked asked{session->document(), force, true};
  auto creation = is_resumed ? verbs::update(asked, wanted.id, {wanted.parameters, wanted.meta}, pcs::ask_agent)
                             : verbs::create(asked, wanted, pcs::ask_agent, access::look_around(""));
  if (plan) return plan_address(*session, std::move(creation), servers, checks);
  const int code = send(*session, std::move(creation));
  if (code != exit_ok) {
    // Destroy the cluster that this command created, so that the host can still join another one.
    if (is_first) undo();
    if (is_first && !force) print_warning("when another of your servers shares it, type 'relevo vip invite' there");
    return code;
  }
  (void)session->refresh();
  const auto preferred = servers.empty() ? Words{} : split(servers, ',');
  if (!preferred.empty() || stays)
    if (const int wrong = send(*session, prefer_servers(*session, wanted.id, preferred, stays)); wrong != exit_ok) {
      print_warning(fmt::format("{} is shared all the same; 'relevo vip prefer' sets who should have it", text));
      return wrong;
    }
  (void)session->refresh();
  if (!scripts->empty())
    if (const int wrong = begin_checks(*session, wanted.id, *scripts); wrong != exit_ok) {
      print_warning(fmt::format("{} is shared all the same; 'relevo vip check' says what must be well", text));
      return wrong;
    }
  for (const auto& one : addresses_in(*session)) {
    if (one.address != text) continue;
    say("{}: {}", text, one.server.empty() ? "nobody has it yet" : one.server + " has it");
    const auto lines = lines_of({one}, std::time(nullptr));
    for (std::size_t i = 1; i < lines.size(); ++i) print_line(lines[i]);
  }
  warn_if_fencing_blocks(*session);
  if (is_first) say("Created a cluster with fencing disabled. Configure fencing before you add shared storage.");
  if (verbs::node_names(session->document()).size() <= 1) {
    say("This server is alone.");
    if (const int failed = invite({}); failed != exit_ok) return failed;
  }
  return mark_complete(*session, wanted.id);
}

int repair(const Words& args) {
  Options options("relevo vip repair",
                  "Replace the cluster properties that earlier releases set with settings of each virtual IP.");
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  auto session = open_servers();
  if (!session) return print_error(session.error());
  verbs::Draft draft(session->document());
  const auto removed = replace_legacy_properties(draft);
  if (removed.empty()) {
    say("Nothing to repair: this cluster has no properties from an earlier release of 'relevo vip'.");
    return exit_ok;
  }
  if (const int code = send(*session, draft); code != exit_ok) return code;
  say("These cluster properties have their default values again: {}.", relevo::join(removed, ", "));
  say("With three or more nodes, an address from 'relevo vip add' now needs quorum. Imported addresses do not.");
  return exit_ok;
}

int join_others(const Words& args) {
  Options options("relevo vip join LINE", "This server shares the addresses of the one that printed the line.");
  Words words;
  if (const auto ended = options.words(1, 1).parse_or_end(args, words)) return *ended;
  // The argument has five comma-separated fields. Checking its shape detects an incomplete copy and paste.
  constexpr std::size_t secret = 64;  // the length of the last field
  if (std::count(words[0].begin(), words[0].end(), ',') != 4 || words[0].size() - words[0].rfind(',') - 1 != secret)
    return print_error({"that is not the line: paste all of what 'relevo vip add' has printed on the other server",
                        ErrorKind::invalid});
  if (has_begun() && words[0].starts_with(host_name() + ","))
    return print_error({"that line is this server's own: type it on the other one", ErrorKind::invalid});
  if (has_begun())
    return print_error(
        {"this server shares addresses already: 'relevo cluster destroy' ends that, then type this line again",
         ErrorKind::exists});
  const auto name = join(words[0]);
  if (!name) return hosts::print_errors(name.error());
  // The configuration arrives just after the membership has formed.
  const auto has_configuration = [] {
    const auto session = access::Session::open({});
    return session && session->snapshot().synced && verbs::node_names(session->document()).size() > 1;
  };
  if (!wait_until(has_configuration, std::chrono::seconds(30), std::chrono::milliseconds(100)))
    return print_error({"this node has joined, but has not received the configuration. Run 'relevo cluster status'"});
  say("This server and {} share their addresses now:", *name);
  return show({});
}

/// Commits the change that `what` returns for each selected address, and prints the status. Returns the exit code.
/// `words` can name an address and a node, in any order. The defaults are all addresses and the local node.
int for_each(const Words& words,
             const std::function<verbs::Change(access::Session&, const Shared&, const std::string& server)>& what) {
  auto session = open_servers();
  if (!session) return print_error(session.error());
  const auto all = addresses_in(*session);
  auto server = session->snapshot().local_node;
  std::string address;
  for (const auto& word : words) {
    const auto node = verbs::find_node(session->document(), word);
    if (node)
      server = xml::attribute_or(*node, "uname");
    else if (const auto* found = find_address(all, word))
      address = found->address;
    else
      return print_error({parse_ip(word) ? word + " is not shared"
                                         : fmt::format("'{}' is no shared address and no server{}", word,
                                                       verbs::guess(word, verbs::node_names(session->document()))),
                          ErrorKind::not_found});
  }
  if (all.empty()) return print_error({"no address is shared", ErrorKind::not_found});
  for (const auto& one : all) {
    if (!address.empty() && one.address != address) continue;
    if (const int code = send(*session, what(*session, one, server)); code != exit_ok) return code;
    if (auto again = session->refresh(); !again) return print_error(again.error());
  }
  return show({});
}

/// Runs `relevo vip release`, which bans addresses from a node. Refuses if no other online node could take over.
int release(const Words& args) {
  Options options("relevo vip release [ADDRESS] [SERVER]",
                  "Another server than this one, or the named one, takes the address, or all; 'relevo vip return' ends "
                  "that.");
  Words words;
  if (const auto ended = options.words(0, 2).parse_or_end(args, words)) return *ended;
  return for_each(words, [](access::Session& session, const Shared& one, const std::string& server) {
    verbs::Change refused;
    refused.refuse("no other server is there to take " + one.address + "; 'relevo vip return' ends earlier releases");
    const auto there = servers_there(session);
    const auto takes_it = [&](const std::string& other) {
      return other != server && !verbs::is_banned(session.document(), {one.id, other});
    };
    if (std::none_of(there.begin(), there.end(), takes_it)) return refused;
    return verbs::ban({session.document(), false, true}, {one.id, server});
  });
}

/// Runs `relevo vip take`, which moves addresses to a node by a location constraint.
int take(const Words& args) {
  Options options("relevo vip take [ADDRESS] [SERVER]",
                  "This server, or the named one, takes the address, or all, as long as it lives; 'relevo vip return' "
                  "ends that.");
  Words words;
  if (const auto ended = options.words(0, 2).parse_or_end(args, words)) return *ended;
  return for_each(words, [](access::Session& session, const Shared& one, const std::string& server) {
    const auto there = servers_there(session);
    if (std::find(there.begin(), there.end(), server) == there.end())
      print_warning(fmt::format("{} is not there: it takes {} when it is back", server, one.address));
    return verbs::prefer({session.document(), false, true}, verbs::Placing{one.id, server});
  });
}

int prefer(const Words& args) {
  bool stays = false;
  Options options("relevo vip prefer ADDRESS SERVER[,SERVER]...",
                  "The first of these servers that lives has the address.");
  options.flag("--stay", "who has it keeps it when a better one comes back", stays);
  Words words;
  if (const auto ended = options.words(2, 2).parse_or_end(args, words)) return *ended;
  const auto is_ip = [](const std::string& word) { return parse_ip(word.substr(0, word.find('/'))).has_value(); };
  if (is_ip(words[1])) std::swap(words[0], words[1]);
  if (!is_ip(words[0])) return print_error({fmt::format("'{}' is no IP address", words[0]), ErrorKind::invalid});
  return for_each({words[0]}, [&](access::Session& session, const Shared& one, const std::string&) {
    verbs::Change refused;
    refused.refuse(
        fmt::format("the priorities of {} come from a keepalived.conf: change them there, and import the "
                    "files of all servers again",
                    one.address));
    return is_imported(session.document(), one.together) ? std::move(refused)
                                                         : prefer_servers(session, one.id, split(words[1], ','), stays);
  });
}

int check(const Words& args) {
  Options options("relevo vip check ADDRESS WHAT...|none",
                  "What must be well on the server that has the address: 'process nginx', 'file /run/ready', 'command "
                  "LINE'. Where one fails another server takes it. These take the place of earlier ones.");
  Words words;
  if (const auto ended = options.words(2, 20).parse_or_end(args, words)) return *ended;
  Words typed(words.begin() + 1, words.end());
  // Treat an unquoted `process nginx` as one check.
  for (const auto* kind : {"process", "file", "command"})
    if (typed[0] == kind) typed = {relevo::join(typed, " ")};
  const auto scripts = typed == Words{"none"} ? Result<Words>(Words{}) : scripts_for(typed);
  if (!scripts) return print_error(scripts.error());
  auto session = open_servers();
  if (!session) return print_error(session.error());
  const auto all = addresses_in(*session);
  const auto* found = find_address(all, words[0]);
  if (found == nullptr) return print_error({words[0] + " is not shared", ErrorKind::not_found});
  const auto id = moving_id(session->document(), found->id);
  if (is_imported(session->document(), id))
    return print_error({"the checks of " + words[0] + " come from a keepalived.conf", ErrorKind::invalid},
                       "change them there, and type 'relevo import keepalived' with the files of all servers again");
  if (const int code = begin_checks(*session, id, *scripts); code != exit_ok) return code;
  return show({});
}

/// Runs `relevo vip return`, which removes the constraints of `release` and `take`.
int give_back(const Words& args) {
  Options options("relevo vip return [ADDRESS]", "Ends what 'release' and 'take' began.");
  Words words;
  if (const auto ended = options.words(0, 1).parse_or_end(args, words)) return *ended;
  return for_each(words, [](access::Session& session, const Shared& one, const std::string&) {
    return verbs::release({session.document(), false, true}, {one.id});
  });
}

/// Stops and deletes a virtual IP. `is_last` means that its group has no other address. Returns the exit code.
int take_away(access::Session& session, const Shared& shared, bool is_last) {
  const auto instance = instance_of(session.document(), shared.together);
  // Removing the last address of an imported instance removes its whole group, including the routes.
  const auto id = !instance.empty() && is_last ? shared.together : shared.id;
  const auto step = [&session](const std::function<int()>& work) {
    if (const int code = work(); code != exit_ok) return code;
    const auto again = session.refresh();
    return again ? exit_ok : print_error(again.error());
  };
  const auto write = [&session](const std::function<void(verbs::Draft&)>& edit) {
    verbs::Draft draft(session.document());
    edit(draft);
    return send(session, draft);
  };
  int code = exit_ok;
  // Stop the resource while its definition still exists. A single group member is not disabled, because that would
  // also stop the later members. The cluster stops it as an orphan after it is deleted.
  if (id == shared.together)
    code = step([&] { return send(session, verbs::disable({session.document(), false, true}, {id})); });
  else if (!instance.empty())
    code = step([&] { return write([&](verbs::Draft& draft) { forget_address(draft, instance, id); }); });
  if (code == exit_ok && is_last && !shared.checks.empty())
    code = step([&] { return begin_checks(session, shared.together, {}); });
  if (code == exit_ok)
    code = step([&] { return send(session, verbs::remove({session.document(), false, true}, {id})); });
  if (code == exit_ok && is_last && !instance.empty())
    code = write([&](verbs::Draft& draft) { forget_import(draft, instance); });
  return code;
}

int remove(const Words& args) {
  Options options("relevo vip remove ADDRESS", "Nobody has the address any more.");
  Words words;
  if (const auto ended = options.words(1, 1).parse_or_end(args, words)) return *ended;
  auto session = open_servers();
  if (!session) return print_error(session.error());
  const auto all = addresses_in(*session);
  const auto* found = find_address(all, words[0]);
  if (found == nullptr) return print_error({words[0] + " is not shared", ErrorKind::not_found});
  const auto moves_with_it = [&](const Shared& one) { return one.together == found->together; };
  const int code = take_away(*session, *found, std::count_if(all.begin(), all.end(), moves_with_it) == 1);
  if (code == exit_ok) say("{}: nobody has it any more", found->address);
  return code;
}

}  // namespace

void warn_if_fencing_blocks(access::Session& session) {
  const auto cluster = view::build(session.document(), session.snapshot(), io::local_now());
  if (cluster && cluster->fencing_enabled && !cluster->has_fence_device)
    print_warning(
        "fencing is enabled, but the cluster has no fence device, so resources may not start or fail over. Create a "
        "device with 'pcs stonith create', or run 'pcs property set stonith-enabled=false'");
}

int run(const Words& args) {
  static const std::array<std::pair<const char*, int (*)(const Words&)>, 10> commands = {{{"add", add},
                                                                                          {"check", check},
                                                                                          {"invite", invite},
                                                                                          {"join", join_others},
                                                                                          {"release", release},
                                                                                          {"take", take},
                                                                                          {"prefer", prefer},
                                                                                          {"return", give_back},
                                                                                          {"repair", repair},
                                                                                          {"remove", remove}}};
  if (args.empty() || args[0].starts_with("--json")) return show(args);
  for (const auto& [name, command] : commands)
    if (args[0] == name) return command({args.begin() + 1, args.end()});
  const bool asks = args[0] == "--help" || args[0] == "-h" || args[0] == "help";
  Words known;
  for (const auto& [name, command] : commands) known.emplace_back(name);
  if (!asks) (void)print_usage_error(fmt::format("'{}' is no word for this{}", args[0], verbs::guess(args[0], known)));
  say("Usage: relevo vip                      who has which address\n"
      "       relevo vip add ADDRESS          share one; prints the line for the next server\n"
      "       relevo vip invite               the same line again, for one more server\n"
      "       relevo vip join LINE            typed there\n"
      "       relevo vip release|take [ADDRESS] [SERVER]   this server, or that one, gives it away or takes it\n"
      "       relevo vip return [ADDRESS]     both of these end\n"
      "       relevo vip prefer ADDRESS SERVER,SERVER   who should have it\n"
      "       relevo vip check ADDRESS 'process nginx'  what must be well there; 'none' ends that\n"
      "       relevo vip remove ADDRESS\n"
      "       relevo vip repair               correct the cluster properties that earlier releases set\n"
      "       relevo vip apply [SERVER=]FILE...         do what these keepalived.conf say");
  return asks ? exit_ok : exit_usage;
}

}  // namespace relevo::cli::vip
