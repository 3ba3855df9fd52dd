// Applies an import to the cluster: runs the preflight checks, stops keepalived, commits the resources and verifies
// that they start. After a failure, the error states what has changed and how to recover.
#include "cli/import/keepalived/apply.hpp"

#include <algorithm>
#include <ctime>
#include <future>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/import/keepalived/balancing.hpp"
#include "cli/import/keepalived/import_change.hpp"
#include "cli/import/keepalived/preflight.hpp"
#include "cli/import/keepalived/rollback.hpp"
#include "cli/import/keepalived/script_inspection.hpp"
#include "cli/import/keepalived/timers.hpp"
#include "cli/reports/vip_status.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/resource_location.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/import_checks.hpp"
#include "common/message/codes/keepalived.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/priorities.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::cli::keepalived {
namespace {

/// Waits until all resources are active and their placement is unchanged for `required_polls` consecutive polls.
/// Gives up after about 15 s. Returns the resources that are not active on any node.
///
/// An address starts only after a tracker has published a score. The first node to publish is not always the
/// preferred one, so the first placement may not be final.
std::vector<std::string> wait_until_stable(session::Session& session, const std::vector<std::string>& resources,
                                           int required_polls) {
  constexpr int tries = 150;
  std::vector<std::vector<std::string>> before;
  std::vector<std::string> inactive;
  for (int i = 0, stable_polls = 0; i < tries && stable_polls < required_polls && session.refresh(); ++i) {
    std::vector<std::vector<std::string>> now;
    inactive.clear();
    for (const auto& id : resources) {
      now.push_back(session::nodes_of(session, id));
      if (now.back().empty()) inactive.push_back(id);
    }
    stable_polls = inactive.empty() && now == before ? stable_polls + 1 : 0;
    before = std::move(now);
    pause_for(poll_interval);
  }
  return inactive;
}

Status commit_import(session::Session& session, std::vector<cib::Operation> operations) {
  session::CommitOptions commit_options;
  commit_options.client = "import";
  return session.commit(std::move(operations), commit_options);
}

/// Returns the names of the nodes that report a running keepalived.
std::vector<std::string> nodes_running_keepalived(const ImportPlan& plan, const Reports& reports) {
  std::vector<std::string> out;
  for (const auto& [node, report] : reports) {
    const auto server = std::find_if(plan.node_files.begin(), plan.node_files.end(),
                                     [&node = node](const NodeFile& one) { return one.node == node; });
    if (report.runs_keepalived) out.push_back(server == plan.node_files.end() ? node : server->name);
  }
  return out;
}

/// Returns the node on which keepalived holds each instance. An instance that several nodes hold is omitted.
Holders holders_in(const Reports& reports) {
  Holders holders{{}, WallTime{std::time(nullptr)}};
  std::set<std::string> duplicates;
  for (const auto& [node, report] : reports)
    for (const auto& instance : report.holds)
      if (!holders.nodes.emplace(instance, node).second) duplicates.insert(instance);
  for (const auto& instance : duplicates) holders.nodes.erase(instance);
  return holders;
}

/// Returns an error if keepalived cannot be stopped safely, because an address or a service could be lost.
Status check_take_over(const ImportPlan& plan, const Reports& reports) {
  // Load balancing is configured, but load_balancing_config() produced no configuration for the cluster to run.
  for (const auto& server : plan.node_files)
    if (const auto& balancing = server.configuration.load_balancing;
        balancing && server.configuration.balancing_config.empty())
      return fail(ErrorKind::invalid, msg::keepalived::takeover_stops_load_balancing(to_string(*balancing)));
  for (const auto& server : plan.node_files) {
    if (!reports.contains(node_of(plan, server.name)))
      return fail(ErrorKind::invalid, msg::keepalived::takeover_node_offline(server.name));
    // An include may match no file, but only the node itself can confirm that.
    const auto& report = reports.at(node_of(plan, server.name));
    const auto& missing = server.configuration.missing_includes;
    for (std::size_t i = 0; i < missing.size(); ++i)
      if (!report.has_inspected || report.problems.contains(fmt::format("include:{}", i)))
        return fail(ErrorKind::invalid, msg::keepalived::takeover_include_missing(to_string(missing[i].at)));
  }
  for (const auto& [server, report] : reports)
    if (has_broken_program(report)) return fail(ErrorKind::invalid, msg::keepalived::takeover_program_broken(server));
  return {};
}

/// Returns whether each online candidate has published either a score for the service or the reason why it has none.
bool have_all_published(const cib::Document& document, const ImportPlan& plan, const Reports& reports,
                        const Service& service) {
  const auto id = sanitize_id(service.name);
  const auto scores = edit::vip::transient_attribute_values(document, vip_score::attribute_of(id));
  const auto reasons =
      edit::vip::transient_attribute_values(document, vip_score::reasons_of(vip_score::import_tracker));
  return std::all_of(service.candidates.begin(), service.candidates.end(), [&](const Candidate& candidate) {
    const auto node = node_of(plan, candidate.node_name);
    const auto why = reasons.find(node);
    return !reports.contains(node) || scores.contains(node) ||
           (why != reasons.end() && vip_score::read_reasons(why->second).contains(id));
  });
}

/// Configures the tracker without the addresses, and waits for the nodes to publish their scores.
/// Errors: no node is eligible for one of the services, or the cluster cannot be read or changed.
///
/// The scores must exist before the addresses do. Otherwise the first node to publish would get an address, and with
/// nopreempt it would keep it.
Status wait_for_scores(session::Session& session, const ImportPlan& plan, const Reports& reports, ImportScope scope) {
  constexpr int tries = 150, tries_for_remaining = 50;
  // A stale score from an earlier instance of the same name would be mistaken for a new result.
  for (const auto& service : plan.services)
    if (const auto id = sanitize_id(service.name); !edit::vip::is_imported(session.document(), id))
      delete_node_attribute(session, vip_score::attribute_of(id));
  auto checks = build_import_change(session.document(), plan, scope);
  if (!checks.operations.empty())
    if (const auto sent = commit_import(session, std::move(checks.operations)); !sent) return sent;
  // Wait up to 15 s in total. Once every service has an eligible node, wait at most 5 s for the remaining nodes.
  std::string missing;
  for (int i = 0, waited = 0; i < tries && waited < tries_for_remaining; ++i) {
    if (const auto read = session.refresh(); !read) return read;
    missing.clear();
    bool is_complete = true;
    for (const auto& service : plan.services) {
      if (!is_importable(service)) continue;
      if (edit::vip::transient_attribute_values(session.document(), vip_score::attribute_of(sanitize_id(service.name)))
              .empty())
        missing = service.name;
      is_complete = is_complete && have_all_published(session.document(), plan, reports, service);
    }
    if (is_complete && (missing.empty() || scope == ImportScope::checks)) break;
    waited += missing.empty() ? 1 : 0;
    pause_for(poll_interval);
  }
  return missing.empty() ? Status{} : fail(msg::keepalived::no_eligible_node(missing));
}

/// Waits for the scores and then stops keepalived on all nodes. On success, no node holds the addresses.
/// If either step fails, the import is reverted. `original` is the CIB before the import.
Status stop_keepalived_or_revert(session::Session& session, const cib::Document& original, Preflight& preflight,
                                 const ImportPlan& plan, const Reports& reports) {
  if (const auto ready = wait_for_scores(session, plan, reports, ImportScope::checks_without_notify); !ready) {
    if (const auto undone = undo_import(session, original, plan); !undone)
      return fail(ready.error().kind,
                  msg::keepalived::takeover_cancelled_undo_failed(ready.error().reason, undone.error().reason));
    return fail(ready.error().kind, msg::keepalived::takeover_cancelled(ready.error().reason));
  }
  if (const auto stopped = preflight.stop_keepalived(); !stopped)
    return pass(roll_back(session, original, plan, preflight, reports, stopped.error()));
  return {};
}

/// Returns an error unless the cluster now provides everything that keepalived provided.
Status verify_take_over(session::Session& session, const ImportPlan& plan, const std::vector<std::string>& resources) {
  if (auto started = verify_started(session, resources); !started) return started;
  const auto servers = nodes_missing_load_balancer(session, plan);
  return servers.empty() ? Status{} : fail(msg::keepalived::load_balancing_not_started(join(servers, ", ")));
}

/// Returns a new address of the plan at which another host already responds, with the responder in parentheses.
/// Returns an empty string if there is none. The result is meaningful only if no node runs keepalived.
std::string address_in_use(session::Session& session, const ImportPlan& plan) {
  std::set<std::string> known;
  for (const auto& status : reports::vip_statuses(session)) known.insert(status.address);
  std::vector<Address> added;
  for (const auto& service : plan.services)
    for (const auto& address : service.addresses)
      if (const auto ip = parse_ip(address.ip); ip && !known.contains(address.ip)) added.push_back(*ip);
  // The probe of a free address lasts until its timeout, so 1,000 probes in sequence would take over a minute.
  constexpr std::size_t parallel_probes = 50;
  const auto probe = session::address_checker("");
  for (std::size_t first = 0; first < added.size(); first += parallel_probes) {
    std::map<Address, std::future<edit::AddressProbeResult>> results;
    for (auto i = first; i < std::min(first + parallel_probes, added.size()); ++i)
      results[added[i]] = std::async(probe, edit::AddressRequest{added[i], "", std::nullopt});
    // A gateway may answer for any address outside the local subnets.
    for (auto& [ip, result] : results)
      if (const auto facts = result.get(); !facts.responder_mac.empty() && facts.interface_error.empty())
        return fmt::format("{} ({})", ip_text(ip), facts.responder_mac);
  }
  return {};
}

/// Prints the findings that the preflight checks have added to the plan.
void print_findings(const std::vector<Finding>& findings, const ImportOptions& settings) {
  if (settings.as_json) return;
  for (const auto& finding : findings) {
    const auto escape = [](std::string_view text) { return escape_control_characters(std::string(text)); };
    const auto line = msg::general::context(to_string(finding.at), finding.message.map_verbatim(escape));
    if (finding.kind == Finding::Kind::error)
      (void)print_error(Error(line));
    else
      finding.kind == Finding::Kind::note ? print_line(line.text()) : print_warning(line);
  }
}

/// Runs the preflight checks. Fails if a script on a node depends on keepalived.
Result<Reports> inspect_nodes(Preflight& preflight, ImportPlan& plan, const ImportOptions& settings) {
  auto reports = preflight.collect_reports();
  if (!reports) return reports;
  const auto findings = reported_script_findings(plan, *reports);
  plan.findings.add(findings);
  print_findings(findings.list(), settings);
  if (findings.has_errors()) return fail(ErrorKind::invalid, msg::import_checks::scripts_refused());
  return reports;
}

/// Inspects the scripts of the other nodes for an import that changes nothing. They may have been edited, or their
/// node may have joined after the last import.
Status inspect_nodes_again(session::Session& session, ImportPlan& plan, const ImportOptions& settings) {
  const auto has_remote_scripts = [&](const NodeFile& one) {
    return one.node != session.snapshot().local_node && calls_script_files(plan, one);
  };
  if (!session.live() || !session.snapshot().quorate || std::ranges::none_of(plan.node_files, has_remote_scripts))
    return {};
  Preflight preflight(session, plan);
  const auto reports = inspect_nodes(preflight, plan, settings);
  return reports ? Status{} : pass(reports.error());
}

/// Prints the error, and with --json also the plan. Returns the exit code.
int fail_import(const Error& error, const ImportPlan& plan, const ImportOptions& settings) {
  if (settings.as_json) print_json(plan_json(plan, false));
  return print_error(error);
}

}  // namespace

int finish_import(const ImportPlan& plan, const ImportOptions& settings, bool changed, const std::string& message) {
  if (settings.as_json)
    print_json(plan_json(plan, changed));
  else
    print_line(message);
  return exit_ok;
}

/// Adjusts the heartbeat timers in cluster.conf to the plan's advert_int. Returns whether the file was changed.
///
/// The timers affect only how quickly a failure is detected. They are therefore set after the addresses have started,
/// and an error is only a warning.
bool apply_heartbeat_interval(const ImportPlan& plan) {
  const auto done = set_heartbeat_interval(wanted_heartbeat_interval(plan.services));
  if (!done) print_warning(msg::keepalived::heartbeat_interval_unchanged(done.error().reason));
  return done.value_or(false);
}

int apply_import(session::Session& session, ImportPlan plan, const ImportOptions& settings) {
  const std::string no_change_message = "Nothing to do: the cluster configuration already matches these files.";
  if (session.live()) plan.read_host_facts = session::local_host_facts();
  auto wanted = build_import_change(session.document(), plan);
  for (const auto& refusal : wanted.conflicts) (void)print_error({refusal, ErrorKind::invalid});
  if (!wanted.conflicts.empty()) return exit_failed;
  for (const auto& warning : wanted.warnings) print_warning(warning);
  if (wanted.operations.empty() && !settings.take_over) {
    if (const auto inspected = inspect_nodes_again(session, plan, settings); !inspected)
      return fail_import(inspected.error(), plan, settings);
    const bool changed = session.live() && apply_heartbeat_interval(plan);
    return finish_import(plan, settings, changed, changed ? "Done." : no_change_message);
  }
  // A CIB file has no nodes to check, so the change is written directly.
  if (!session.live()) {
    const auto done = commit_import(session, std::move(wanted.operations));
    return done ? finish_import(plan, settings, true, "Done.") : print_error(done.error());
  }

  if (!session.snapshot().quorate && edit::node_names(session.document()).size() > 1)
    return fail_import({msg::keepalived::no_quorum(session.snapshot().quorum_reason), ErrorKind::invalid}, plan,
                       settings);
  const bool is_first = !edit::id_exists(session.document(), vip_score::import_tracker);
  const bool is_new = has_new_address(session.document(), plan);
  std::vector<std::string> stopped;  // the nodes on which keepalived was running
  Reports before;
  const auto original = session.document().clone();
  // Once keepalived has been stopped, every failure must roll back, or no node would hold the addresses.
  const auto fail_and_roll_back = [&](Preflight& preflight, const Error& cause) {
    return fail_import(stopped.empty() ? cause : roll_back(session, original, plan, preflight, before, cause), plan,
                       settings);
  };
  {
    // The destructor removes the temporary preflight resource at the end of this block.
    Preflight preflight(session, plan);
    const auto reports = inspect_nodes(preflight, plan, settings);
    if (!reports) return fail_import(reports.error(), plan, settings);
    before = *reports;
    std::vector<Finding> new_findings;
    plan = apply_preflight_results(std::move(plan), *reports, new_findings);
    print_findings(new_findings, settings);
    if (const auto forbidden = forbidden_program(plan, *reports); !forbidden.empty())
      return fail_import({msg::keepalived::nothing_changed(forbidden), ErrorKind::invalid}, plan, settings);
    stopped = nodes_running_keepalived(plan, *reports);
    if (!stopped.empty() && !settings.take_over) {
      const auto where = join(stopped, ", ");
      if (settings.as_json) print_json(plan_json(plan, false));
      return print_error(Error(msg::keepalived::still_running(where)), msg::keepalived::hint_take_over());
    }
    if (const auto taken = stopped.empty() ? address_in_use(session, plan) : ""; !taken.empty()) {
      if (settings.as_json) print_json(plan_json(plan, false));
      return print_error(Error(msg::keepalived::address_in_use(taken)), msg::keepalived::hint_address_in_use());
    }
    if (!stopped.empty()) {
      if (const auto allowed = check_take_over(plan, *reports); !allowed)
        return fail_import(allowed.error(), plan, settings);
      if (const auto done = stop_keepalived_or_revert(session, original, preflight, plan, *reports); !done)
        return fail_import(done.error(), plan, settings);
    } else if (has_new_address(session.document(), plan)) {
      (void)wait_for_scores(session, plan, *reports,
                            ImportScope::checks);  // an address without a node is reported below
    }
    // Compute the change again, because the preflight results have changed both the plan and the CIB.
    if (const auto read = session.refresh(); !read) return fail_and_roll_back(preflight, read.error());
    wanted = build_import_change(session.document(), plan, ImportScope::all,
                                 stopped.empty() ? Holders{} : holders_in(*reports));
    if (wanted.operations.empty() && stopped.empty()) {
      const auto verified = settings.take_over ? verify_take_over(session, plan, wanted.resources) : Status{};
      return verified ? finish_import(plan, settings, false, no_change_message)
                      : fail_import(verified.error(), plan, settings);
    }
    if (!wanted.operations.empty())
      if (const auto done = commit_import(session, std::move(wanted.operations)); !done)
        return fail_and_roll_back(preflight, done.error());
  }
  // During its first 3 s, a tracker lets a preferred node take an address even with nopreempt. Wait longer in that
  // case, so that nopreempt is in effect when the command returns. The counts are polls of 100 ms.
  const bool nopreempt = std::any_of(plan.services.begin(), plan.services.end(),
                                     [](const Service& one) { return one.candidates.front().nopreempt; });
  constexpr int default_polls = 14, nopreempt_polls = 32;
  const auto not_started =
      wait_until_stable(session, wanted.resources, is_new && nopreempt ? nopreempt_polls : default_polls);
  for (const auto& id : settings.take_over ? std::vector<std::string>() : not_started)
    print_warning(msg::keepalived::resource_not_yet_active(id));
  // An IPv6 address takes about one second longer to start than the other members of its group.
  constexpr Duration start_timeout = std::chrono::seconds(10);
  (void)session.client().wait_idle(start_timeout);
  if (const auto verified = settings.take_over ? verify_take_over(session, plan, wanted.resources) : Status{};
      !verified) {
    Preflight preflight(session, plan);
    return fail_and_roll_back(preflight, verified.error());
  }
  // The addresses have started, so remove the temporary constraints that kept them on their previous nodes.
  if (!stopped.empty() && session.refresh())
    if (auto last = build_import_change(session.document(), plan); !last.operations.empty())
      (void)commit_import(session, std::move(last.operations));
  if (session.refresh())
    for (const auto& server : nodes_missing_load_balancer(session, plan))
      print_warning(msg::keepalived::load_balancing_inactive(server));
  reports::warn_if_fencing_blocks(session);
  (void)apply_heartbeat_interval(plan);
  if (!stopped.empty() && !settings.as_json)
    say("keepalived was stopped and disabled on {}. To roll back, run 'relevo vip remove ADDRESS' for each virtual IP, "
        "and then 'systemctl enable --now keepalived' on each node.",
        join(stopped, ", "));
  if (is_first && !settings.as_json)
    say("Warning: if the nodes lose contact, both sides hold the virtual IP (split-brain), as with keepalived. To run "
        "it only in a partition that has quorum, run 'relevo resource meta RESOURCE requires=quorum'.");
  const int code = finish_import(plan, settings, true, "The import is complete. Status of the virtual IPs:");
  if (settings.as_json) return code;
  auto current = cluster_admin::open_cluster();
  if (!current) return print_error(current.error());
  reports::print_vip_status(*current);
  return exit_ok;
}

}  // namespace relevo::cli::keepalived
