// The units that `relevo service` refuses before it changes anything.
#include <catch2/catch.hpp>

#include "cli/plans/service/start_problems.hpp"

namespace start_problems_test {
namespace {

std::string code_for(const std::string& job, const std::string& web = "") {
  const auto show = [&](const std::string& name) { return "LoadState=loaded\n" + (name == "job.service" ? job : web); };
  return std::string(relevo::cli::service::start_problem(show, "job.service", {"web.service", "job.service"})->code());
}

}  // namespace

TEST_CASE("A unit that systemd cannot keep active is refused") {
  CHECK(code_for("Type=oneshot\nRemainAfterExit=no") == "service_start.one_shot");
  CHECK(code_for("Type=oneshot\nTriggeredBy=job.timer") == "service_start.timer_job");
  CHECK(code_for("Conflicts=shutdown.target web.service") == "service_start.conflict");
  CHECK(code_for("ConflictedBy=web.service") == "service_start.conflict");
  CHECK(code_for("StopWhenUnneeded=yes") == "service_start.stops_when_unneeded");
}

TEST_CASE("A unit that can stay active is accepted") {
  CHECK(code_for("Type=oneshot\nRemainAfterExit=yes").empty());
  CHECK(code_for("Type=simple\nTriggeredBy=job.timer\nConflicts=other.service").empty());
  CHECK(code_for("StopWhenUnneeded=yes", "Wants=job.service").empty());
  CHECK(code_for("StopWhenUnneeded=yes\nWantedBy=multi-user.target").empty());
}

}  // namespace start_problems_test
