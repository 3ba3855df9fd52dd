// One controller against a scripted surrounding: what it does when it is cut off, restarted, asked, paused.
// Whole clusters are in tests/sim/cluster.
#include <catch2/catch.hpp>

#include <set>

#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;

TEST_CASE("controller: a change is answered only when it is on disk", "[controller]") {
  auto node = in_sync();
  REQUIRE(node.core.is_synced());
  node.ask(7, property("stonith-enabled", "false"));
  CHECK(node.replies.empty());
  REQUIRE(node.persist.has_value());
  CHECK(node.persist->cib.find("stonith-enabled") != std::string::npos);
  node.stored();
  REQUIRE(node.replies.size() == 1);
  CHECK(node.replies[0].id == 7);
  CHECK(std::holds_alternative<cib::Version>(node.replies[0].answer));
}

TEST_CASE("controller: a failed write is never acknowledged", "[controller]") {
  auto node = in_sync();
  node.ask(7, property("a", "1"));
  REQUIRE(node.persist.has_value());
  node.feed(Stored{std::exchange(node.persist, std::nullopt)->ticket, verbatim("disk full")});
  REQUIRE(node.replies.size() == 1);
  const auto& error = std::get<Error>(node.replies[0].answer);
  CHECK(error.kind == ErrorKind::timeout);
  CHECK(error.message.find("n1 cannot save the configuration") != std::string::npos);
  CHECK(node.core.snapshot().cib.find("disk full") != std::string::npos);
  node.pass(std::chrono::seconds(2));
  REQUIRE(node.persist.has_value());  // it tries again
  node.stored();
  CHECK(node.core.snapshot().cib.find("disk full") == std::string::npos);
}

TEST_CASE("controller: a copy that was damaged is no empty configuration: the node waits for another one",
          "[controller]") {
  Alone node;
  Started started;
  started.damage = verbatim("torn");
  node.feed(std::move(started));
  node.feed(Connected{NodeId(1), 1, {{NodeId(1), "n1"}}});
  node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1)}});
  node.quorum(true);
  node.view();
  node.pass(std::chrono::seconds(5));
  CHECK_FALSE(node.core.is_synced());
  CHECK(node.core.snapshot().quorum_reason.text().find("torn") != std::string::npos);
}

TEST_CASE("controller: text that nobody could read again is refused at once", "[controller]") {
  auto node = in_sync();
  node.ask(1, AttributeRequest{"n1", "note", "ok\a"});
  node.ask(2, AttributeRequest{"n1", std::string(5000, 'n'), "ok"});
  node.ask(3, CleanupRequest{"a\nb", "", false});
  REQUIRE(node.replies.size() == 3);
  for (const auto& reply : node.replies) CHECK(std::get<Error>(reply.answer).kind == ErrorKind::invalid);
}

TEST_CASE("controller: who cannot read what was ordered stops what it runs, leaves, and joins again later",
          "[controller]") {
  auto node = in_sync();
  executor::Operation watch = running("VIP");
  watch.task = "monitor";
  node.feed(done(watch, 0));
  node.pass(std::chrono::milliseconds(300));
  REQUIRE(node.last.may_renew_leases);
  node.feed(groups::GroupMessage{group_name, {NodeId(2), 9}, groups::Guarantee::agreed, Bytes{7, 200, 1}});
  CHECK(node.core.is_synced());  // an optional one
  node.feed(groups::GroupMessage{group_name, {NodeId(2), 9}, groups::Guarantee::agreed, Bytes{3, 200, 1}});
  CHECK_FALSE(node.core.is_synced());
  CHECK(node.stopped_everything());
  CHECK_FALSE(node.last.may_renew_leases);
  node.joined = false;
  CHECK(node.urgent() == "stop VIP");
  node.end("stop VIP");
  CHECK(node.left);
  node.pass(std::chrono::seconds(6));
  CHECK(node.joined);
  node.view();
  CHECK(node.core.is_synced());
}

TEST_CASE("controller: one of two waits for the other's resource manager while its host is there", "[controller]") {
  Alone node;
  node.start();
  node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 8}, {NodeId(1), NodeId(2)}});
  QuorumView view;
  view.ring = {NodeId(1), 8};
  view.quorate = view.two_node = true;
  view.quorum = 1;
  view.expected_votes = view.total_votes = 2;
  view.ring = {NodeId(1), 8};
  view.members = {NodeId(1), NodeId(2)};
  view.votes = {1, 1};
  node.feed(view);
  node.view();
  node.ask(1, property("a", "1"));
  node.stored();
  CHECK(node.replies.empty());
  node.pass(std::chrono::milliseconds(2900));
  CHECK(node.replies.empty());
  node.pass(std::chrono::milliseconds(500));
  node.stored();
  REQUIRE(node.replies.size() == 1);
  CHECK(std::holds_alternative<cib::Version>(node.replies[0].answer));
}

TEST_CASE("controller: without quorum a change is refused and says that nothing was done", "[controller]") {
  auto node = in_sync();
  node.quorum(false);
  node.ask(8, property("a", "1"));
  REQUIRE(node.replies.size() == 1);
  const auto& error = std::get<Error>(node.replies[0].answer);
  CHECK(error.kind == ErrorKind::no_quorum);
  CHECK(error.message.find("too few votes") != std::string::npos);
}

TEST_CASE("controller: an invalid change is answered with its reason at once", "[controller]") {
  auto node = in_sync();
  cib::Change change;
  change.operations.push_back({cib::Verb::create, "resources", "<nonsense id='x'/>", false, false, false});
  node.ask(9, ApplyRequest{std::move(change)});
  REQUIRE(node.replies.size() == 1);
  CHECK(std::get<Error>(node.replies[0].answer).kind == ErrorKind::invalid);
}

TEST_CASE("controller: a change asked for before the sync waits for it", "[controller]") {
  Alone node;
  node.start();
  node.ask(3, property("a", "1"));
  CHECK(node.replies.empty());
  node.quorum(true);
  node.view();
  node.stored();
  node.stored();
  REQUIRE(node.replies.size() == 1);
  CHECK(std::holds_alternative<cib::Version>(node.replies[0].answer));
}

TEST_CASE("controller: a restarted process looks what runs before it joins", "[controller]") {
  Alone node;
  node.start({running("VIP")});
  CHECK_FALSE(node.joined);
  REQUIRE(node.commands.size() == 1);
  const auto probe = std::get<Execute>(node.commands[0]).operation;
  CHECK(probe.task == "monitor");
  CHECK(probe.interval.count() == 0);
  node.feed(done(probe, 0));
  CHECK(node.joined);
  node.quorum(true);
  node.view();
  CHECK(node.core.is_synced());
  CHECK(node.core.snapshot().cib.find("lrm_resource id=\"VIP\"") != std::string::npos);
  CHECK_FALSE(node.stopped_everything());
}

TEST_CASE("controller: a restarted process that finds no cluster within two seconds stops what it found", "[controller]") {
  Alone node;
  Started started;
  started.remembered = {running("VIP")};
  node.feed(std::move(started));
  node.feed(done(std::get<Execute>(node.commands[0]).operation, 0));
  node.pass(std::chrono::milliseconds(1900));
  CHECK_FALSE(node.stopped_everything());
  node.pass(std::chrono::milliseconds(200));
  CHECK(node.stopped_everything());
}

TEST_CASE("controller: a restarted process that is told of no quorum stops what it found soon", "[controller]") {
  Alone node;
  node.start({running("VIP")});
  node.feed(done(std::get<Execute>(node.commands[0]).operation, 0));
  node.quorum(false);
  node.pass(std::chrono::milliseconds(150));
  CHECK_FALSE(node.stopped_everything());
  node.pass(std::chrono::milliseconds(100));
  CHECK(node.stopped_everything());
}

TEST_CASE("controller: without its membership daemon it stops everything at once", "[controller]") {
  auto node = in_sync();
  node.feed(done(running("VIP"), 0));
  executor::Operation watch = running("VIP");
  watch.task = "monitor";
  node.feed(done(watch, 0));
  node.pass(std::chrono::milliseconds(300));
  REQUIRE(node.last.may_renew_leases);
  node.commands.clear();
  node.connected = false;
  node.feed(MembershipLost{verbatim("killed")});
  CHECK(node.stopped_everything());
  CHECK_FALSE(node.last.may_renew_leases);
  CHECK_FALSE(node.core.is_synced());
}

TEST_CASE("controller: without quorum it stops everything at once, with no-quorum-policy=ignore nothing", "[controller]") {
  for (const bool ignore : {false, true}) {
    auto node = in_sync();
    if (ignore) node.ask(1, property("no-quorum-policy", "ignore"));
    executor::Operation watch = running("VIP");
    watch.task = "monitor";
    node.feed(done(watch, 0));
    node.commands.clear();
    node.quorum(false);
    CHECK(node.stopped_everything() == !ignore);
    CHECK(node.last.may_renew_leases == ignore);
  }
}

TEST_CASE("controller: while the arbiter decides, what runs goes on and no change is taken; refused, all is stopped at once", "[controller]") {
  auto node = in_sync();
  executor::Operation watch = running("VIP");
  watch.task = "monitor";
  node.feed(done(watch, 0));
  node.commands.clear();
  node.quorum(false, true);
  node.pass(std::chrono::seconds(1));
  CHECK_FALSE(node.stopped_everything());
  CHECK(node.last.may_renew_leases);
  node.replies.clear();
  node.ask(7, property("stonith-enabled", "false"));
  REQUIRE(node.replies.size() == 1);
  node.quorum(false);
  CHECK(node.stopped_everything());
  CHECK_FALSE(node.last.may_renew_leases);
}

TEST_CASE("controller: half of the votes are enough with the arbiter's vote, or where a tie was broken in its favour", "[controller]") {
  for (const bool arbiter : {false, true}) {
    auto node = in_sync();
    node.quorum(false);
    QuorumView view;
    view.ring = {NodeId(1), 4};
    view.quorate = true;
    view.quorum = 2;
    view.total_votes = arbiter ? 2 : 1;
    view.device_vote = view.device_configured = arbiter;
    view.device_votes = arbiter ? 1 : 0;
    view.auto_tie_breaker = !arbiter;
    view.members = {NodeId(1)};
    view.votes = {1};
    node.feed(view);
    node.replies.clear();
    node.ask(9, property("stonith-enabled", "false"));
    node.stored();
    REQUIRE(node.replies.size() == 1);
    CHECK(std::holds_alternative<cib::Version>(node.replies[0].answer));
  }
}

TEST_CASE("controller: without quorum, where none is asked for, a fresh node waits for the others before it starts anything", "[controller]") {
  Alone node;
  Started started;
  started.cib = cib::Document::parse(R"(<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.0"><configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="q" name="no-quorum-policy" value="ignore"/><nvpair id="s" name="stonith-enabled" value="false"/>
      <nvpair id="d" name="dc-deadtime" value="5s"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/></nodes>
    <resources><primitive id="VIP" class="ocf" provider="heartbeat" type="Dummy"/></resources>
    <constraints/></configuration><status/></cib>)").value();
  node.feed(std::move(started));
  node.feed(Connected{NodeId(1), 1, {{NodeId(1), "n1"}, {NodeId(2), "n2"}}});
  node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1)}});
  node.quorum(false);
  node.view();
  node.stored();
  REQUIRE(node.core.is_synced());
  SECTION("until dc-deadtime is over") {
    node.pass(std::chrono::milliseconds(4900));
    CHECK(node.commands.empty());
    node.pass(std::chrono::milliseconds(200));
    CHECK_FALSE(node.commands.empty());
  }
  SECTION("or until there is quorum") {
    node.quorum(true);
    CHECK_FALSE(node.commands.empty());
  }
}

TEST_CASE("controller: a pause of the process does not count as a stalled write", "[controller]") {
  auto node = in_sync();
  node.ask(1, property("maintenance-mode", "true"));
  REQUIRE(node.persist.has_value());
  node.now += 10s;
  node.pass(1s);
  CHECK_THAT(node.log, !Catch::Contains("taking too long"));
  node.pass(6s);
  CHECK_THAT(node.log, Catch::Contains("taking too long"));
}

TEST_CASE("controller: after a pause it renews no lease until the membership has answered", "[controller]") {
  auto node = in_sync();
  node.pass(std::chrono::milliseconds(500));
  REQUIRE(node.last.may_renew_leases);
  node.now += std::chrono::seconds(3);
  node.feed(Tick{});
  CHECK(node.pinged);
  CHECK_FALSE(node.last.may_renew_leases);
  node.feed(PingAnswered{});
  CHECK(node.last.may_renew_leases);
}

TEST_CASE("controller: it rests longer while nothing but news can change anything", "[controller]") {
  auto node = in_sync();
  node.feed(Tick{});
  const auto calm = *node.core.next_deadline() - node.now;
  node.quorum(false);
  CHECK(*node.core.next_deadline() - node.now < calm);
}

TEST_CASE("controller: asked to stop with nothing running it leaves and ends", "[controller]") {
  auto node = in_sync();
  node.feed(ShutdownRequested{});
  CHECK(node.exited);
}

TEST_CASE("controller: asked to stop while cut off it stops its resources itself", "[controller]") {
  Alone node;
  node.start({running("VIP")});
  const auto probe = std::get<Execute>(node.commands[0]).operation;
  node.feed(done(probe, 0));
  node.feed(ShutdownRequested{});
  CHECK(node.stopped_everything());
  CHECK_FALSE(node.exited);
  auto stop = running("VIP");
  stop.task = "stop";
  node.feed(done(stop, 0));
  CHECK(node.exited);
}

TEST_CASE("controller: cut off, it tries again what it could not stop", "[controller]") {
  auto node = in_sync();
  executor::Operation watch = running("VIP");
  watch.task = "monitor";
  node.feed(done(watch, 0));
  node.connected = false;
  node.feed(MembershipLost{verbatim("killed")});
  CHECK(node.urgent() == "stop VIP");
  node.pass(std::chrono::seconds(5));
  CHECK(node.urgent().empty());  // it is on its way
  node.end("stop VIP", 1);
  node.pass(std::chrono::milliseconds(2500));
  CHECK(node.urgent() == "stop VIP");
}

TEST_CASE("controller: garbage from the group is noted and changes nothing", "[controller]") {
  auto node = in_sync();
  const auto before = node.core.digest();
  node.feed(groups::GroupMessage{group_name, {NodeId(2), 9}, groups::Guarantee::agreed, Bytes{3, 200, 1, 2, 3}});
  CHECK_FALSE(node.last.notes.empty());
  CHECK(node.core.digest() == before);
}

TEST_CASE("controller: a subscriber gets one push for many changes close together", "[controller]") {
  auto node = in_sync();
  node.ask(1, SubscribeRequest{});
  std::size_t pushes = 0;
  for (std::uint64_t i = 0; i < 20; ++i) {
    node.ask(10 + i, AttributeRequest{"n1", "color", std::to_string(i)});
    pushes += node.last.pushes.size();
  }
  CHECK(pushes <= 1);
  node.now += std::chrono::milliseconds(25);
  node.feed(Tick{});
  CHECK(node.last.pushes.size() == 1);
}

TEST_CASE("controller: who cleans up a group means its members", "[controller]") {
  auto node = in_sync({running("a"), running("b"), running("alone")});
  cib::Change change;
  change.operations.push_back({cib::Verb::create, "resources",
                               R"(<group id="G"><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/><primitive id="b" class="ocf" provider="heartbeat" type="Dummy"/></group>)"});
  node.ask(7, ApplyRequest{std::move(change)});
  node.stored();
  node.ask(8, CleanupRequest{"G", "", true});
  node.stored();
  REQUIRE(node.replies.size() == 2);
  const auto& cleaned = std::get<Cleaned>(node.replies[1].answer).items;
  REQUIRE(cleaned.size() == 2);
  CHECK(cleaned[0].resource == "a");
  CHECK(cleaned[1].resource == "b");
}
