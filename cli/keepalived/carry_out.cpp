// Applies an import to the cluster: runs the preflight checks, stops keepalived, commits the resources and verifies
// that they start. After a failure, the error states what has changed and how to recover.
#include "cli/keepalived/carry_out.hpp"

#include <algorithm>
#include <ctime>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/access/surroundings.hpp"
#include "cli/keepalived/balancing.hpp"
#include "cli/keepalived/outcome.hpp"
#include "cli/keepalived/scouting.hpp"
#include "cli/keepalived/speed.hpp"
#include "cli/keepalived/takeover.hpp"
#include "cli/pcs/where.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/vip/checks.hpp"
#include "cli/vip/shown.hpp"
#include "cli/vip/standing.hpp"
#include "cli/vip/vip.hpp"
#include "common/base/text.hpp"
#include "common/base/worth.hpp"

namespace relevo::cli::keepalived {
namespace {

/// Waits until all resources are active and their placement is unchanged for `calm_enough` consecutive polls.
/// Gives up after about 15 s. Returns the resources that are not active on any node.
///
/// An address starts only after a tracker has published a score. The first node to publish is not always the
/// preferred one, so the first placement may not be final.
std::vector<std::string> wait_until_held(access::Session& session, const std::vector<std::string>& resources,
                                         int calm_enough) {
  constexpr int tries = 150;
  std::vector<std::vector<std::string>> before;
  std::vector<std::string> without;
  for (int i = 0, calm = 0; i < tries && calm < calm_enough && session.refresh(); ++i) {
    std::vector<std::vector<std::string>> now;
    without.clear();
    for (const auto& id : resources) {
      now.push_back(pcs::nodes_of(session, id));
      if (now.back().empty()) without.push_back(id);
    }
    calm = without.empty() && now == before ? calm + 1 : 0;
    before = std::move(now);
    pause_for(a_moment);
  }
  return without;
}

Status send(access::Session& session, std::vector<cib::Operation> operations) {
  access::Manner manner;
  manner.client = "import";
  return session.commit(std::move(operations), manner);
}

/// Returns the names of the nodes that report a running keepalived.
std::vector<std::string> with_keepalived(const Plan& plan, const Reports& reports) {
  std::vector<std::string> out;
  for (const auto& [node, report] : reports) {
    const auto server = std::find_if(plan.servers.begin(), plan.servers.end(),
                                     [&node = node](const Server& one) { return one.node == node; });
    if (report.runs_keepalived) out.push_back(server == plan.servers.end() ? node : server->name);
  }
  return out;
}

/// Returns the node on which keepalived holds each instance. An instance that several nodes hold is omitted.
Holders holders_in(const Reports& reports) {
  Holders holders{{}, WallTime{std::time(nullptr)}};
  std::set<std::string> twice;
  for (const auto& [node, report] : reports)
    for (const auto& instance : report.holds)
      if (!holders.nodes.emplace(instance, node).second) twice.insert(instance);
  for (const auto& instance : twice) holders.nodes.erase(instance);
  return holders;
}

/// Returns an error if keepalived cannot be stopped safely, because an address or a service could be lost.
Status may_take_over(const Plan& plan, const Reports& reports) {
  // Load balancing is configured, but balancing_part() produced no configuration for the cluster to run.
  for (const auto& server : plan.servers)
    if (const auto& balancing = server.configuration.load_balancing;
        balancing && server.configuration.balancing.empty())
      return fail(ErrorKind::invalid,
                  "{}: keepalived also balances load, which would end with it. Nothing was changed. Have it do that "
                  "alone: on each server, last on the one with the address, write DAEMON_ARGS=\"--check\" into "
                  "/etc/default/keepalived and type 'systemctl restart keepalived'. Then import without --take-over",
                  to_string(*balancing));
  for (const auto& server : plan.servers) {
    if (!reports.contains(node_of(plan, server.name)))
      return fail(ErrorKind::invalid,
                  "{} is offline, so keepalived cannot be stopped there. Nothing was changed. Run 'relevo cluster "
                  "start' on that node, and repeat the import",
                  server.name);
    if (const auto& missing = server.configuration.missing_include)
      return fail(ErrorKind::invalid,
                  "{}: the included file is missing, so its addresses would be lost. Nothing was changed. Copy the "
                  "file to this host, or remove the include",
                  to_string(*missing));
  }
  for (const auto& [server, report] : reports)
    if (has_broken_program(report))
      return fail(ErrorKind::invalid,
                  "a check or script cannot run on {} (see above): mend it, or take it out of the file. Nothing was "
                  "changed, and keepalived goes on",
                  server);
  return {};
}

/// Returns whether each online candidate has published either a score for the service or the reason why it has none.
bool have_all_answered(const cib::Document& document, const Plan& plan, const Reports& reports,
                       const Service& service) {
  const auto id = plain_name(service.name);
  const auto worths = vip::published(document, worth::attribute_of(id));
  const auto reasons = vip::published(document, worth::reasons_of(worth::import_tracker));
  return std::all_of(service.candidates.begin(), service.candidates.end(), [&](const Candidate& candidate) {
    const auto node = node_of(plan, candidate.server);
    const auto why = reasons.find(node);
    return !reports.contains(node) || worths.contains(node) ||
           (why != reasons.end() && worth::read_reasons(why->second).contains(id));
  });
}

/// Configures the tracker without the addresses, and waits for the nodes to publish their scores.
/// Errors: no node is eligible for one of the services, or the cluster cannot be read or changed.
///
/// The scores must exist before the addresses do. Otherwise the first node to publish would get an address, and with
/// nopreempt it would keep it.
Status let_servers_look(access::Session& session, const Plan& plan, const Reports& reports, Extent extent) {
  constexpr int tries = 150, tries_for_others = 50;
  // A stale score from an earlier instance of the same name would be mistaken for a new result.
  for (const auto& service : plan.services)
    if (const auto id = plain_name(service.name); !vip::is_imported(session.document(), id))
      withdraw(session, worth::attribute_of(id));
  auto checks = take_over(session.document(), plan, extent);
  if (!checks.operations.empty())
    if (const auto sent = send(session, std::move(checks.operations)); !sent) return sent;
  // Wait up to 15 s in total. Once every service has an eligible node, wait at most 5 s for the remaining nodes.
  std::string missing;
  for (int i = 0, waited = 0; i < tries && waited < tries_for_others; ++i) {
    if (const auto read = session.refresh(); !read) return read;
    missing.clear();
    bool is_complete = true;
    for (const auto& service : plan.services) {
      if (!is_carried(service)) continue;
      if (vip::published(session.document(), worth::attribute_of(plain_name(service.name))).empty())
        missing = service.name;
      is_complete = is_complete && have_all_answered(session.document(), plan, reports, service);
    }
    if (is_complete && (missing.empty() || extent == Extent::checks)) break;
    waited += missing.empty() ? 1 : 0;
    pause_for(a_moment);
  }
  return missing.empty() ? Status{} : fail("no server may have {}: its checks fail", missing);
}

/// Waits for the scores and then stops keepalived on all nodes. On success, no node holds the addresses.
/// If either step fails, the import is reverted. `original` is the CIB before the import.
Status end_keepalived(access::Session& session, const cib::Document& original, Scouts& scouts, const Plan& plan,
                      const Reports& reports) {
  if (const auto ready = let_servers_look(session, plan, reports, Extent::silent_checks); !ready) {
    if (const auto undone = undo_import(session, original, plan); !undone)
      return fail(ready.error().kind,
                  "{}. keepalived is still running, but the import could not be rolled back: {}. Correct the cause and "
                  "repeat the import",
                  ready.error().message, undone.error().message);
    return fail(ready.error().kind, "{}. Nothing was taken over, and keepalived goes on", ready.error().message);
  }
  if (const auto ended = scouts.end_keepalived(); !ended)
    return pass(roll_back(session, original, plan, scouts, reports, ended.error()));
  return {};
}

/// Returns an error unless the cluster now provides everything that keepalived provided.
Status verify_take_over(access::Session& session, const Plan& plan, const std::vector<std::string>& resources) {
  if (auto started = verify_started(session, resources); !started) return started;
  const auto servers = without_balancing(session, plan);
  return servers.empty() ? Status{} : fail("load balancing has not started on {}", join(servers, ", "));
}

/// Returns a new address of the plan at which another host already responds, with the responder in parentheses.
/// Returns an empty string if there is none. The result is meaningful only if no node runs keepalived.
std::string taken_address(access::Session& session, const Plan& plan) {
  std::set<std::string> known;
  for (const auto& shared : vip::addresses_in(session)) known.insert(shared.address);
  const auto look = access::look_around("");
  for (const auto& service : plan.services)
    for (const auto& address : service.addresses)
      if (const auto ip = parse_ip(address.ip); ip && !known.contains(address.ip))
        if (const auto facts = look({*ip, "", std::nullopt}); !facts.answered_by.empty())
          return fmt::format("{} ({})", address.ip, facts.answered_by);
  return {};
}

/// Prints the error, and with --json also the plan. Returns the exit code.
int end_with(const Error& error, const Plan& plan, const Wishes& wishes) {
  if (wishes.as_json) print_json(plan_json(plan, false));
  return print_error(error);
}

}  // namespace

int finish(const Plan& plan, const Wishes& wishes, bool changed, const std::string& last_words) {
  if (wishes.as_json)
    print_json(plan_json(plan, changed));
  else
    print_line(last_words);
  return exit_ok;
}

/// Adjusts the heartbeat timers in cluster.conf to the plan's advert_int. Returns whether the file was changed.
///
/// The timers affect only how quickly a failure is detected. They are therefore set after the addresses have started,
/// and an error is only a warning.
bool follow_speed(const Plan& plan) {
  const auto done = set_pace(wanted_pace(plan.services));
  if (!done) print_warning("the servers look after each other as often as before: " + done.error().message);
  return done.value_or(false);
}

int carry_out(access::Session& session, Plan plan, const Wishes& wishes) {
  const std::string nothing = "Nothing to do: all is as these files say.";
  auto wanted = take_over(session.document(), plan);
  for (const auto& refusal : wanted.refusals) (void)print_error({refusal, ErrorKind::invalid});
  if (!wanted.refusals.empty()) return exit_failed;
  if (wanted.operations.empty() && !wishes.take_over) {
    const bool changed = session.live() && follow_speed(plan);
    return finish(plan, wishes, changed, changed ? "Done." : nothing);
  }
  // A CIB file has no nodes to check, so the change is written directly.
  if (!session.live()) {
    const auto done = send(session, std::move(wanted.operations));
    return done ? finish(plan, wishes, true, "Done.") : print_error(done.error());
  }

  if (!session.snapshot().quorate && verbs::node_names(session.document()).size() > 1)
    return end_with({fmt::format("too few servers are there for a change ({}): nothing was changed. Start another one, "
                                 "then import again",
                                 session.snapshot().quorum_reason),
                     ErrorKind::invalid},
                    plan, wishes);
  const bool is_first = !verbs::id_exists(session.document(), worth::import_tracker);
  const bool is_new = has_new_address(session.document(), plan);
  std::vector<std::string> ended;  // the nodes on which keepalived was running
  Reports before;
  const auto original = session.document().clone();
  // Once keepalived has been stopped, every failure must roll back, or no node would hold the addresses.
  const auto give_back = [&](Scouts& scouts, const Error& cause) {
    return end_with(ended.empty() ? cause : roll_back(session, original, plan, scouts, before, cause), plan, wishes);
  };
  {
    // The destructor removes the temporary preflight resource at the end of this block.
    Scouts scouts(session, plan);
    const auto reports = scouts.look();
    if (!reports) return end_with(reports.error(), plan, wishes);
    before = *reports;
    std::vector<Finding> news;
    plan = fitted(std::move(plan), *reports, news);
    if (!wishes.as_json)
      for (const auto& finding : news) {
        const auto text = to_string(finding.at) + ": " + visible(finding.text);
        finding.kind == Finding::Kind::note ? print_line(text) : print_warning(text);
      }
    if (const auto forbidden = forbidden_program(plan, *reports); !forbidden.empty())
      return end_with({forbidden + ": nothing was changed", ErrorKind::invalid}, plan, wishes);
    ended = with_keepalived(plan, *reports);
    if (!ended.empty() && !wishes.take_over) {
      const auto where = join(ended, ", ");
      if (wishes.as_json) print_json(plan_json(plan, false));
      return print_error({fmt::format("keepalived still runs on {}, and two would manage one address: nothing was "
                                      "changed",
                                      where)},
                         "the same command with --take-over ends it there and goes on with its addresses");
    }
    if (const auto taken = ended.empty() ? taken_address(session, plan) : ""; !taken.empty()) {
      if (wishes.as_json) print_json(plan_json(plan, false));
      return print_error({fmt::format("{} answers on this network, and is on none of these servers: nothing was "
                                      "changed",
                                      taken)},
                         "where servers share it already, type the import on one of them. Where keepalived has it on a "
                         "server that has not joined yet, take --take-over and the files of all servers");
    }
    if (!ended.empty()) {
      if (const auto may = may_take_over(plan, *reports); !may) return end_with(may.error(), plan, wishes);
      if (const auto done = end_keepalived(session, original, scouts, plan, *reports); !done)
        return end_with(done.error(), plan, wishes);
    } else if (has_new_address(session.document(), plan)) {
      (void)let_servers_look(session, plan, *reports, Extent::checks);  // an address without a node is reported below
    }
    // Compute the change again, because the preflight results have changed both the plan and the CIB.
    if (const auto read = session.refresh(); !read) return give_back(scouts, read.error());
    wanted = take_over(session.document(), plan, Extent::all, ended.empty() ? Holders{} : holders_in(*reports));
    if (wanted.operations.empty() && ended.empty()) {
      const auto holds = wishes.take_over ? verify_take_over(session, plan, wanted.resources) : Status{};
      return holds ? finish(plan, wishes, false, nothing) : end_with(holds.error(), plan, wishes);
    }
    if (!wanted.operations.empty())
      if (const auto done = send(session, std::move(wanted.operations)); !done) return give_back(scouts, done.error());
  }
  // During its first 3 s, a tracker lets a preferred node take an address even with nopreempt. Wait longer in that
  // case, so that nopreempt is in effect when the command returns. The counts are polls of 100 ms.
  const bool stays = std::any_of(plan.services.begin(), plan.services.end(),
                                 [](const Service& one) { return one.candidates.front().nopreempt; });
  constexpr int moment = 14, until_kept = 32;
  const auto unheld = wait_until_held(session, wanted.resources, is_new && stays ? until_kept : moment);
  for (const auto& id : wishes.take_over ? std::vector<std::string>() : unheld)
    print_warning(
        fmt::format("nobody has {} yet. A check that must hold fails on every server, or is slow: try the "
                    "commands above by hand",
                    id));
  // An IPv6 address takes about one second longer to start than the other members of its group.
  constexpr Duration longest_start = std::chrono::seconds(10);
  (void)session.client().wait_idle(longest_start);
  if (const auto holds = wishes.take_over ? verify_take_over(session, plan, wanted.resources) : Status{}; !holds) {
    Scouts scouts(session, plan);
    return give_back(scouts, holds.error());
  }
  // The addresses have started, so remove the temporary constraints that kept them on their previous nodes.
  if (!ended.empty() && session.refresh())
    if (auto last = take_over(session.document(), plan); !last.operations.empty())
      (void)send(session, std::move(last.operations));
  if (session.refresh())
    for (const auto& server : without_balancing(session, plan))
      print_warning(fmt::format("keepalived balances no load on {}: 'pcs status' says why", server));
  vip::warn_if_fencing_blocks(session);
  (void)follow_speed(plan);
  if (!ended.empty() && !wishes.as_json)
    say("keepalived has ended on {} and does not start at boot any more. The way back: 'relevo vip remove ADDRESS', "
        "then "
        "'systemctl enable --now keepalived' on each server",
        join(ended, ", "));
  if (is_first && !wishes.as_json)
    say("When the network between the servers breaks, both sides have the address, as with keepalived. To have it only "
        "where most servers are: pcs resource meta RESOURCE requires=quorum");
  const int code = finish(plan, wishes, true, "Done. Who has which address:");
  return wishes.as_json ? code : vip::run({});
}

}  // namespace relevo::cli::keepalived
