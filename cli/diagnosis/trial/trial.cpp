// Connects the plan, the sandbox and the stored evidence.
#include "cli/diagnosis/trial/trial.hpp"

#include <span>
#include <utility>

#include "cli/diagnosis/doctor/agents.hpp"
#include "cli/diagnosis/doctor/firewall.hpp"
#include "cli/diagnosis/doctor/listeners.hpp"
#include "cli/diagnosis/doctor/publication.hpp"
#include "cli/diagnosis/trial/overlap.hpp"
#include "cli/diagnosis/trial/plan/plan.hpp"
#include "cli/hostd/client/client.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/io/package_locks.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/model/trial_start.hpp"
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

/// The trial of one service on this node.
struct Attempt {
  Subject subject{};
  Plan plan{};
  Outcome outcome{};
  UserMessage error{};                  ///< why the attempt has nothing to record
  std::vector<ResourceCheck> checks{};  ///< the static checks that accompany it
  bool is_omitted = false;              ///< `outcome` is that of the previous trial

  [[nodiscard]] NodeReport report() const {
    if (!error.empty()) return {result::unchecked, error};
    if (outcome.obstacle != Obstacle::none)
      return {result::unchecked, msg::general::context(takeover::describe(outcome.obstacle), outcome.reason)};
    if (!outcome.reason.empty()) return {result::unchecked, outcome.reason, outcome.journal, outcome.failed_resource};
    if (!plan.omitted.empty()) return {result::unchecked, takeover::describe(plan.omitted.begin()->second)};
    if (!plan.order.steps.empty()) return {result::passed};
    return {result::skipped, checks.empty() ? msg::trial::not_eligible() : msg::trial::already_running()};
  }
};

/// The trials of one request on this node, with the static checks of the same moment.
class Round {
 public:
  Round(io::Root root, Request request) : root_(std::move(root)), request_(std::move(request)) {}

  /// Returns a report for `resource`, and then one for each of the others.
  Result<std::vector<NodeReport>> run() {
    auto basis = begin();
    if (!basis) return pass(basis.error());
    const auto& [cib, cluster, work, time_limit_ms] = *basis;
    start_resources(work.scope, time_limit_ms);
    // A command that waits for the lock gets its turn between two scheduled trials.
    if (request_.purpose == Purpose::schedule) lock_.reset();

    // The resources may have moved meanwhile.
    const auto after = doctor::plan_work(doctor::read_local_cib(root_), cib.node);
    for (auto& attempt : attempts_) select_checks(cluster, work.scope, after.scope, attempt);
    const auto published = check_and_publish(*cib.document, after);
    std::vector<NodeReport> reports;
    for (auto& attempt : attempts_) {
      if (!published && attempt.error.empty() && attempt.outcome.reason.empty())
        attempt.error = msg::trial::not_recorded(published.error().reason);
      reports.push_back(attempt.report());
    }
    return reports;
  }

  /// Implements try_files().
  Result<NodeReport> run_with(files::Snapshot files) {
    const auto basis = begin();
    if (!basis) return pass(basis.error());
    auto& attempt = attempts_.front();
    auto& order = attempt.plan.order;
    // Without the units, a trial says nothing about their files.
    if (!attempt.error.empty() || order.steps.empty() || !attempt.plan.omitted.empty()) return attempt.report();
    order.time_limit_ms = basis->time_limit_ms;
    order.is_expected_to_fail = needs_peers(doctor::read_starts(root_, basis->cib.node), order);
    order.files = std::move(files);
    attempt.outcome = order.is_expected_to_fail ? run_with_short_checks(order) : run_overlapping({order}).front();
    auto report = attempt.report();
    order.files = {};
    if (!report.failed_resource.empty() && !attempt.outcome.sought_peers &&
        run_overlapping({order}).front().reason.empty())
      report.result = result::failed;
    return report;
  }

 private:
  /// The state from which the trials are planned.
  struct Basis {
    doctor::LocalCib cib;
    scheduler::ClusterState cluster;
    doctor::LocalWork work;
    std::int64_t time_limit_ms = 0;  ///< what remains after the wait for the lock
  };

  /// Takes the lock of trials, and plans the attempts.
  Result<Basis> begin() {
    const auto deadline = Clock::now() + std::chrono::milliseconds(
                                             std::clamp<std::int64_t>(request_.time_limit_ms, 1, max_time_limit / 1ms));
    if (!root_.prefix.empty()) return fail(msg::trial::other_root());
    auto lock = doctor::take_lock(root_, "trial", deadline);
    auto cib = doctor::read_local_cib(root_);
    if (!cib.document || cib.node.empty()) return fail(cib.error);
    if (!lock) return fail(msg::trial::another_trial());
    lock_ = std::move(*lock);
    auto cluster = current_state(*cib.document);
    const auto node = find_node(cluster, cib.node);
    // Without the current configuration, the node cannot know which file systems are shared.
    if (!node || !cib.snapshot.synced || !cib.snapshot.quorate) return fail(msg::doctor::cluster_busy());
    auto work = doctor::plan_work(cib, cib.node);
    request_.others.insert(request_.others.begin(), request_.resource);
    for (const auto& name : request_.others) {
      const auto subject = find_subject(*cib.document, cluster, name);
      attempts_.push_back(subject ? Attempt{*subject, plan_trial(cluster, *node, *subject, work.scope.resources)}
                                  : Attempt{.error = subject.error().reason});
    }
    return Basis{std::move(cib), std::move(cluster), std::move(work),
                 std::max<std::int64_t>((deadline - Clock::now()) / 1ms, 1)};
  }

  /// Returns whether the previous trial of a unit has failed for want of another host.
  static bool needs_peers(const doctor::StoredStarts& starts, const Order& order) {
    return std::ranges::any_of(order.steps, [&](const Step& step) {
      return !step.units.empty() && starts.contains(step.resource) && starts.at(step.resource).needs_peers;
    });
  }

  /// How long a health check may take if it has failed before for want of another host.
  static constexpr std::int64_t short_check_ms = 5000;

  /// Takes the outcome from the previous trial if that needed another host, and nothing has changed since.
  static void omit_if_futile(doctor::StoredStarts& starts, Attempt& attempt) {
    const auto& steps = attempt.plan.order.steps;
    // An address can be shared with a service that passes.
    const bool is_unchanged = std::ranges::all_of(steps, [&](const Step& step) {
      return starts[step.resource].attempts > 0 || !relevo::doctor::address_parameter(step.type).empty();
    });
    const auto failed = std::ranges::find_if(steps, [&](const Step& step) {
      return starts[step.resource].evidence.has_failed && starts[step.resource].needs_peers;
    });
    if (!is_unchanged || failed == steps.end()) return;
    attempt.is_omitted = true;
    attempt.outcome = {.reason = msg::trial::not_repeated(starts[failed->resource].trial_error),
                       .failed_resource = failed->resource};
  }

  /// After a change, such a service may pass. It then needs no long wait for its health checks.
  static Outcome run_with_short_checks(const Order& order) {
    auto shortened = order;
    for (auto& step : shortened.steps)
      if (step.type == "healthcheck") step.timeout_ms = std::min(step.timeout_ms, short_check_ms);
    auto outcome = run_overlapping({shortened}).front();
    // A failure of another kind could be due to the short wait.
    return outcome.failed_resource.empty() || outcome.sought_peers ? outcome : run_overlapping({order}).front();
  }

  void start_resources(const doctor::StartScope& scope, std::int64_t time_limit_ms) {
    const bool may_omit = request_.purpose == Purpose::service_change;
    auto starts = may_omit ? doctor::update_starts(root_, scope, Clock::now() + 30s).value_or(doctor::StoredStarts())
                           : doctor::read_starts(root_, scope.node);
    began_ms_ = std::chrono::system_clock::now().time_since_epoch() / 1ms;
    std::vector<Attempt*> running;
    std::vector<Order> orders;
    for (auto& attempt : attempts_) {
      auto& order = attempt.plan.order;
      if (may_omit) omit_if_futile(starts, attempt);
      if (order.steps.empty() || attempt.is_omitted) continue;
      order.time_limit_ms = time_limit_ms;
      order.is_expected_to_fail = needs_peers(starts, order);
      if (may_omit && order.is_expected_to_fail) {
        attempt.outcome = run_with_short_checks(order);
        continue;
      }
      running.push_back(&attempt);
      orders.push_back(order);
    }
    if (orders.empty()) return;
    auto outcomes = run_overlapping(std::move(orders));
    for (std::size_t i = 0; i < running.size(); ++i) running[i]->outcome = std::move(outcomes[i]);
  }

  static void select_checks(const scheduler::ClusterState& cluster, const doctor::StartScope& before,
                            const doctor::StartScope& after, Attempt& attempt) {
    for (const auto& one : before.resources) {
      const auto index = find_resource(cluster, one.id);
      if ((!index || !attempt.subject.primitives.contains(*index)) &&
          std::ranges::count(attempt.plan.order.steps, one.id, &Step::resource) == 0)
        continue;
      // A change of the settings makes the result worthless.
      const auto current = std::ranges::find(after.resources, one.key, &ResourceCheck::key);
      if (current == after.resources.end()) {
        attempt.error = msg::trial::resource_changed(one.id);
        return;
      }
      attempt.checks.push_back(*current);
    }
  }

  Status check_and_publish(const cib::Document& document, const doctor::LocalWork& work) {
    std::vector<ResourceCheck> checks;
    for (const auto& attempt : attempts_)
      for (const auto& check : attempt.checks)
        if (std::ranges::count(checks, check.id, &ResourceCheck::id) == 0) checks.push_back(check);
    const auto extra_time = 2s * (std::ssize(attempts_) - 1);
    const auto limit = Clock::now() + 40s + extra_time;
    const auto listeners = doctor::find_listeners(work.scope.resources, work.virtual_addresses, limit);
    facts_ = doctor::check_resources(root_, checks, 2, limit);
    const auto stored = doctor::update_starts(root_, work.scope, Clock::now() + 30s + extra_time, [&](auto& starts) {
      for (const auto& attempt : attempts_)
        if (attempt.error.empty() && !attempt.is_omitted) record(attempt, starts);
    });
    const auto published = doctor::publish(
        root_, {.record = doctor::results_of(work, facts_),
                .listeners = listeners,
                .firewalls = doctor::read_service_firewalls(document, work.scope.resources, Clock::now() + 15s),
                .has_current_starts = stored.has_value()});
    return stored ? published : Status(pass(stored.error()));
  }

  [[nodiscard]] takeover::TrialResult result_of(const Attempt& attempt, doctor::StoredStarts& starts) const {
    const auto& steps = attempt.plan.order.steps;
    takeover::TrialResult trial{.at = began_ms_ / 1000,
                                .obstacle = attempt.outcome.obstacle,
                                .sought_peers = attempt.outcome.sought_peers,
                                .is_scheduled = request_.purpose == Purpose::schedule};
    const auto failed = std::ranges::find(steps, attempt.outcome.failed_resource, &Step::resource);
    if (failed == steps.end()) return trial;
    trial.failed_part = static_cast<std::size_t>(failed - steps.begin());
    // An upgrade or a deployment that began during the trial may have left the files incomplete.
    const auto has_changed = [&](const Step& step) { return starts[step.resource].changed_at >= trial.at; };
    if (trial.is_scheduled && (std::ranges::any_of(steps, has_changed) || io::is_package_manager_running()))
      trial.obstacle = Obstacle::cancelled;
    return trial;
  }

  void record(const Attempt& attempt, doctor::StoredStarts& starts) {
    const auto trial = result_of(attempt, starts);
    const auto count_attempt = [&](doctor::StoredStart& stored) {
      stored.tried_at = trial.at;
      ++stored.attempts;
      // The files are listed again, so that a repair in a new file is noticed too.
      if (!takeover::is_proven(stored.evidence)) stored.stamp.clear();
    };
    for (const auto& [id, obstacle] : attempt.plan.omitted) {
      takeover::record_obstacle(starts[id].evidence, obstacle);
      count_attempt(starts[id]);
    }
    const auto& steps = attempt.plan.order.steps;
    std::vector<takeover::StartEvidence> parts;
    parts.reserve(steps.size());
    for (const auto& step : steps) parts.push_back(starts[step.resource].evidence);
    const auto recorded = takeover::record_trial(parts, trial);
    const bool needs_peers =
        trial.failed_part && trial.sought_peers && !parts[*trial.failed_part].has_passed_without_peers;
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const auto& id = steps[i].resource;
      // The real start of a running resource is the better evidence.
      if (facts_[id].is_active) continue;
      auto& stored = starts[id];
      stored.evidence = parts[i];
      count_attempt(stored);
      if (trial.obstacle == Obstacle::none) stored.needs_peers = needs_peers;
      if (std::ranges::count(recorded, i) == 0) continue;
      stored.history_ms = std::max(stored.history_ms, began_ms_);
      stored.trial_error = attempt.outcome.reason;
      if (trial.failed_part) continue;
      stored.stamp.clear();
      if (attempt.outcome.loaded.contains(id)) stored.loaded = attempt.outcome.loaded.at(id);
      const auto& coverage = facts_[id].service.coverage;
      stored.evidence.covered = coverage.is_inconclusive ? coverage.omitted : 0;
    }
  }

  io::Root root_;
  Request request_;
  io::Fd lock_;
  std::vector<Attempt> attempts_;
  std::int64_t began_ms_ = 0;
  std::map<std::string, relevo::doctor::ResourceFacts> facts_;
};

/// Whether a failure is a defect also depends on the results that the other nodes have published.
void judge_failures(const io::Root& root, const std::string& node, std::vector<NodeReport>& reports) {
  if (std::ranges::all_of(reports, [](const NodeReport& one) { return one.failed_resource.empty(); })) return;
  const auto cib = doctor::read_local_cib(root);
  if (!cib.document) return;
  const auto cluster = current_state(*cib.document);
  const auto index = find_node(cluster, node.empty() ? cib.node : node);
  const takeover::PublishedChecks checks(cluster);
  for (auto& report : reports)
    if (const auto resource = find_resource(cluster, report.failed_resource);
        resource && index && checks.has_trial_defect(*resource, *index))
      report.result = result::failed;
}

/// Returns a report for each resource. A node of release 0.4.0 answers only for the first one of each request.
std::vector<NodeReport> run_on_node(const io::Root& root, const std::string& node, bool is_local,
                                    const Strings& resources, Duration time_limit) {
  // relevo-hostd ends a request after half an hour, so a request has no more trials than the node can start at once.
  const auto max_count = is_local ? resources.size() : time_limit > 10min ? 1 : model::max_overlapping_trials;
  std::vector<NodeReport> reports;
  while (reports.size() < resources.size()) {
    const auto rest = std::span(resources).subspan(reports.size());
    const auto names = rest.first(std::min(rest.size(), max_count));
    const Request request{names.front(), to_ms(time_limit), {names.begin() + 1, names.end()}};
    auto answer = is_local ? Result<NodeReport>(run_here(root, request))
                           : hostd::client::request_each(root, hostd::ops.run_trial, {{node, request}})
                                 .and_then([&](const auto& answers) { return answers.at(node); });
    if (!answer) {
      reports.resize(reports.size() + names.size(),
                     {result::unchecked, msg::trial::request_failed(answer.error().reason)});
      continue;
    }
    auto others = std::exchange(answer->others, {});
    reports.push_back(std::move(*answer));
    std::ranges::move(others, std::back_inserter(reports));
  }
  reports.resize(resources.size());
  return reports;
}

}  // namespace

NodeReport run_here(const io::Root& root, const Request& request) {
  auto answer = Round(root, request).run();
  auto reports = answer ? std::move(*answer)
                        : std::vector(request.others.size() + 1, NodeReport{result::unchecked, answer.error().reason});
  judge_failures(root, "", reports);
  auto first = reports.front();
  first.others.assign(reports.begin() + 1, reports.end());
  return first;
}

NodeReport try_files(const io::Root& root, const std::string& service, files::Snapshot files) {
  const auto report = Round(root, {.resource = service}).run_with(std::move(files));
  return report ? *report : NodeReport{result::unchecked, report.error().reason};
}

std::map<std::string, std::vector<NodeReport>> run_on_nodes(const io::Root& root, const Strings& resources,
                                                            Duration time_limit, const Strings& nodes) {
  using Reports = std::vector<NodeReport>;
  const auto local = doctor::read_local_cib(root).node;
  doctor::Parallel<Reports>::Jobs jobs;
  for (const auto& node : nodes)
    jobs.emplace_back([=] { return run_on_node(root, node, node == local, resources, time_limit); });
  // A trial can run twice: beside the others, and alone.
  doctor::Parallel<Reports> running(
      std::move(jobs), nodes.size(),
      Clock::now() + time_limit * (2 * std::ssize(resources) - 1) + 2min * std::ssize(resources));
  std::map<std::string, Reports> reports;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    reports[nodes[i]] =
        running.take(i).value_or(Reports(resources.size(), {result::unchecked, msg::doctor::no_answer()}));
  for (auto& [node, of_node] : reports) judge_failures(root, node, of_node);
  return reports;
}

UserMessage describe(const std::string& resource, const NodeReport& report) {
  namespace text = msg::trial;
  if (report.result == result::passed) return text::passed(resource);
  if (report.result == result::skipped) return text::skipped(resource, report.reason);
  if (report.result == result::failed) return text::failed(resource, report.reason);
  return (report.failed_resource.empty() ? text::unchecked : text::failed_unconfirmed)(resource, report.reason);
}

}  // namespace relevo::cli::trial
