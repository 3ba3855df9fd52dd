// Tests the restart procedure, and with it the rules for conflicts and failed commits that all procedures share.
#include "resmgr/procedure/restart.hpp"
#include "tests/unit/resmgr/procedure/procedure_run.hpp"

using namespace relevo;
using test::ProcedureRun;

TEST_CASE("restart: the resource stops and starts, and gets its previous target-role back", "[procedure]") {
  for (const std::string previous : {"", "Started"}) {
    ProcedureRun run(procedure::restart("web"));
    if (!previous.empty()) run.set_meta("web", "target-role", previous.c_str());
    run.begin();
    CHECK(run.role("web") == "Stopped");
    run.record("web", "n1", "stop");
    run.become_idle();
    run.commit();
    CHECK(run.role("web") == previous);
    run.record("web", "n2", "start");
    run.become_idle();
    CHECK(run.is_done());
  }
}

TEST_CASE("restart: the planned edits are the edits that the run commits", "[procedure]") {
  ProcedureRun run(procedure::restart("web"));
  const auto planned = run.procedure.planned_edits(run.document, run.now).value();
  run.advance();
  CHECK(run.step.edit.operations.at(0).xml == planned.temporary.at(0).xml);
  run.commit();
  run.record("web", "n1", "stop");
  run.become_idle();
  CHECK(run.step.edit.operations.at(0).xml == planned.final.at(0).xml);
}

TEST_CASE("restart: a stopped, disabled or unmanaged resource is refused without a change", "[procedure]") {
  const auto is_refused = [](const char* id, const char* changed, const char* name, const char* value, MessageId why) {
    ProcedureRun run(procedure::restart(id));
    run.set_meta(changed, name, value);
    run.advance();
    return run.failed_with(why);
  };
  CHECK(is_refused("spare", "spare", "priority", "1", msg::procedure::restart_not_running));
  CHECK(is_refused("web", "web", "target-role", "Stopped", msg::procedure::restart_disabled));
  CHECK(is_refused("web", "web", "is-managed", "false", msg::procedure::unmanaged));
  CHECK(is_refused("stack", "app", "maintenance", "true", msg::procedure::unmanaged));
}

TEST_CASE("restart: a failed stop is reported, and the target-role is restored", "[procedure]") {
  ProcedureRun run(procedure::restart("web"));
  run.begin();
  run.record("web", "n1", "stop", 1);
  run.run_to_end();
  CHECK(run.failed_with(msg::procedure::restart_did_not_stop));
  CHECK(run.failed_with(msg::procedure::action_failed));
  CHECK(run.role("web").empty());
}

TEST_CASE("restart: it fails unless every member and every instance starts again", "[procedure]") {
  const auto [id, healthy, failing] = GENERATE(table<const char*, const char*, const char*>(
      {{"stack", "disk", "app"}, {"db-clone", "db", "db"}, {"web", "other", "web"}}));
  ProcedureRun run(procedure::restart(id));
  run.begin();
  for (const auto* node : {"n1", "n2"})
    for (const auto* member : {healthy, failing}) run.record(member, node, "stop");
  run.become_idle();
  run.commit();
  run.record(healthy, "n1", "start");
  run.fail_start(failing, "n2");
  run.become_idle();
  CHECK(run.failed_with(msg::procedure::restart_did_not_start));
  CHECK(run.failed_with(msg::procedure::action_failed));
  CHECK(run.role(id).empty());
}

TEST_CASE("restart: a failed start that leaves the resource blocked is not a success", "[procedure]") {
  ProcedureRun run(procedure::restart("web"));
  run.begin();
  run.record("web", "n1", "stop");
  run.become_idle();
  run.record("web", "n1", "start", 1);
  run.run_to_end();
  CHECK(run.failed_with(msg::procedure::restart_did_not_start));
}

TEST_CASE("restart: a dependent counts only if its start has failed", "[procedure]") {
  const bool start_fails = GENERATE(false, true);
  ProcedureRun run(procedure::restart("disk"));
  run.begin();
  for (const auto* id : {"app", "disk"}) run.record(id, "n1", "stop");
  run.become_idle();
  run.record("disk", "n1", "start");
  if (start_fails) run.fail_start("app", "n1");
  run.run_to_end();
  CHECK((start_fails ? run.failed_with(msg::procedure::dependent_did_not_start) : run.is_done()));
}

TEST_CASE("restart: a group also stops the member that has its own target-role, and skips a disabled one",
          "[procedure]") {
  ProcedureRun run(procedure::restart("stack"));
  run.set_meta("disk", "target-role", "Started");
  run.set_meta("app", "target-role", "Stopped");
  run.begin();
  CHECK(run.role("disk") == "Stopped");
  for (const auto* id : {"app", "disk"}) run.record(id, "n1", "stop");
  run.become_idle();
  run.record("disk", "n1", "start");
  run.run_to_end();
  CHECK(run.is_done());
  CHECK(run.role("stack") + "," + run.role("disk") + "," + run.role("app") == ",Started,Stopped");
}

TEST_CASE("restart: one node of a clone is restarted with a ban, and an existing ban remains", "[procedure]") {
  const auto* id = GENERATE("db-clone", "db");
  const bool starts = GENERATE(false, true);
  ProcedureRun run(procedure::restart(id, "n2"));
  run.set_location("cli-ban-db-clone-on-n2", "db-clone", "n2", "-1");
  run.begin();
  CHECK(run.locations() == "cli-ban-db-clone-on-n2@n2 cli-ban-db-clone-on-n2-1@n2 ");
  run.record("db", "n2", "stop");
  run.become_idle();
  if (starts) run.record("db", "n2", "start");
  run.run_to_end();
  CHECK((starts ? run.is_done() : run.failed_with(msg::procedure::restart_did_not_start_on_node)));
  CHECK(run.locations() == "cli-ban-db-clone-on-n2@n2 ");
}

TEST_CASE("restart: a member of a cloned group cannot be restarted on one node", "[procedure]") {
  ProcedureRun run(procedure::restart("second", "n1"));
  run.advance();
  CHECK(run.failed_with(msg::procedure::restart_member_on_node));
  CHECK(run.step.error.kind == ErrorKind::unsupported);
}

TEST_CASE("restart: a timeout or an interruption restores the target-role without another wait", "[procedure]") {
  const bool is_interrupted = GENERATE(false, true);
  ProcedureRun run(procedure::restart("web"));
  run.begin();
  is_interrupted ? run.advance({ProcedureRun::Outcome::Kind::interrupted}) : run.fail_step(ErrorKind::timeout);
  run.commit();
  CHECK(run.failed_with(msg::procedure::reverted));
  CHECK(run.step.error.kind == (is_interrupted ? ErrorKind::failed : ErrorKind::timeout));
  CHECK(run.role("web").empty());
}

TEST_CASE("restart: a target-role that another client has set is kept", "[procedure]") {
  ProcedureRun run(procedure::restart("web"));
  run.begin();
  run.set_meta("web", "target-role", "Started");
  run.run_to_end();
  CHECK(run.failed_with(msg::procedure::role_changed));
  CHECK(run.role("web") == "Started");
}

TEST_CASE("restart: after a conflict, the previous target-role is read again", "[procedure]") {
  ProcedureRun run(procedure::restart("web"));
  run.advance();
  run.set_meta("web", "target-role", "Started");
  run.advance({ProcedureRun::Outcome::Kind::conflict});
  run.commit();
  run.record("web", "n1", "stop");
  run.run_to_end();
  CHECK(run.role("web") == "Started");
}

TEST_CASE("restart: endless conflicts prevent the stop, but never the start", "[procedure]") {
  const auto conflict_until_limit = [](ProcedureRun& run) {
    for (int i = 0; i < procedure::Procedure::conflict_limit; ++i) {
      REQUIRE(run.step.edit.guard == cib::Guard::configuration);
      run.advance({ProcedureRun::Outcome::Kind::conflict});
    }
  };
  ProcedureRun refused(procedure::restart("web")), run(procedure::restart("web"));
  refused.advance();
  conflict_until_limit(refused);
  CHECK(refused.step.error.kind == ErrorKind::try_again);
  run.begin();
  run.record("web", "n1", "stop");
  run.become_idle();
  conflict_until_limit(run);
  CHECK(run.step.edit.guard == cib::Guard::none);
  run.commit();
  CHECK(run.role("web").empty());
}

TEST_CASE("restart: after a loss of quorum, the error names the command that restores the target-role", "[procedure]") {
  ProcedureRun run(procedure::restart("web"));
  run.set_meta("web", "target-role", "Started");
  run.begin();
  run.record("web", "n1", "stop");
  run.become_idle();
  run.fail_step(ErrorKind::no_quorum);
  run.fail_step(ErrorKind::no_quorum);
  CHECK(run.step.error.kind == ErrorKind::no_quorum);
  CHECK(run.cleanup_commands() == "relevo resource meta web target-role=Started");
}

TEST_CASE("restart: a loss of quorum is named as the reason for a missing start", "[procedure]") {
  ProcedureRun run(procedure::restart("web"));
  run.begin();
  run.record("web", "n1", "stop");
  run.become_idle();
  run.commit();
  xml::set_attribute(run.document.root(), "have-quorum", "0");
  run.become_idle();
  CHECK(run.failed_with(msg::procedure::advice_no_quorum));
}

TEST_CASE("restart: a first commit without an answer is reverted, or reported as possibly applied", "[procedure]") {
  const bool was_applied = GENERATE(false, true);
  ProcedureRun run(procedure::restart("web"));
  run.advance();
  if (was_applied) run.change(run.step.edit.operations);
  run.fail_step(ErrorKind::timeout);
  run.run_to_end();
  CHECK(run.failed_with(was_applied ? MessageId(msg::procedure::reverted) : MessageId(msg::procedure::may_remain)));
  CHECK(run.role("web").empty());
}

TEST_CASE("restart: if the CIB cannot be read, the error names the target-role only while it is set", "[procedure]") {
  const Error lost{verbatim("connection lost"), ErrorKind::not_connected};
  ProcedureRun run(procedure::restart("web"));
  const auto names_role = [&](const ProcedureRun::Outcome& outcome) {
    const procedure::Outcome unread{outcome.kind, outcome.error, "", lost};
    const auto step = run.procedure.next(run.document, forecast::Conditions::of_file(run.now), unread);
    return step.error.reason.is(msg::procedure::remains);
  };
  const ProcedureRun::Outcome refused{ProcedureRun::Outcome::Kind::failed, lost};
  run.advance();
  CHECK((names_role({}) && !names_role(refused)));
  run.commit();
  CHECK((names_role({}) && names_role(refused)));
  run.record("web", "n1", "stop");
  run.become_idle();
  CHECK((!names_role({}) && names_role(refused)));
  run.commit();
  CHECK((!names_role({}) && !names_role(refused)));
}
