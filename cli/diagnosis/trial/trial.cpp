// Connects the plan, the sandbox and the stored evidence.
#include "cli/diagnosis/trial/trial.hpp"

#include "cli/diagnosis/doctor/agents.hpp"
#include "cli/diagnosis/doctor/firewall.hpp"
#include "cli/diagnosis/doctor/listeners.hpp"
#include "cli/diagnosis/doctor/publication.hpp"
#include "cli/diagnosis/trial/plan/plan.hpp"
#include "cli/diagnosis/trial/sandbox/sandbox.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/support/resolve.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/doctor/check_options.hpp"
#include "resmgr/takeover/published_checks.hpp"
#include "resmgr/takeover/start_rules.hpp"

namespace relevo::cli::trial {
namespace {

using doctor::Clock;
using relevo::doctor::ResourceCheck;

scheduler::ClusterState current_state(const cib::Document& document) {
  const auto now = io::local_now();
  return scheduler::read_cluster_state(document, now.at, now.utc_offset);
}

/// A trial has no name server. If it fails after a query, the host resolves the names, and the trial runs again.
Outcome run_with_names(Order order, Clock::time_point deadline) {
  for (std::set<std::string> known;;) {
    order.time_limit_ms = std::max<std::int64_t>((deadline - Clock::now()) / 1ms, 1);
    auto outcome = run_isolated(order);
    if (outcome.obstacle != Obstacle::none || outcome.reason.empty()) return outcome;
    const auto count = order.host_entries.size();
    for (const auto& name : outcome.queried_names)
      if (known.insert(name).second && Clock::now() < deadline)
        for (const auto& address : resolve_name(name))
          order.host_entries.push_back(fmt::format("{} {} {}.", address, name, name));
    if (order.host_entries.size() == count && Clock::now() < deadline) return outcome;
  }
}

/// One trial on this node, with the static checks of the same moment.
struct Attempt {
  Plan plan;
  std::int64_t began_ms = 0;
  Outcome outcome{};
  std::map<std::string, relevo::doctor::ResourceFacts> facts{};

  void record(doctor::StoredStarts& starts, bool is_scheduled) {
    const auto at = began_ms / 1000;
    for (const auto& [id, obstacle] : plan.omitted) {
      takeover::record_obstacle(starts[id].evidence, obstacle);
      starts[id].tried_at = at;
    }
    bool is_reached = true;
    for (const auto& step : plan.order.steps) {
      auto& stored = starts[step.resource];
      stored.tried_at = at;
      const bool has_failed = step.resource == outcome.failed_resource;
      // A real start during the trial is the better evidence.
      if (!std::exchange(is_reached, is_reached && !has_failed) || facts[step.resource].is_active ||
          stored.evidence.at > at)
        continue;
      if (outcome.obstacle != Obstacle::none) {
        takeover::record_obstacle(stored.evidence, outcome.obstacle);
        continue;
      }
      // A trial can pass although a real start fails, so only an administrator's trial clears that failure.
      if (is_scheduled && !has_failed && stored.evidence.state == takeover::StartState::start_failed) continue;
      takeover::record_trial(stored.evidence, !has_failed, outcome.sought_peers, at);
      stored.history_ms = std::max(stored.history_ms, began_ms);
      stored.trial_error = has_failed ? outcome.reason : UserMessage();
      if (has_failed) continue;
      stored.stamp.clear();
      if (outcome.loaded.contains(step.resource)) stored.loaded = outcome.loaded[step.resource];
      const auto& coverage = facts[step.resource].service.coverage;
      stored.evidence.covered = coverage.is_inconclusive ? coverage.omitted : 0;
    }
  }

  [[nodiscard]] NodeReport report() const {
    if (outcome.obstacle != Obstacle::none)
      return {result::unchecked, msg::general::context(takeover::describe(outcome.obstacle), outcome.reason)};
    if (!outcome.reason.empty()) return {result::unchecked, outcome.reason, outcome.journal, outcome.failed_resource};
    if (!plan.omitted.empty()) return {result::unchecked, takeover::describe(plan.omitted.begin()->second)};
    if (!plan.order.steps.empty()) return {result::passed};
    return {result::skipped, facts.empty() ? msg::trial::not_eligible() : msg::trial::already_running()};
  }
};

Result<NodeReport> try_and_publish(const io::Root& root, const Request& request) {
  const auto deadline = Clock::now() + std::chrono::milliseconds(
                                           std::clamp<std::int64_t>(request.time_limit_ms, 1, max_time_limit / 1ms));
  if (!root.prefix.empty()) return fail(msg::trial::other_root());
  const auto lock = doctor::take_lock(root, "trial", deadline);
  const auto cib = doctor::read_local_cib(root);
  if (!cib.document || cib.node.empty()) return fail(cib.error);
  if (!lock) return fail(msg::trial::another_trial());
  const auto cluster = current_state(*cib.document);
  const auto node = find_node(cluster, cib.node);
  // Without the current configuration, the node cannot know which file systems are shared.
  if (!node || !cib.snapshot.synced || !cib.snapshot.quorate) return fail(msg::doctor::cluster_busy());
  const auto subject = find_subject(*cib.document, cluster, request.resource);
  if (!subject) return pass(subject.error());
  const auto work = doctor::plan_work(cib, cib.node);

  Attempt attempt{plan_trial(cluster, *node, *subject, work.scope.resources),
                  std::chrono::system_clock::now().time_since_epoch() / 1ms};
  const auto& steps = attempt.plan.order.steps;
  if (!steps.empty()) attempt.outcome = run_with_names(attempt.plan.order, deadline);

  // The resources may have moved meanwhile. A change of their settings makes the result worthless.
  const auto after = doctor::plan_work(doctor::read_local_cib(root), cib.node);
  std::vector<ResourceCheck> checks;
  for (const auto& one : work.scope.resources) {
    const auto index = find_resource(cluster, one.id);
    if ((!index || !subject->primitives.contains(*index)) && std::ranges::count(steps, one.id, &Step::resource) == 0)
      continue;
    const auto current = std::ranges::find(after.scope.resources, one.key, &ResourceCheck::key);
    if (current == after.scope.resources.end()) return fail(msg::trial::resource_changed(one.id));
    checks.push_back(*current);
  }
  const auto limit = Clock::now() + 40s;
  const auto listeners = doctor::find_listeners(after.scope.resources, after.virtual_addresses, limit);
  attempt.facts = doctor::check_resources(root, checks, 2, limit);
  const auto stored = doctor::update_starts(root, after.scope, Clock::now() + 30s,
                                            [&](auto& starts) { attempt.record(starts, request.is_scheduled); });
  const auto published = doctor::publish(
      root, {.record = doctor::results_of(after, attempt.facts),
             .listeners = listeners,
             .firewalls = doctor::read_service_firewalls(*cib.document, after.scope.resources, Clock::now() + 15s),
             .has_current_starts = stored.has_value()});
  if ((!stored || !published) && attempt.outcome.reason.empty())
    return fail(msg::trial::not_recorded(stored ? published.error().reason : stored.error().reason));
  return attempt.report();
}

/// Whether a failure is a defect also depends on the results that the other nodes have published.
void judge_failure(const doctor::LocalCib& cib, const std::string& node, NodeReport& report) {
  if (report.failed_resource.empty() || !cib.document) return;
  const auto cluster = current_state(*cib.document);
  const auto resource = find_resource(cluster, report.failed_resource);
  const auto index = find_node(cluster, node);
  if (resource && index && takeover::PublishedChecks(cluster).has_trial_defect(*resource, *index))
    report.result = result::failed;
}

}  // namespace

NodeReport run_here(const io::Root& root, const Request& request) {
  auto report = try_and_publish(root, request);
  if (!report) return {result::unchecked, report.error().reason};
  const auto cib = doctor::read_local_cib(root);
  judge_failure(cib, cib.node, *report);
  return *report;
}

std::map<std::string, NodeReport> run_on_nodes(const io::Root& root, const Request& request, const Strings& nodes) {
  const auto local = doctor::read_local_cib(root).node;
  doctor::Parallel<NodeReport>::Jobs jobs;
  for (const auto& node : nodes)
    jobs.emplace_back([=] {
      if (node == local) return run_here(root, request);
      const auto report =
          hostd::client::request_each(root, hostd::ops.run_trial, {{node, request}}).and_then([&](const auto& answers) {
            return answers.at(node);
          });
      return report ? *report : NodeReport{result::unchecked, msg::trial::request_failed(report.error().reason)};
    });
  doctor::Parallel<NodeReport> running(std::move(jobs), nodes.size(),
                                       Clock::now() + std::chrono::milliseconds(request.time_limit_ms) + 2min);
  std::map<std::string, NodeReport> reports;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    reports[nodes[i]] = running.take(i).value_or(NodeReport{result::unchecked, msg::doctor::no_answer()});
  const auto cib = doctor::read_local_cib(root);
  for (auto& [node, report] : reports) judge_failure(cib, node, report);
  return reports;
}

void run_scheduled(const io::Root& root) {
  using takeover::StartState;
  const auto deadline = Clock::now() + 4min;
  const auto cib = doctor::read_local_cib(root);
  const auto work = doctor::plan_work(cib, cib.node);
  const auto now = io::local_now().at.seconds;
  for (const auto& resource : work.scope.resources) {
    const auto interval = trial_interval(resource);
    if (interval == 0s || resource.is_active || Clock::now() > deadline) continue;
    const auto stored = doctor::read_starts(root, cib.node)[resource.id];
    if (stored.evidence.state == StartState::outdated ||
        (stored.tried_at < now && now - stored.tried_at >= interval / 1s))
      (void)run_here(root, {.resource = resource.id, .is_scheduled = true});
  }
}

UserMessage describe(const std::string& resource, const NodeReport& report) {
  namespace text = msg::trial;
  if (report.result == result::passed) return text::passed(resource);
  if (report.result == result::skipped) return text::skipped(resource, report.reason);
  if (report.result == result::failed) return text::failed(resource, report.reason);
  return (report.failed_resource.empty() ? text::unchecked : text::failed_unconfirmed)(resource, report.reason);
}

}  // namespace relevo::cli::trial
