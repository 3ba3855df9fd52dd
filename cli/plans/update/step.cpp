// One function for each phase of an update.
#include "cli/plans/update/step.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/update.hpp"

namespace relevo::cli::update {
namespace {

/// The cluster is also idle for a moment between two transitions.
constexpr std::int64_t settle_seconds = 2;
/// Agents set attributes after a delay, so an idle cluster may still resolve a problem within this time.
constexpr std::int64_t grace_seconds = 30;

bool is_available(const Service& before, const Service& now) {
  return before.is_fence_device || (now.active > 0 && (now.promoted > 0 || before.promoted == 0));
}

/// A replica that is still synchronizing has no promotion score, or a much lower one than before.
bool is_complete(const Service& before, const Service& now) {
  const int least = before.scores.empty() ? 0 : std::ranges::min(before.scores) / 2;
  return now.active >= before.active && now.promoted >= before.promoted &&
         std::ranges::count_if(now.scores, [least](int score) { return score >= least; }) >= std::ssize(before.scores);
}

class Stepper {
 public:
  Stepper(Output& out, const Observation& seen) : out_(out), run_(out.run), seen_(seen), cluster_(seen.cluster) {}

  void advance() {
    // This comes first, so that a coordinator that returns days later does not drain another node.
    if (seen_.now > run_.deadline) return time_out();
    switch (run_.phase) {
      case Phase::check:
        return check();
      case Phase::drain:
        return drain();
      case Phase::baseline:
        return baseline();
      case Phase::command:
        return command();
      case Phase::restart:
        return restart();
      case Phase::rejoin:
        return rejoin();
      case Phase::trial:
        return trial();
      case Phase::restore:
        return restore();
      case Phase::done:
        return finish_node();
      case Phase::revert:
        return revert();
    }
  }

 private:
  void check() {
    if (!cluster_.obstacle.empty()) return refuse(cluster_.obstacle);
    if (const auto answered = check_all_answered(seen_.reports); !answered) return refuse(answered.error().reason);
    if (!std::ranges::equal(run_.nodes, cluster_.nodes, [](auto& a, auto& b) { return a.first == b.first; }))
      return stop(msg::update::nodes_changed());
    if (!is_settled()) return wait(msg::update::cluster_busy());
    if (!cluster_.witness_problem.empty()) return refuse(cluster_.witness_problem);
    const auto name = run_.current.empty() ? update_order(run_, cluster_).front() : run_.current;
    const auto assessment = cluster_.assess(name, run_.reboot != Reboot::never);
    if (!assessment.refusal.empty()) return refuse(assessment.refusal);
    run_.current = name;
    node().is_suspect = node().next > Phase::baseline && facts(name).is_standby;
    if (!std::exchange(node().is_drained, true)) {
      node().was_standby = facts(name).is_standby;
      node().expected = cluster_.services;
      std::erase_if(node().expected, [](const auto& one) { return one.second.active == 0; });
    }
    run_.failures = cluster_.failures;
    for (const auto& warning : assessment.warnings) note("Warning: " + warning.text());
    note("Entering standby" + (assessment.moves.empty() ? "" : ", which moves " + join(assessment.moves, ", ")));
    out_.standby[name] = true;
    enter(Phase::drain);
  }

  void drain() {
    if (verify_drain() && is_settled()) enter(node().next);
  }

  void baseline() {
    if (!verify_drain()) return;
    const auto* job = run_job(JobKind::trial, run_.job);
    if (job == nullptr) return;
    if (job->state != JobState::succeeded) return undo_drain(job_failure(*job));
    for (const auto& one : job->trials)
      if (one.result == "passed") node().passed.push_back(one.resource);
    note_trials(*job);
    enter(Phase::command);
  }

  void command() {
    if (node().command_job.empty()) {
      node().command_job = run_.job;
      node().seen_output = 0;
    }
    if (const auto* started = find_job(node().command_job)) {
      for (const auto& line : started->output.read(node().seen_output)) note("| " + line);
      // An interrupted package manager leaves a broken system, so a running command has no time limit.
      if (run_.deadline - seen_.now < run_.timeout / 2) run_.deadline = seen_.now + run_.timeout;
    } else if (report() && !verify_drain()) {
      return;
    }
    const auto* job = run_job(JobKind::command, node().command_job);
    if (job == nullptr) return;
    if (job->state == JobState::lost) return stop(msg::update::outcome_unknown(run_.current));
    node().command_job.clear();
    if (job->state == JobState::failed) return stop(job_failure(*job));
    node().boot_id = job->boot_id;
    node().restart = job->has_replaced_daemons ? JobKind::restart_daemons : JobKind::none;
    if (run_.reboots(*job))
      node().restart = JobKind::reboot;
    else if (job->needs_reboot)
      note("Warning: " + msg::update::reboot_omitted().text());
    enter(node().restart == JobKind::none ? Phase::rejoin : Phase::restart);
  }

  void restart() {
    if (report() && report()->boot_id != node().boot_id) return enter(Phase::rejoin);
    if (report() && find_job(run_.job) == nullptr) {
      // The command may have run for a long time, so the forecast from before the drain is out of date.
      if (!verify_drain() || !is_settled()) return;
      if (const auto refusal = cluster_.assess(run_.current, true).refusal; !refusal.empty()) return refuse(refusal);
    }
    const auto* job = run_job(node().restart, run_.job);
    // The shutdown can kill the job before it has recorded its result.
    if (node().restart == JobKind::reboot && (job == nullptr || job->state != JobState::failed))
      return wait(msg::update::not_rebooted(run_.current));
    if (job != nullptr) job->state == JobState::succeeded ? enter(Phase::rejoin) : stop(job_failure(*job));
  }

  void rejoin() {
    // The cluster may not be enabled at boot. Start it only if this run has stopped it.
    if (node().restart != JobKind::none) {
      const auto* job = run_job(JobKind::start_daemons, run_.job);
      if (job == nullptr) return;
      if (job->state != JobState::succeeded) return stop(job_failure(*job));
    }
    if (!facts(run_.current).is_online) return wait(msg::update::node_offline(run_.current));
    if (!cluster_.witness_problem.empty()) return wait(cluster_.witness_problem);
    is_settled() ? enter(Phase::trial) : wait(msg::update::cluster_busy());
  }

  void trial() {
    const auto* job = run_job(JobKind::trial, run_.job);
    if (job == nullptr) return;
    if (job->state != JobState::succeeded) return stop(job_failure(*job));
    if (!facts(run_.current).is_online) return wait(msg::update::node_offline(run_.current));
    note_trials(*job);
    for (const auto& one : job->trials)
      if (one.result == "failed" || (one.result != "passed" && std::ranges::count(node().passed, one.resource) != 0))
        return stop(msg::update::trial_failed(one.resource, run_.current, one.reason));
    for (const auto& id : node().passed)
      if (cluster_.services.contains(id) && std::ranges::count(job->trials, id, &Trial::resource) == 0)
        return stop(msg::update::trial_missing(id, run_.current));
    if (const auto defect = facts(run_.current).defect; !defect.empty()) return stop(defect);
    enter(node().was_standby ? Phase::done : Phase::restore);
  }

  void restore() {
    for (const auto& failure : new_failures())
      if (failure.node == run_.current)
        return begin_revert(msg::update::resource_failed(failure.resource, failure.node));
    if (!facts(run_.current).is_online) return wait(msg::update::node_offline(run_.current));
    if (facts(run_.current).is_standby) {
      out_.standby[run_.current] = false;
      return wait(msg::update::still_in_standby(run_.current));
    }
    if (const auto id = first_service_not(is_complete)) return wait(msg::update::instances_missing(*id));
    if (!cluster_.mirror_problem.empty()) return wait(cluster_.mirror_problem);
    is_settled() ? enter(Phase::done) : wait(msg::update::cluster_busy());
  }

  void finish_node() {
    note(node().was_standby ? "Updated, and left in standby as before" : "Updated");
    node().next = Phase::done;
    run_.current.clear();
    enter(Phase::check);
    if (run_.updated_nodes() == run_.nodes.size()) run_.state = State::finished;
  }

  /// Takes Run::undrain out of standby, and then puts the current node in standby unless that would stop a service.
  void revert() {
    if (const auto suspect = facts(run_.current); facts(run_.undrain).is_standby)
      out_.standby[run_.undrain] = false;
    else if (suspect.is_online && !suspect.is_standby && cluster_.assess(run_.current, false).refusal.empty())
      out_.standby[run_.current] = true;
    else if (is_settled())
      stop(run_.reason);
  }

  void time_out() {
    if (run_.phase == Phase::revert) return stop(run_.reason);
    const auto reason = msg::update::timed_out(run_.timeout, run_.reason);
    if (run_.phase == Phase::drain || run_.phase == Phase::baseline) return undo_drain(reason);
    run_.phase == Phase::restore ? begin_revert(reason) : stop(reason);
  }

  /// Returns whether the current node is empty and all services run elsewhere. Otherwise it waits or ends the run.
  bool verify_drain() {
    const auto failures = new_failures();
    const auto on_updated = std::ranges::find_if(failures, [this](const Failure& failure) {
      return run_.nodes.contains(failure.node) && run_.nodes.at(failure.node).next == Phase::done;
    });
    const auto here = facts(run_.current);
    const auto stopped = first_service_not(is_available);
    if (on_updated != failures.end()) {
      undo_drain(msg::update::resource_failed(on_updated->resource, on_updated->node));
      // The update of that node has failed after all, so --resume continues there.
      run_.current = on_updated->node;
      node().next = Phase::trial;
    } else if (stopped && (!failures.empty() || !cluster_.obstacle.empty() || seen_.idle_for >= grace_seconds)) {
      undo_drain(msg::update::service_stopped(*stopped));
    } else if (!here.is_online) {
      wait(msg::update::node_offline(run_.current));
    } else if (!here.is_standby) {
      stop(msg::update::left_standby(run_.current));
    } else if (!cluster_.obstacle.empty()) {
      refuse(cluster_.obstacle);
    } else {
      wait(msg::update::cluster_busy());
      return here.is_empty && !stopped;
    }
    return false;
  }

  void undo_drain(const UserMessage& reason) {
    // After --resume, the drained node can be one whose command or trial has failed. It must get no services.
    const bool is_suspect = node().is_suspect && run_.phase == Phase::drain;
    begin_revert(reason);
    if (node().was_standby || is_suspect) return;
    note("Leaving standby, so that the services can return");
    node().is_drained = false;
    run_.undrain = std::exchange(run_.current, "");
    out_.standby[run_.undrain] = false;
  }

  void begin_revert(const UserMessage& reason) {
    enter(Phase::revert);
    run_.reason = reason;
    run_.undrain.clear();
  }

  /// Orders the job unless the node has it already. Returns it once it has ended.
  const Job* run_job(JobKind kind, const std::string& id) {
    wait(report() ? msg::update::job_running(run_.current) : report().error().reason);
    const auto* job = find_job(id);
    if (report() && job == nullptr && !report()->job.is_active()) out_.job = Job{id, kind};
    return job != nullptr && !job->is_active() ? job : nullptr;
  }

  void enter(Phase phase) {
    run_.phase = phase;
    run_.deadline = seen_.now + run_.timeout;
    run_.job = fmt::format("{}.{}", run_.generation, run_.revision);
    run_.reason = msg::update::coordinator_interrupted(run_.coordinator);
    if (phase >= Phase::baseline && phase <= Phase::trial) node().next = phase;
    if (phase == Phase::baseline) note("Running the trial starts before the update");
    if (phase == Phase::command) note("Running the command");
    if (phase == Phase::restart)
      note(node().restart == JobKind::reboot ? "Rebooting" : "Restarting the Relevo daemons");
    if (phase == Phase::trial) note("Running the trial starts and takeover checks");
    if (phase == Phase::restore) note("Leaving standby, and waiting for clones and replicas");
  }

  void wait(const UserMessage& reason) { run_.reason = reason; }
  void refuse(const UserMessage& reason) { seen_.idle_for >= grace_seconds ? stop(reason) : wait(reason); }
  void stop(const UserMessage& reason) {
    run_.reason = reason;
    run_.state = State::failed;
  }
  void note(const std::string& text) { run_.log.add(fmt::format("{}: {}", run_.current, text)); }
  void note_trials(const Job& job) {
    for (const auto& one : job.trials)
      if (one.result == "passed")
        note(fmt::format("The trial start of {} passed", one.resource));
      else if (one.result != "skipped")
        note("Warning: " + msg::update::trial_result(one.resource, one.result, one.reason).text());
  }

  NodeProgress& node() { return run_.nodes[run_.current]; }
  [[nodiscard]] const Result<NodeReport>& report() const { return seen_.reports.at(run_.current); }
  [[nodiscard]] bool is_settled() const { return seen_.idle_for >= settle_seconds; }
  [[nodiscard]] NodeFacts facts(const std::string& name) const {
    return cluster_.nodes.contains(name) ? cluster_.nodes.at(name) : NodeFacts{};
  }
  [[nodiscard]] const Job* find_job(const std::string& id) const {
    return report() && report()->job.id == id ? &report()->job : nullptr;
  }
  [[nodiscard]] UserMessage job_failure(const Job& job) const {
    return msg::update::job_failed(run_.current, job.state == JobState::lost ? msg::update::job_lost() : job.error);
  }
  /// Resources that did not run before the drain do not count.
  std::vector<Failure> new_failures() {
    auto failures = cluster_.failures;
    std::erase_if(failures, [this](const Failure& one) {
      return !node().expected.contains(one.resource) || std::ranges::count(run_.failures, one) != 0;
    });
    return failures;
  }
  /// Resources that an administrator has disabled or deleted since the drain do not count.
  std::optional<std::string> first_service_not(bool (*is_good)(const Service& before, const Service& now)) {
    for (const auto& [id, before] : node().expected)
      if (cluster_.services.contains(id) && !is_good(before, cluster_.services.at(id))) return id;
    return std::nullopt;
  }

  Output& out_;
  Run& run_;
  const Observation& seen_;
  const ClusterFacts& cluster_;
};

}  // namespace

Output step(const Run& run, const Observation& seen) {
  Output out{run};
  Stepper(out, seen).advance();
  if (out.run != run) ++out.run.revision;
  return out;
}

Strings update_order(const Run& run, const ClusterFacts& cluster) {
  Strings names;
  for (const auto& [name, node] : run.nodes)
    if (node.next != Phase::done && cluster.nodes.contains(name)) names.push_back(name);
  // Among equal nodes, the coordinator is last, because its reboot closes the administrator's terminal.
  std::ranges::stable_sort(names, {}, [&](const std::string& name) {
    const auto& node = cluster.nodes.at(name);
    return std::tuple(node.services, !node.is_standby, name == run.coordinator);
  });
  return names;
}

Result<Run> resumed(Run run, const Reports& reports, const std::string& command) {
  if (!run.is_open()) return fail(ErrorKind::not_found, msg::update::no_open_run());
  if (const auto answered = check_all_answered(reports); !answered) return pass(answered.error());
  const auto job = reports.contains(run.current) ? reports.at(run.current)->job : Job{};
  if (command.empty() && job.state == JobState::lost && job.id == run.nodes[run.current].command_job)
    return fail(msg::update::outcome_unknown(run.current));
  if (!command.empty()) {
    if (run.state == State::running) return fail(ErrorKind::exists, msg::update::already_open());
    if (job.is_active()) return fail(ErrorKind::try_again, msg::update::job_running(run.current));
    run.command = command;
    if (!run.current.empty()) {
      auto& node = run.nodes[run.current];
      node.command_job.clear();
      node.next = std::min(node.next, Phase::command);
    }
  }
  if (run.state == State::failed) run.phase = Phase::check;
  run.state = State::running;
  return run;
}

}  // namespace relevo::cli::update
