// Tests the procedure that stops resources and deletes them.
#include "resmgr/procedure/deletion.hpp"
#include "tests/unit/resmgr/procedure/procedure_run.hpp"

using namespace relevo;
using test::ProcedureRun;

TEST_CASE("deletion: a running resource is deleted after it has stopped", "[procedure]") {
  ProcedureRun run(procedure::deletion({"web", "spare"}));
  run.begin();
  CHECK(run.role("web") + run.role("spare") == "StoppedStopped");
  run.record("web", "n1", "stop");
  run.become_idle();
  run.commit();
  CHECK(run.is_done());
  CHECK((!run.exists("web") && !run.exists("spare")));
}

TEST_CASE("deletion: a stopped resource is deleted without a wait", "[procedure]") {
  ProcedureRun run(procedure::deletion({"spare"}));
  run.begin();
  CHECK(run.is_done());
  CHECK_FALSE(run.exists("spare"));
}

TEST_CASE("deletion: a resource that starts during a conflict is stopped first", "[procedure]") {
  ProcedureRun run(procedure::deletion({"spare"}));
  run.advance();
  run.record("spare", "n1", "start");
  run.advance({ProcedureRun::Outcome::Kind::conflict});
  run.commit();
  CHECK(run.role("spare") == "Stopped");
}

TEST_CASE("deletion: a disabled resource that is still active is awaited", "[procedure]") {
  ProcedureRun run(procedure::deletion({"web"}));
  run.set_meta("web", "target-role", "Stopped");
  run.advance();
  run.become_idle();
  CHECK(run.failed_with(msg::procedure::not_stopped_before_delete));
  CHECK(run.role("web") == "Stopped");
}

TEST_CASE("deletion: after a failed stop, nothing is deleted and every target-role is restored", "[procedure]") {
  ProcedureRun run(procedure::deletion({"web", "db"}));
  run.set_meta("web", "target-role", "Started");
  run.begin();
  CHECK(run.role("db-clone") == "Stopped");
  run.record("web", "n1", "stop");
  run.record("db", "n1", "stop");
  run.record("db", "n2", "stop", 1);
  run.run_to_end();
  CHECK(run.failed_with(msg::procedure::not_stopped_before_delete));
  CHECK(run.failed_with(msg::procedure::action_failed));
  CHECK(run.role("web") + "," + run.role("db-clone") == "Started,");
}

TEST_CASE("deletion: an unknown or unmanaged resource is refused without a change", "[procedure]") {
  ProcedureRun unknown(procedure::deletion({"web", "nosuch"})), unmanaged(procedure::deletion({"stack"}));
  unknown.advance();
  CHECK(unknown.step.error.kind == ErrorKind::not_found);
  unmanaged.set_meta("app", "is-managed", "false");
  unmanaged.advance();
  CHECK(unmanaged.failed_with(msg::procedure::unmanaged));
}

TEST_CASE("deletion: a timeout keeps the resource disabled and says so", "[procedure]") {
  ProcedureRun run(procedure::deletion({"web"}));
  run.begin();
  run.fail_step(ErrorKind::timeout);
  CHECK(run.cleanup_commands() == "relevo resource meta web target-role=");
}

TEST_CASE("deletion: an interruption or a refused deletion enables the resource again", "[procedure]") {
  const bool is_interrupted = GENERATE(false, true);
  ProcedureRun run(procedure::deletion({"web"}));
  run.begin();
  run.record("web", "n1", "stop");
  if (!is_interrupted) run.become_idle();
  is_interrupted ? run.advance({ProcedureRun::Outcome::Kind::interrupted}) : run.fail_step(ErrorKind::permission);
  run.commit();
  CHECK(run.failed_with(msg::procedure::reverted));
  CHECK((run.exists("web") && run.role("web").empty()));
}

TEST_CASE("deletion: a resource that another client has enabled is not deleted", "[procedure]") {
  ProcedureRun run(procedure::deletion({"web"}));
  run.begin();
  run.record("web", "n1", "stop");
  run.become_idle();
  run.set_meta("web", "target-role", "Started");
  run.advance({ProcedureRun::Outcome::Kind::conflict});
  CHECK(run.failed_with(msg::procedure::role_changed));
}

TEST_CASE("deletion: it succeeds if another client has deleted the resource", "[procedure]") {
  ProcedureRun run(procedure::deletion({"web"}));
  run.begin();
  run.change({{cib::Verb::remove, "resources", R"(<primitive id="web"/>)"}});
  run.become_idle();
  CHECK(run.is_done());
}

TEST_CASE("deletion: the edit that deletes is never sent without its guard", "[procedure]") {
  ProcedureRun run(procedure::deletion({"web"}));
  run.begin();
  run.record("web", "n1", "stop");
  run.become_idle();
  while (run.step.stage == procedure::Step::Stage::final_edit) {
    REQUIRE(run.step.edit.guard == cib::Guard::configuration);
    run.advance({ProcedureRun::Outcome::Kind::conflict});
  }
  run.run_to_end();
  CHECK(run.step.error.kind == ErrorKind::try_again);
  CHECK((run.exists("web") && run.role("web").empty()));
}

TEST_CASE("deletion: the plan warns about the last fence device, although the device is disabled first",
          "[procedure]") {
  ProcedureRun run(procedure::deletion({"power"}));
  run.change({{cib::Verb::create, "resources", R"(<primitive id="power" class="stonith" type="fence_dummy"/>)"}});
  run.change(cib::edit::set_cluster_property(run.document, "stonith-enabled", "true"));
  run.record("power", "n1", "start");
  const auto planned = run.procedure.planned_edits(run.document, run.now).value();
  CHECK(planned.temporary.size() == 1);
  CHECK(planned.warnings.size() == 1);
}
