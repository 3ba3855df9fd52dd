// Tests for the events that the controller writes to the event history. A totally ordered event must have the same
// mark on all nodes. Any other event must be attributed to the node that observed it.
#include <catch2/catch.hpp>

#include "common/message/codes/event.hpp"
#include "resmgr/model/placement_reason.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;

namespace {

std::vector<Told> told_of(Alone& node, Input input) {
  return node.core.step(std::move(input), node.now, WallTime{1700000000}).told;
}

QuorumView no_quorum() {
  QuorumView view;
  view.ring = {NodeId(1), 4};
  view.reason = "too few votes";
  return view;
}

}  // namespace

TEST_CASE("events: a totally ordered event has the same mark on all nodes, regardless of delivery time",
          "[controller]") {
  auto one = in_sync(), other = in_sync();
  other.now += std::chrono::seconds(3);
  const groups::GroupView lost{
      group_name, {NodeId(1), 8}, {one.me}, {}, {{{NodeId(2), 7}, groups::Reason::node_down}}, groups::Reason::join,
      {}};
  const auto told = told_of(one, lost);
  REQUIRE(told.size() == 1);
  CHECK(told[0].by_all);
  CHECK(told.back() == told_of(other, lost).back());
  auto later = lost;
  later.ring.seq = 12;
  CHECK(told_of(one, later)[0].mark != told[0].mark);
}

TEST_CASE("events: quorum loss and a shutdown request are recorded as local events", "[controller]") {
  auto one = in_sync(), other = in_sync();
  other.now += std::chrono::seconds(3);
  const auto lost = told_of(one, no_quorum());
  REQUIRE_FALSE(lost.empty());
  CHECK(lost[0].message.text() == "quorum lost: too few votes");
  CHECK(lost[0].message.is(msg::event::quorum_lost));
  CHECK_FALSE(lost[0].by_all);
  const auto asked = told_of(other, ShutdownRequested{});
  REQUIRE_FALSE(asked.empty());
  CHECK_FALSE(asked[0].by_all);
  CHECK(asked[0].mark != told_of(one, ShutdownRequested{})[0].mark);
}

TEST_CASE("events: a start event includes the duration and the placement reason", "[controller]") {
  auto node = with_configuration(R"(<primitive id="VIP" class="ocf" provider="heartbeat" type="Dummy"/>)", "", 1);
  const auto next_result = [&node](const std::string& task) {
    REQUIRE_FALSE(node.commands.empty());
    const auto operation = std::get<Execute>(node.commands.back()).operation;
    REQUIRE(operation.task == task);
    return done(operation, operation.expected_rc);
  };
  node.feed(next_result("monitor"));
  auto result = next_result("start");
  result.exec_time = 120ms;
  node.connected = false;
  const auto sent = node.feed(result).multicasts;
  REQUIRE(sent.size() == 1);
  const auto told = told_of(node, groups::GroupMessage{group_name, node.me, sent[0].guarantee, sent[0].payload});
  REQUIRE_FALSE(told.empty());
  CHECK(told[0].message.text() == "VIP started on n1");
  CHECK(told[0].took == 120ms);
  CHECK(told[0].choice == model::only_eligible.id);
}

TEST_CASE("events: colocated resources have the placement reason 'with', and clone instances have none",
          "[controller]") {
  const auto dummy = [](const char* id) {
    return fmt::format(R"(<primitive id="{}" class="ocf" provider="heartbeat" type="Dummy"/>)", id);
  };
  auto node = with_configuration("<group id='g'>" + dummy("first") + dummy("second") + "</group>" + dummy("with") +
                                     "<clone id='c'>" + dummy("copy") + "</clone>",
                                 "<rsc_colocation id='l' rsc='with' with-rsc='g' score='INFINITY'/>", 1);
  std::map<std::string, std::string> choices;
  while (!node.commands.empty())
    for (const auto& command : std::exchange(node.commands, {})) {
      auto operation = std::get<Execute>(command).operation;
      if (operation.task == "start") choices[operation.resource] = operation.meta[model::placement_reason_attribute];
      node.feed(done(operation, operation.expected_rc));
    }
  CHECK(choices ==
        std::map<std::string, std::string>{{"first", "only"}, {"second", "with"}, {"with", "with"}, {"copy", ""}});
}
