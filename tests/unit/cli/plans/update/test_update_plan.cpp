// Tests for the decisions of `relevo cluster update`.
#include <catch2/catch.hpp>

#include "cli/plans/update/step.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/update.hpp"

namespace relevo::cli::update {
namespace {

/// Two nodes that obey at once. `web` starts on node a. Each step reads the run from its encoded form.
struct UpdateModel {
  Run run{.coordinator = "a", .reboot = Reboot::always, .timeout = 100, .deadline = 100, .state = State::running};
  Observation seen{.idle_for = 5};
  Job result{.state = JobState::succeeded, .trials = {{"web", "passed"}}};
  UserMessage refusal;
  Strings actions;

  UpdateModel() {
    for (const auto* name : {"a", "b"}) {
      run.nodes[name] = {};
      seen.reports[name] = NodeReport{};
      seen.cluster.nodes[name].is_online = true;
    }
    seen.cluster.nodes["a"].services = 1;
    web().active = 1;
    seen.cluster.assess = [this](const std::string&, bool) { return Assessment{refusal}; };
  }
  Service& web() { return seen.cluster.services["web"]; }
  void take_step() {
    ++seen.now;
    const auto out = step(hostd::decode<Run>(hostd::encode(run)), seen);
    run = out.run;
    for (const auto& [node, is_on] : out.standby) {
      seen.cluster.nodes[node].is_standby = is_on;
      actions.push_back((is_on ? "standby " : "unstandby ") + node);
    }
    if (!out.job) return;
    constexpr std::array names{"", "trial ", "command ", "reboot ", "restart ", "start "};
    actions.push_back(names.at(static_cast<std::size_t>(out.job->kind)) + run.current);
    auto& report = *seen.reports[run.current];
    report.job = result;
    report.job.id = out.job->id;
    report.job.boot_id = report.boot_id;
    if (out.job->kind == JobKind::reboot) report.boot_id += "+";
  }
  /// Returns the actions up to that phase, or by default up to the end of the run.
  std::string run_to(const std::string& node = "none", Phase phase = Phase::done) {
    for (int i = 0; i < 500 && run.state == State::running && (run.current != node || run.phase != phase); ++i)
      take_step();
    return join(std::exchange(actions, {}), ", ");
  }
  void resume(const std::string& command = "") {
    run = resumed(run, seen.reports, command).value();
    run.deadline = seen.now + run.timeout;
  }
  [[nodiscard]] bool failed_with(MessageId id) const {
    return run.state == State::failed && !run.reason.find(id).empty();
  }
};

TEST_CASE_METHOD(UpdateModel, "update: the node without services is first, and each node is finished before the next") {
  CHECK(run_to() ==
        "standby b, trial b, command b, reboot b, start b, trial b, unstandby b, "
        "standby a, trial a, command a, reboot a, start a, trial a, unstandby a");
  CHECK(run.state == State::finished);
}

TEST_CASE_METHOD(UpdateModel, "update: a node reboots or restarts its daemons only if that is needed and allowed") {
  run.reboot = GENERATE(Reboot::automatic, Reboot::never);
  result.needs_reboot = GENERATE(false, true);
  result.has_replaced_daemons = GENERATE(false, true);
  run_to("b", Phase::command);
  const auto* otherwise = result.has_replaced_daemons ? "command b, restart b, start b" : "command b";
  CHECK(run_to("b", Phase::trial) ==
        (result.needs_reboot && run.reboot == Reboot::automatic ? "command b, reboot b, start b" : otherwise));
}

TEST_CASE_METHOD(UpdateModel, "update: a node that was in standby stays there") {
  seen.cluster.nodes["b"].is_standby = true;
  run_to();
  CHECK(seen.cluster.nodes["b"].is_standby);
}

TEST_CASE_METHOD(UpdateModel, "update: the forecast can refuse the drain and the reboot") {
  if (GENERATE(false, true)) run_to("b", Phase::restart);
  refusal = msg::update::would_lose_quorum("b");
  seen.idle_for = 30;
  CHECK(run_to().empty());
  CHECK(failed_with(msg::update::would_lose_quorum));
}

TEST_CASE_METHOD(UpdateModel, "update: it waits for the witness before a drain and after a reboot") {
  if (GENERATE(false, true)) run_to("b", Phase::rejoin);
  seen.cluster.witness_problem = verbatim("not ready");
  const auto phase = run.phase;
  for (int i = 0; i < 10; ++i) take_step();
  CHECK(run.phase == phase);
  seen.cluster.witness_problem = {};
  run_to();
  CHECK(run.state == State::finished);
}

TEST_CASE_METHOD(UpdateModel, "update: no command runs and no node reboots after someone has ended its standby") {
  run_to("b", GENERATE(Phase::command, Phase::restart));
  seen.cluster.nodes["b"].is_standby = false;
  CHECK(run_to().empty());
  CHECK(failed_with(msg::update::left_standby));
}

TEST_CASE_METHOD(UpdateModel, "update: --resume repeats a failed command, but an interrupted one needs --run") {
  run_to("b", Phase::command);
  const bool is_lost = GENERATE(false, true);
  result.state = is_lost ? JobState::lost : JobState::failed;
  CHECK(run_to() == "command b");
  CHECK(resumed(run, seen.reports, "").has_value() != is_lost);
  resume(is_lost ? "true" : "");
  CHECK(run_to() == "standby b, command b");
}

TEST_CASE_METHOD(UpdateModel, "update: a command has no time limit, and its result counts after a lost contact") {
  run_to("b", Phase::command);
  result.state = JobState::running;
  CHECK(run_to() == "command b");
  CHECK(run.state == State::running);
  auto report = std::exchange(seen.reports["b"], fail(verbatim("unreachable")));
  run_to();
  CHECK(failed_with(msg::update::timed_out));
  report->job.state = JobState::succeeded;
  seen.reports["b"] = report;
  resume();
  CHECK(run_to("b", Phase::rejoin) == "standby b, reboot b");
}

TEST_CASE_METHOD(UpdateModel, "update: a coordinator that returns too late does nothing") {
  run_to("a", Phase::rejoin);
  seen.now += 1000;
  CHECK(run_to().empty());
  CHECK(failed_with(msg::update::timed_out));
}

TEST_CASE_METHOD(UpdateModel, "update: a trial stops the run if it fails or no longer passes") {
  const std::string before = GENERATE("passed", "failed", "unchecked");
  const std::string after = GENERATE("passed", "failed", "unchecked", "skipped");
  result.trials[0].result = before;
  run_to("b", Phase::trial);
  result.trials[0].result = after;
  run_to("b", Phase::done);
  const bool stops = after == "failed" || (before == "passed" && after != "passed");
  CHECK(failed_with(msg::update::trial_failed) == stops);
  CHECK(seen.cluster.nodes["b"].is_standby == stops);
}

TEST_CASE_METHOD(UpdateModel, "update: a failed takeover check keeps the node in standby") {
  run_to("b", Phase::trial);
  seen.cluster.nodes["b"].defect = msg::update::takeover_failed("web", "b", "");
  CHECK(run_to() == "trial b");
  CHECK(failed_with(msg::update::takeover_failed));
}

TEST_CASE_METHOD(UpdateModel, "update: a failure on an updated node ends the next drain in the same step") {
  run_to("a", GENERATE(Phase::drain, Phase::baseline, Phase::restart));
  seen.cluster.failures = {{"web", "b", "1"}};
  seen.idle_for = 0;
  take_step();
  CHECK(actions == Strings{"unstandby a"});
  CHECK(run_to() == "unstandby a, standby b");
  CHECK(failed_with(msg::update::resource_failed));
  seen.idle_for = 5;
  resume();
  CHECK(run_to("a", Phase::drain) == "standby b, trial b, unstandby b, standby a");
  seen.cluster.failures = {{"web", "b", "2"}};
  CHECK(run_to() == "unstandby a, standby b");
}

TEST_CASE_METHOD(UpdateModel, "update: the loss of the node with the services ends the drain") {
  run_to("a", Phase::baseline);
  seen.cluster.obstacle = msg::update::node_offline("b");
  web().active = 0;
  CHECK(run_to() == "unstandby a");
}

TEST_CASE_METHOD(UpdateModel, "update: the next node waits for a replica and its promotion score") {
  web() = {2, 1, {10000, 10000}};
  run_to("b", Phase::restore);
  web() = GENERATE(Service{1, 1, {10000}}, Service{2, 1, {10000}}, Service{2, 1, {10000, 10}});
  CHECK(run_to() == "unstandby b, standby b");
  CHECK(failed_with(msg::update::instances_missing));
}

TEST_CASE("update: a node accepts one owner for each generation, and no older copy") {
  const Run stored{2, "x", 5};
  CHECK(Run{2, "x", 6}.may_replace(stored));
  CHECK(Run{3, "y", 0}.may_replace(stored));
  for (const auto& other : {Run{2, "y", 9}, Run{2, "x", 4}, Run{1, "x", 9}}) CHECK_FALSE(other.may_replace(stored));
}

}  // namespace
}  // namespace relevo::cli::update
