// Tests for a node that resumes after a pause and has lost its peer. The node must wait before it restarts a resource,
// because the peer may have taken it over.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;

namespace {

/// Returns node n1 of a cluster without a guard time, with VIP running on it.
Alone holder(std::uint32_t nodes = 2) {
  auto node = with_configuration(R"(<primitive id="VIP" class="ocf" provider="heartbeat" type="Dummy"/>)", "", nodes);
  node.ask(1, property("relevo-guard-time", "0"));
  node.stored();
  node.pass(std::chrono::seconds(5));
  REQUIRE(obey(node) == "monitor VIP, start VIP");
  node.pass(std::chrono::seconds(1));
  return node;
}

void lose_other(Alone& node) {
  node.feed(groups::GroupView{group_name,
                              {NodeId(1), 8},
                              {node.me},
                              {},
                              {{{NodeId(2), 7}, groups::Reason::node_down}},
                              groups::Reason::join,
                              {}});
}

void lose_address(Alone& node) {
  auto monitor = running("VIP");
  monitor.task = "monitor";
  monitor.interval = std::chrono::seconds(10);
  auto result = done(monitor, 7);
  result.call_id = 100;
  node.feed(std::move(result));
}

}  // namespace

TEST_CASE("peer loss: after a pause, a node stops a failed resource and waits one second before starting it",
          "[controller]") {
  auto node = holder();
  // Advancing the clock without a Tick simulates a pause of the process.
  node.now += std::chrono::seconds(4);
  lose_other(node);
  lose_address(node);
  node.pass(900ms);
  CHECK(obey(node) == "stop VIP");
  node.pass(200ms);
  CHECK(obey(node) == "start VIP");
}

TEST_CASE("peer loss: a node that its peer has dropped waits one second, although it has noticed no pause",
          "[controller]") {
  auto node = holder();
  node.feed(DroppedByPeer{});
  lose_other(node);
  lose_address(node);
  node.pass(900ms);
  CHECK(obey(node) == "stop VIP");
  node.pass(200ms);
  CHECK(obey(node) == "start VIP");
}

TEST_CASE("peer loss: a drop holds the starts without fencing, if the node is alone or has no guard time",
          "[controller]") {
  const bool has_fencing = GENERATE(false, true);
  const bool has_guard_time = GENERATE(false, true);
  const bool is_alone = GENERATE(false, true);
  auto node = holder(3);
  if (has_guard_time) node.ask(2, property("relevo-guard-time", "300ms"));
  if (has_fencing) node.ask(3, property("stonith-enabled", "true"));
  node.stored();
  node.feed(DroppedByPeer{});
  if (!is_alone) node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1), NodeId(3)}});
  lose_other(node);
  CAPTURE(has_fencing, has_guard_time, is_alone);
  const bool waits = !has_fencing && (is_alone || !has_guard_time);
  CHECK(node.core.snapshot().holds.lost_during_pause == (waits ? "n2" : ""));
}

TEST_CASE("peer loss: an earlier drop by the peer does not delay the recovery after a real failure", "[controller]") {
  auto node = holder();
  node.feed(DroppedByPeer{});
  node.pass(1100ms);
  lose_other(node);
  lose_address(node);
  CHECK(obey(node) == "stop VIP, start VIP");
}

TEST_CASE("peer loss: a node that was not paused restarts its own failed resource immediately", "[controller]") {
  auto node = holder();
  lose_other(node);
  lose_address(node);
  CHECK(obey(node) == "stop VIP, start VIP");
}
