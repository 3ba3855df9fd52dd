// Tests for the arguments, refusals and warnings of `pcs stonith sbd enable`.
#include <catch2/catch.hpp>

#include "cli/admin/sbd/checks.hpp"
#include "cli/admin/sbd/settings.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "tests/unit/cli/admin/sbd/samples.hpp"

using namespace relevo;
using namespace relevo::cli::sbd_admin;
using namespace relevo::sbd_samples;

namespace {

NodeReports without_disks() { return {{"n1", {}}, {"n2", {}}}; }

NodeReports with_two_disks() {
  const NodeReport report{.variables = {{"SBD_DEVICE", "/dev/a;/dev/b"}}, .headers = {{.uuid = {1}}, {.uuid = {2}}}};
  return {{"n1", report}, {"n2", report}};
}

bool is_refused_with(const NodeReports& reports, MessageId code) {
  const auto result = check_settings(cluster_of(2), cib_with(), reports);
  return !result && !result.error().reason.find(code).empty();
}

}  // namespace

TEST_CASE("a path for one node replaces the paths for all nodes") {
  const auto changes =
      parse_settings({"device=/a", "device=/b", "device=/c@n2", "watchdog=/w@n1.x", "SBD_STARTMODE=clean"},
                     {"n1.x", "n2.x"}, {{"SBD_WATCHDOG_DEV", "/default"}});
  CHECK(changes.value() ==
        NodeChanges{{"n1.x", {{"SBD_DEVICE", "/a;/b"}, {"SBD_STARTMODE", "clean"}, {"SBD_WATCHDOG_DEV", "/w"}}},
                    {"n2.x", {{"SBD_DEVICE", "/c"}, {"SBD_STARTMODE", "clean"}, {"SBD_WATCHDOG_DEV", "/default"}}}});
  for (const auto* word : {"device", "device=", "device=a", "device=/a;/b", "device=/a@n3", "device=/a@n",
                           "watchdog=/other", "SBD_DEVICE=/a", "SBD_X=1", "SBD_STARTMODE=x"}) {
    INFO(word);
    CHECK_FALSE(parse_settings({"watchdog=/w", word}, {"n.x", "n.y"}, {}));
  }
}

TEST_CASE("layouts and policies that let two partitions run need a disk") {
  for (const auto& config : {cluster_of(2), cluster_of(2, "two_node: 1"), cluster_of(4, "last_man_standing: 1")}) {
    CHECK_FALSE(check_settings(config, cib_with(), without_disks()));
    CHECK(check_settings(config, cib_with(), with_two_disks()));
  }
  CHECK_FALSE(check_settings(cluster_of(3), cib_with("no-quorum-policy", "ignore"), without_disks()));
  CHECK(check_settings(cluster_of(3), cib_with("no-quorum-policy", "ignore"), with_two_disks()));
}

TEST_CASE("two nodes with auto_tie_breaker are accepted with a warning") {
  const auto config = cluster_of(2, "auto_tie_breaker: 1");
  CHECK(check_settings(config, cib_with(), without_disks()));
  CHECK(std::ranges::count(warnings_about(config, cib_with(), without_disks()), msg::sbd_command::tie_breaker_risk()) ==
        1);
}

TEST_CASE("a new cluster with hardware watchdogs gets no warning") {
  CHECK(warnings_about(cluster_of(3), cib::Document(), {{"n1", {.grade = watchdog::Grade::hardware}}}).empty());
}

TEST_CASE("stonith-watchdog-timeout must exceed the longest timeout that a driver granted") {
  auto reports = without_disks();
  reports["n2"].granted = watchdog::Granted{8s, 8s};
  for (const auto* name : {"stonith-watchdog-timeout", "fencing-watchdog-timeout"}) {
    CHECK_FALSE(check_settings(cluster_of(3), cib_with(name, "8s"), reports));
    for (const auto* value : {"9s", "0", "-1"}) CHECK(check_settings(cluster_of(3), cib_with(name, value), reports));
  }
}

TEST_CASE("all nodes must see the same disks, in any order") {
  auto reports = with_two_disks();
  std::ranges::reverse(reports["n2"].headers);
  CHECK(check_settings(cluster_of(2), cib_with(), reports));
  reports["n1"].headers[1].timeouts.msgwait = 20s;
  CHECK(is_refused_with(reports, msg::sbd_command::headers_differ));
  reports["n1"].headers[1].uuid = {1};
  CHECK(is_refused_with(reports, msg::sbd_command::devices_differ));
  CHECK(is_refused_with(reports, msg::sbd_command::device_has_two_paths));
  reports["n2"].variables["SBD_OPTS"] = "-n N1";
  CHECK(is_refused_with(reports, msg::sbd_command::slot_name_repeated));
}

TEST_CASE("only an enabled device that works without SBD counts as other fencing") {
  const auto cib = cib_with("stonith-enabled", "true", R"(
    <primitive id="disk" class="stonith" type="external/sbd"/><primitive id="dump" class="stonith" type="fence_kdump"/>
    <template id="t" class="stonith" type="fence_ipmilan"/><primitive id="power" template="t"/>
    <group id="g"><meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>
      <primitive id="off" template="t"/></group>)");
  CHECK(fence_devices(cib).other == std::vector<std::string>{"power"});
  CHECK_FALSE(check_settings(cluster_of(3), cib, without_disks()));
}
