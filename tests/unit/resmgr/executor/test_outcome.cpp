// What the end of an agent's run means.
#include <catch2/catch.hpp>

#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"
#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo;
using namespace relevo::executor;

namespace {

ChildDone ended(int rc, std::string err = {}) {
  ChildDone done;
  done.exit_code = rc;
  done.err = std::move(err);
  return done;
}

const Operation start = testing::operation("a", "start");

}  // namespace

TEST_CASE("executor: the last exit reason line explains a failure, whatever else was printed", "[executor]") {
  const auto outcome =
      outcome_of(ended(1, "\x01\xff noise\nocf-exit-reason:a guess\nocf-exit-reason: no  disk \nmore noise\n"), start);
  CHECK(outcome.rc == 1);
  CHECK(outcome.status == model::OpStatus::done);
  CHECK(outcome.reason.text() == "no  disk");
  CHECK(outcome_of(ended(0, "ocf-exit-reason:all is well\n"), start).reason.empty());
}

TEST_CASE("executor: an exit reason is made fit for a document", "[executor]") {
  CHECK(exit_reason_in("ocf-exit-reason:a\x01"
                       "b\xff"
                       "c\xc3\xb1\xc0\x80")
            .text() == "a?b?c\xc3\xb1??");
  CHECK(exit_reason_in("ocf-exit-reason:" + std::string(5000, 'x')).text().size() == 512);
  CHECK(exit_reason_in("say ocf-exit-reason:inside").text() == "");
}

TEST_CASE("executor: a missing agent is not installed, one that cannot be executed lacks a right", "[executor]") {
  ChildDone missing;
  missing.found = false;
  CHECK(outcome_of(missing, start).rc == 5);
  CHECK(outcome_of(missing, start).status == model::OpStatus::not_installed);
  CHECK(outcome_of(missing, start).reason.text() == "resource agent ocf:pacemaker:Dummy is not installed on this node");
  missing.error = verbatim("its interpreter /usr/bin/python9 is missing");
  CHECK(outcome_of(missing, start).rc == 5);
  CHECK(outcome_of(missing, start).reason.text() ==
        "resource agent ocf:pacemaker:Dummy cannot run on this node: its interpreter /usr/bin/python9 is missing");
  ChildDone forbidden;
  forbidden.started = forbidden.permitted = false;
  CHECK(outcome_of(forbidden, start).rc == 4);
  CHECK(outcome_of(forbidden, start).status == model::OpStatus::error);
}

TEST_CASE("executor: time-outs and signals are failures of their own", "[executor]") {
  auto late = ended(-1);
  late.timed_out = true;
  late.signal = 15;
  CHECK(outcome_of(late, start).status == model::OpStatus::timeout);
  CHECK(outcome_of(late, start).rc == 1);
  CHECK(outcome_of(late, start).reason.text() == "resource agent did not finish within 20s");
  auto crashed = ended(-1);
  crashed.signal = 11;
  CHECK(outcome_of(crashed, start).reason.text() == "resource agent was killed by signal 11");
  CHECK(outcome_of(crashed, start).status == model::OpStatus::error);
}

TEST_CASE("executor: an exit code that OCF does not know is reported with its number", "[executor]") {
  CHECK(outcome_of(ended(77), start).rc == 77);
  CHECK(outcome_of(ended(77), start).reason.text() ==
        "resource agent exited with status 77, which is not a valid OCF exit code");
  CHECK(outcome_of(ended(190), start).reason.empty());
}
