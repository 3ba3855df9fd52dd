// Tests for the migration checks of a cluster that uses SBD.
#include <catch2/catch.hpp>

#include "cli/import/pacemaker/sbd_checks.hpp"
#include "tests/unit/cli/admin/sbd/samples.hpp"

using namespace relevo;
using namespace relevo::cli::migrate;

TEST_CASE("a cluster with SBD can be migrated with fencing enabled") {
  const auto cib = sbd_samples::cib_with("have-watchdog", "true");
  CHECK(exit_code(check_cib(cib)) == 0);
  CHECK_FALSE(uses_sbd(sbd_samples::cib_with("stonith-watchdog-timeout", "0")));
  const auto result = [&cib](int nodes, const sbd::Variables& variables) {
    return exit_code(check_sbd(sbd_samples::cluster_of(nodes), cib, "n1",
                               {.variables = variables, .grade = watchdog::Grade::hardware}));
  };
  CHECK(result(3, {}) == 0);
  CHECK(result(3, {{"SBD_OPTS", "-v"}}) == 1);
  CHECK(result(3, {{"SBD_OPTS", "-d /dev/a"}}) == 2);
  CHECK(result(3, {{"SBD_SYNC_RESOURCE_STARTUP", "no"}}) == 2);
  CHECK(result(2, {}) == 2);
}

TEST_CASE("a rollback needs the sbd service and settings that Pacemaker can fence with") {
  const auto explicit_wait = sbd_samples::cib_with("stonith-watchdog-timeout", "10");
  CHECK(exit_code(check_sbd_rollback(explicit_wait, {}, true)) == 0);
  CHECK(exit_code(check_sbd_rollback(explicit_wait, {}, false)) == 2);
  CHECK(exit_code(check_sbd_rollback(sbd_samples::cib_with("have-watchdog", "true"), {}, true)) == 2);
}
