// Tests for the fencing history in the cluster status: text and XML in the format of crm_mon, and JSON.
#include <algorithm>
#include <catch2/catch.hpp>

#include <cstdlib>
#include <ctime>

#include <nlohmann/json.hpp>

#include "common/message/codes/quorum.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/fences.hpp"
#include "resmgr/status/json.hpp"
#include "resmgr/status/text.hpp"
#include "resmgr/status/xml.hpp"

using namespace relevo;
using resmgr::Fence;
using resmgr::FenceState;

namespace {

constexpr std::int64_t noon = 1'798'027'200;  // 2026-12-23 12:00:00 UTC

const bool in_utc = [] {
  ::setenv("TZ", "UTC", 1);
  ::tzset();
  return true;
}();

Fence fence(const char* target, const char* action, FenceState state, std::int64_t at, const char* delegate = "n1",
            const char* reason = "") {
  return {target, action, state, "relevo-resmgrd", "n1", delegate, WallTime{at}, reason};
}

status::ClusterView cluster_with(std::vector<Fence> fences) {
  resmgr::Snapshot snapshot;
  snapshot.local_node = "n1";
  snapshot.fences = std::move(fences);
  auto cluster = status::build(cib::Document(), snapshot, {WallTime{noon}, {}});
  REQUIRE(cluster);
  return std::move(*cluster);
}

std::string text(const status::ClusterView& cluster, status::TextOptions options = {}) {
  options.heading = options.nodes = options.resources = options.failures = false;
  return status::render(cluster, options);
}

const std::vector<Fence> three = {fence("n3", "reboot", FenceState::pending, noon, ""),
                                  fence("n3", "reboot", FenceState::failed, noon - 10, "n1", "no answer"),
                                  fence("n3", "reboot", FenceState::failed, noon - 20, "n1", "no answer"),
                                  fence("n2", "off", FenceState::success, noon - 30, ""),
                                  fence("n2", "off", FenceState::failed, noon - 40)};

}  // namespace

TEST_CASE("fences: the default status shows pending actions and unresolved failures without duplicates", "[view]") {
  CHECK(text(cluster_with(three)) ==
        "Failed Fencing Actions:\n"
        "  * reboot of n3 by n1 for relevo-resmgrd@n1 last failed at 2026-12-23 11:59:50Z (no answer)\n"
        "\nPending Fencing Actions:\n"
        "  * reboot of n3 for relevo-resmgrd@n1 last pending\n");
  CHECK(text(cluster_with({})).empty());
}

TEST_CASE("fences: the full history includes successes, repeated failures and resolved failures", "[view]") {
  status::TextOptions options;
  options.fences_succeeded = options.all_fences = true;
  const auto all = text(cluster_with(three), options);
  CHECK(all.find("  * turning off of n2 by a human for relevo-resmgrd@n1 successful at 2026-12-23 11:59:30Z\n") !=
        std::string::npos);
  CHECK(all.find("  * turning off of n2 by n1 for relevo-resmgrd@n1 failed at 2026-12-23 11:59:20Z\n") !=
        std::string::npos);
  CHECK(std::count(all.begin(), all.end(), '*') == 5);
  options.detail = true;
  CHECK(text(cluster_with(three), options)
            .find("  * reboot of n3 failed (no answer): delegate=n1, client=relevo-resmgrd, origin=n1, "
                  "completed='2026-12-23 11:59:50Z'\n") != std::string::npos);
}

TEST_CASE("fences: the XML and JSON output contain the fencing history", "[view]") {
  const auto cluster = cluster_with(three);
  const auto xml = status::to_xml(cluster, "crm_mon");
  CHECK(xml.find("  <fence_history>\n    <fence_event action=\"reboot\" target=\"n3\" client=\"relevo-resmgrd\" "
                 "origin=\"n1\" status=\"pending\"/>\n") != std::string::npos);
  CHECK(xml.find("status=\"failed\" exit-reason=\"no answer\" delegate=\"n1\" completed=\"2026-12-23 11:59:50Z\"/>") !=
        std::string::npos);
  CHECK(xml.find("status=\"success\" delegate=\"a human\" completed=") != std::string::npos);
  CHECK(status::to_xml(cluster_with({}), "crm_mon").find("fence_history") == std::string::npos);
  const auto json = nlohmann::json::parse(status::to_json(cluster));
  CHECK(json["fences"].size() == 5);
  CHECK(json["fences"][1]["reason"] == "no answer");
}

TEST_CASE("fences: successful unfencing does not count as fencing and does not resolve a fencing failure", "[view]") {
  CHECK(status::is_successful_fencing(fence("n2", "reboot", FenceState::success, noon)));
  CHECK_FALSE(status::is_successful_fencing(fence("n2", "on", FenceState::success, noon)));
  CHECK_FALSE(status::is_successful_fencing(fence("n2", "off", FenceState::failed, noon)));
  CHECK(text(cluster_with({fence("n2", "on", FenceState::success, noon), fence("n2", "off", FenceState::failed, noon)}))
            .find("turning off of n2 by n1") != std::string::npos);
}

TEST_CASE("fences: the status keeps naming the confirmation while a failed fence is being retried", "[view]") {
  const auto document = cib::Document::parse(R"(<cib have-quorum="1" dc-uuid="1"><configuration><crm_config/>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources><primitive id="power" class="stonith" type="fence_dummy"/></resources><constraints/></configuration>
    <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="member"/></status></cib>)");
  REQUIRE(document);
  const auto names_command = [&](std::vector<Fence> fences, const UserMessage& quorum_reason = {}) {
    resmgr::Snapshot snapshot;
    snapshot.quorum_reason = quorum_reason;
    snapshot.fences = std::move(fences);
    const auto cluster = status::build(*document, snapshot, {WallTime{noon}, {}});
    REQUIRE(cluster);
    return std::ranges::any_of(cluster->warnings, [](const UserMessage& warning) {
      return warning.text().find("'relevo stonith confirm n2'") != std::string::npos;
    });
  };
  const auto retry = fence("n2", "reboot", FenceState::pending, noon);
  CHECK_FALSE(names_command({retry}));
  CHECK_FALSE(names_command({retry, fence("n2", "on", FenceState::failed, noon - 30, "n2", "no answer")}));
  CHECK(names_command({retry, fence("n2", "reboot", FenceState::failed, noon - 30, "n1", "no answer")}));
  CHECK_FALSE(names_command({retry, fence("n2", "reboot", FenceState::failed, noon - 3600, "n1", "no answer")}));
  CHECK_FALSE(names_command({retry, fence("n2", "reboot", FenceState::success, noon - 30)}));
  // `relevo quorum unblock` is enough, unless the device is known to fail.
  CHECK_FALSE(names_command({}, msg::quorum::waiting_for_all(1, 2)));
  CHECK(names_command({fence("n2", "reboot", FenceState::failed, noon)}, msg::quorum::waiting_for_all(1, 2)));
}
