// Devices that report a running node as off, and edits that would replace a fence. See rules P10 and P12 in
// docs/internals/safety.md.
#include <catch2/catch.hpp>

#include "resmgr/forecast/readiness.hpp"
#include "tests/unit/resmgr/controller/recovery_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

class WrongDevice : public RecoveryCluster {
 public:
  bool is_distrusted(std::uint32_t id = 1) { return !fencer::distrusted_devices(nodes[id].core.document()).empty(); }

  /// n2 stalls and answers ping, the device reports it off, and it returns.
  void stall_and_return() {
    status_says_off = true;
    answers_ping = {2};
    connect({{1}});
    pause(2, 1s);
    nodes[2].view.clear();
    connect({{1, 2}});
    pass(1s);
    status_says_off = false;
    REQUIRE(is_distrusted());
  }
};

}  // namespace

TEST_CASE_METHOD(WrongDevice, "a power status of off does not release the resources of a node that answers ping") {
  stall_and_return();
  CHECK(count("start S2") + count("on n2") == 0);
  CHECK(is_distrusted(2));
  CHECK(nodes[1].core.digest() == nodes[2].core.digest());
}

TEST_CASE_METHOD(WrongDevice, "a distrusted device blocks readiness") {
  stall_and_return();
  const auto all = forecast::assess(nodes[1].core.document(), forecast::Conditions::of_file({wall(), 0s}));
  REQUIRE(all.size() == 2);
  for (const auto& one : all) CHECK(one.reason.text().find("power is distrusted for n2") != std::string::npos);
}

TEST_CASE_METHOD(WrongDevice, "a reboot fails if the node keeps answering ping, and a confirmation still works") {
  answers_ping = {2};
  lose_peer();
  pass(4s);
  REQUIRE(fence_calls.size() == 1);
  answer_fence(true);
  pass(2min);
  CHECK(holders("S2") == "n2");
  CHECK(is_distrusted());
  CHECK(count("reboot n2") == 1);
  submit(1, confirmation("n2"));
  CHECK(count("start S2 on n1") == 1);
}

TEST_CASE_METHOD(WrongDevice,
                 "a device that cuts the power just after its answer succeeds when the node falls silent") {
  answers_ping = {2};
  lose_peer();
  pass(4s);
  answer_fence(true);
  pass(2s);
  CHECK(count("start S2") == 0);
  power_off(2);
  answers_ping.clear();
  pass(3200ms);
  CHECK(holders("S2") == "n1");
  CHECK_FALSE(is_distrusted());
}

TEST_CASE_METHOD(WrongDevice, "a new boot ID proves a reboot that was too short for the pings to show") {
  answers_ping = {2};
  lose_peer();
  pass(4s);
  answer_fence(true);
  boot(2);
  connect({{1, 2}});
  pass(10s);
  CHECK_FALSE(is_distrusted());
  CHECK(nodes[1].core.snapshot().fences.front().state == model::FenceState::success);
}

TEST_CASE_METHOD(WrongDevice, "the next fencing level applies when the node contradicts a device") {
  submit(1, edit(cib::Verb::create, "resources", R"(<primitive id="pdu" class="stonith" type="fence_y"/>)"));
  submit(1, edit(cib::Verb::create, "configuration", R"(<fencing-topology>
      <fencing-level id="f1" target="n2" index="1" devices="power"/>
      <fencing-level id="f2" target="n2" index="2" devices="pdu"/></fencing-topology>)"));
  answers_ping = {2};
  lose_peer();
  pass(4s);
  answer_fence(true);
  pass(6s);
  REQUIRE(fence_calls.size() == 1);
  CHECK(fence_calls.front().operation.resource == "pdu");
  answers_ping.clear();
  answer_fence_of("n2");
  pass(1200ms);
  CHECK(holders("S2") == "n1");
}

TEST_CASE_METHOD(WrongDevice, "a return without a reboot distrusts the device that has reported the node as off") {
  const bool reboots = GENERATE(false, true);
  nodes[2].powered = false;
  connect({{1}});
  pass(1s);
  REQUIRE(count("start S2 on n1") == 1);
  if (GENERATE(false, true)) restart_process(1);
  // A restarted process asks the device again, and does not know the boot ID of its peer.
  if (GENERATE(false, true)) pass(30s);
  nodes[2].powered = true;
  nodes[2].view.clear();
  if (reboots) boot(2);
  connect({{1, 2}});
  pass(1s);
  CHECK(is_distrusted() == !reboots);
}

TEST_CASE_METHOD(WrongDevice, "distrust outlasts a restart of the cluster and an edit of the status") {
  stall_and_return();
  submit(1, edit(cib::Verb::replace, "status",
                 R"(<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>)"));
  REQUIRE(is_acknowledged(1));
  CHECK(is_distrusted());
  power_off(2);
  boot(1);
  connect({{1}});
  pass(1min);
  CHECK(is_distrusted());
  CHECK(count("reboot n2") + count("on n2") == 0);
}

TEST_CASE_METHOD(WrongDevice, "distrust outlasts the deletion of all node states") {
  stall_and_return();
  submit(1, edit(cib::Verb::replace, "status", "<status/>"));
  REQUIRE(is_acknowledged(1));
  CHECK(is_distrusted());
}

TEST_CASE("a verdict on other parameters does not end the distrust of a device") {
  DeviceTrust trust;
  const fencer::DeviceUse wrong{"power", "n2", "wrong"};
  trust.merge(trust.next(wrong, false, 1));
  trust.merge(trust.next({"power", "n2", "other"}, true, 1));
  CHECK(trust.distrusted() == std::vector{wrong});
  for (int i = 0; i < 20; ++i) trust.merge(trust.next({"power", "n2", std::to_string(i)}, true, 1));
  CHECK(trust.verdicts().size() == 8);
}

TEST_CASE_METHOD(WrongDevice, "distrust ends when the parameters change or a test passes") {
  stall_and_return();
  SECTION("the parameters change") { submit(1, device_address("192.0.2.2")); }
  SECTION("a test passes") {
    submit(1, FenceRequest{{.node = "n2"}});
    answers_ping.clear();
    answer_fence_of("n2");
    pass(1200ms);
    connect({{1}});
    // The disk of n2 still has the distrust.
    boot(2);
    connect({{1, 2}});
    CHECK_FALSE(is_distrusted(2));
  }
  CHECK_FALSE(is_distrusted());
}

TEST_CASE_METHOD(WrongDevice, "a test of a device that does not stop the node fails, and the node stays a member") {
  answers_ping = {2};
  submit(1, FenceRequest{{.node = "n2"}});
  answer_fence(true);
  pass(6s);
  CHECK(error_of(1).find("still answers") != std::string::npos);
  CHECK(holders("S2") == "n2");
  CHECK(is_distrusted());
}

TEST_CASE("no edit erases an unclean node until it has been confirmed as off") {
  TestCluster cluster(3);
  cluster.nodes[1].level = GENERATE(own_level, oldest_level);
  cluster.restart_process(1);
  cluster.connect({{1, 2}});
  cluster.pass(4s);
  const std::vector<Request> edits{
      CleanupRequest{"", "n3", true}, RecoveryCluster::edit(cib::Verb::remove, "status", R"(<node_state id="3"/>)"),
      RecoveryCluster::edit(cib::Verb::modify, "nodes", R"(<node id="3" uname="n3" type="ping"/>)"),
      RecoveryCluster::edit(cib::Verb::remove, "nodes", R"(<node id="3"/>)")};
  const auto is_refused = [&](const Request& request) {
    cluster.ask(2, request);
    cluster.pass(100ms);
    return std::holds_alternative<Error>(cluster.nodes[2].replies.back().answer);
  };
  for (const auto& request : edits) CHECK(is_refused(request));
  CHECK_FALSE(is_refused(RecoveryCluster::edit(cib::Verb::modify, "nodes", R"(<node id="3"><instance_attributes id="a">
      <nvpair id="a-standby" name="standby" value="on"/></instance_attributes></node>)")));
  CHECK(cluster.holders("S3") == "n3");
  cluster.ask(2, RecoveryCluster::confirmation("n3"));
  CHECK_FALSE(is_refused(edits.back()));
}
