// Tests the procedures that move resources.
#include "resmgr/procedure/move.hpp"
#include "tests/unit/resmgr/procedure/procedure_run.hpp"

using namespace relevo;
using test::ProcedureRun;

namespace {

void record_move(ProcedureRun& run, const char* id, const char* from, const char* to) {
  run.record(id, from, "stop");
  run.record(id, to, "start");
}

}  // namespace

TEST_CASE("move: the resource arrives, and no constraint remains", "[procedure]") {
  const bool away = GENERATE(false, true);
  ProcedureRun run(procedure::move({"web", away ? "n1" : "n2", away}));
  run.begin();
  CHECK(run.locations() == (away ? "cli-ban-web-on-n1@n1 " : "cli-prefer-web@n2 "));
  record_move(run, "web", "n1", "n2");
  run.run_to_end();
  CHECK(run.is_done());
  CHECK(run.locations().empty());
}

TEST_CASE("move: a resource that returns after the constraint is removed has not moved", "[procedure]") {
  ProcedureRun run(procedure::move({"web", "n2"}));
  run.begin();
  record_move(run, "web", "n1", "n2");
  run.become_idle();
  run.commit();
  record_move(run, "web", "n2", "n1");
  run.become_idle();
  CHECK(run.failed_with(msg::procedure::not_moved));
}

TEST_CASE("move: a failed stop is reported, and the constraint is removed", "[procedure]") {
  ProcedureRun run(procedure::move({"web", "n2"}));
  run.begin();
  run.record("web", "n1", "stop", 1);
  run.run_to_end();
  CHECK(run.failed_with(msg::procedure::move_stop_failed));
  CHECK(run.locations().empty());
}

TEST_CASE("move: the constraints that it replaces are restored only if it fails", "[procedure]") {
  const bool starts = GENERATE(false, true);
  ProcedureRun run(procedure::move({"web", "n2"}));
  run.set_location("cli-prefer-web", "web", "n1", "INFINITY");
  run.set_location("cli-ban-web-on-n2", "web", "n2", "-INFINITY");
  const auto before = run.locations();
  run.begin();
  starts ? record_move(run, "web", "n1", "n2") : run.fail_start("web", "n2");
  run.run_to_end();
  CHECK((starts ? run.is_done() : run.failed_with(msg::procedure::action_failed)));
  CHECK(run.locations() == (starts ? "" : before));
}

TEST_CASE("move: a group has not moved if one member fails to start", "[procedure]") {
  ProcedureRun run(procedure::move({"stack", "n2"}));
  run.begin();
  run.record("app", "n1", "stop");
  record_move(run, "disk", "n1", "n2");
  run.fail_start("app", "n2");
  run.run_to_end();
  CHECK(run.failed_with(msg::procedure::not_running_after_move));
  CHECK(run.locations().empty());
}

TEST_CASE("move: a move of the promoted role needs a new promoted instance", "[procedure]") {
  const bool away = GENERATE(false, true);
  const bool is_promoted = GENERATE(false, true);
  ProcedureRun run(procedure::move({"db-clone", away ? "n1" : "n2", away, true}));
  run.begin();
  run.record("db", "n1", "demote");
  if (is_promoted) run.record("db", "n2", "promote");
  run.run_to_end();
  CHECK((is_promoted ? run.is_done() : run.failed_with(msg::procedure::not_promoted_after_move)));
  CHECK(run.locations().empty());
}

TEST_CASE("move: a timeout keeps the constraint and names it", "[procedure]") {
  ProcedureRun run(procedure::move({"web", "n2"}));
  run.begin();
  run.fail_step(ErrorKind::timeout);
  CHECK(run.step.error.kind == ErrorKind::timeout);
  CHECK(run.cleanup_commands() == "relevo constraint delete cli-prefer-web");
}

TEST_CASE("move: an interruption removes the constraint", "[procedure]") {
  ProcedureRun run(procedure::move({"web", "n2"}));
  run.begin();
  run.advance({ProcedureRun::Outcome::Kind::interrupted});
  run.commit();
  CHECK(run.failed_with(msg::procedure::interrupted));
  CHECK(run.locations().empty());
}

TEST_CASE("move: the constraint of a later move is kept", "[procedure]") {
  ProcedureRun run(procedure::move({"web", "n2"}));
  run.begin();
  run.set_location("cli-prefer-web", "web", "n1", "INFINITY");
  run.run_to_end();
  CHECK(run.failed_with(msg::procedure::not_moved));
  CHECK(run.locations() == "cli-prefer-web@n1 ");
}

TEST_CASE("move: an unmanaged resource is refused without a change", "[procedure]") {
  ProcedureRun run(procedure::move({"web", "n2"}));
  run.set_meta("web", "is-managed", "false");
  run.advance();
  CHECK(run.failed_with(msg::procedure::unmanaged));
}

TEST_CASE("move: a revert that is refused is reported with the failure and the constraint", "[procedure]") {
  ProcedureRun run(procedure::move({"web", "n2"}));
  run.begin();
  run.become_idle();
  run.fail_step(ErrorKind::no_quorum);
  CHECK(run.failed_with(msg::procedure::not_moved));
  CHECK(run.failed_with(msg::procedure::revert_failed));
  CHECK(run.cleanup_commands() == "relevo constraint delete cli-prefer-web");
}

TEST_CASE("move: a relocation succeeds only if every resource arrives", "[procedure]") {
  const bool both_arrive = GENERATE(false, true);
  ProcedureRun run(procedure::relocate({{"web", "n2"}, {"other", "n2"}}));
  run.begin();
  CHECK(run.locations() == "pcs-relocate-web@n2 pcs-relocate-other@n2 ");
  record_move(run, "web", "n1", "n2");
  if (both_arrive) record_move(run, "other", "n1", "n2");
  run.run_to_end();
  CHECK(run.is_done() == both_arrive);
  CHECK(run.locations().empty());
}
