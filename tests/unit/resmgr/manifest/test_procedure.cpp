// Tests the procedure of an apply with a driver that performs its steps on a simulated cluster.
#include "common/message/codes/manifest.hpp"
#include "resmgr/manifest/procedure.hpp"
#include "tests/unit/resmgr/manifest/cluster.hpp"

namespace relevo::manifest::test {
namespace {

using Phase = ApplyProcedure::Phase;

constexpr const char* with_old = "resources: {db: {agent: 'ocf:x:db'}, old: {agent: 'lsb:a'}}";
constexpr const char* with_new = "resources: {db: {agent: 'ocf:x:db'}, new: {agent: 'lsb:a'}}";

struct DrivenCluster : Cluster {
  DrivenCluster() {
    apply(with_old);
    run_actions();
  }

  /// Applies `with_new`. Calls `interfere` before the first step of the phase `when`.
  Status run(Phase when = Phase::finished, const std::function<void()>& interfere = {}) {
    using Kind = procedure::Step::Kind;
    const auto conditions = forecast::Conditions::of_file(start_time);
    const auto planner = [&](const cib::Document& current) {
      return plan_apply(current, std::string("relevo: 1\n") + with_new, options);
    };
    auto read = cib.clone();
    procedure.emplace(planner, ProcedureOptions{.wait_for_renamed = true}, cib.clone(), plan(with_new));
    auto step = procedure->next(read, conditions, {});
    while (!step.is_last()) {
      const bool interferes = procedure->phase() == when && std::ranges::count(phases, when) == 0;
      phases.push_back(procedure->phase());
      if (step.kind == Kind::wait) run_actions();
      if (interferes) interfere();
      procedure::Outcome outcome;
      if (step.kind != Kind::commit)
        read = cib.clone();
      else if (read.version().epoch == cib.version().epoch)
        change(step.edit.operations);
      else
        outcome.kind = procedure::Outcome::Kind::conflict;
      // Only the step that follows a commit can do without the CIB.
      if (step.kind == Kind::commit) outcome.read_error = Error(verbatim("no answer"));
      step = procedure->next(read, conditions, outcome);
    }
    return step.result();
  }

  std::optional<ApplyProcedure> procedure;
  std::vector<Phase> phases;
};

}  // namespace

TEST_CASE_METHOD(DrivenCluster, "the procedure stops a renamed resource, applies the file and waits for the new one") {
  CHECK(run());
  CHECK(phases == std::vector{Phase::checking, Phase::disabling, Phase::stopping, Phase::applying, Phase::starting});
  CHECK(procedure->stopped_resources() == std::vector<std::string>{"old"});
  CHECK(plan(with_new).operations.empty());
}

TEST_CASE_METHOD(DrivenCluster, "the procedure fails if a renamed resource fails") {
  const auto result = run(Phase::starting, [&] { fail("new", "node1"); });
  REQUIRE(!result);
  CHECK(result.error().reason == msg::manifest::not_started("new"));
  CHECK(procedure->is_applied());
}

TEST_CASE_METHOD(DrivenCluster, "a promotion score that changes during the procedure is kept and does not abort it") {
  change(cib::edit::set_node_attribute(cib, "1", "master-db", "1001"));
  const auto when = GENERATE(Phase::checking, Phase::disabling, Phase::stopping, Phase::applying);
  CHECK(run(when, [&] { change(cib::edit::set_node_attribute(cib, "1", "master-db", "-1000")); }));
  CHECK(cib::edit::pair_value(cib::edit::node_pairs(cib, "1", "instance_attributes"), "master-db") == "-1000");
  CHECK(plan(with_new).operations.empty());
}

TEST_CASE_METHOD(DrivenCluster, "a change by someone else aborts the procedure, which enables the resources again") {
  const auto when = GENERATE(Phase::checking, Phase::disabling, Phase::stopping, Phase::applying);
  const auto result = run(when, [&] { change(cib::edit::set_cluster_property(cib, "batch-limit", "7")); });
  REQUIRE(!result);
  CHECK(result.error().reason.is(msg::manifest::concurrent_change));
  CHECK(!procedure->enable_error());
  CHECK(plan(with_old).operations.empty());
  CHECK(exports("batch-limit"));
  CHECK(!exports("Stopped"));
}

TEST_CASE_METHOD(DrivenCluster, "the procedure reports the resources that it cannot enable again") {
  CHECK(!run(Phase::stopping, [&] { change(cib::edit::set_instance_attributes(cib, "old", {{"p", "1"}})); }));
  CHECK(procedure->enable_error());
  CHECK(!procedure->is_applied());
}

}  // namespace relevo::manifest::test
