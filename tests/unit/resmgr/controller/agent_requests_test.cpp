// What the controller does with the requests of resource agents and booth: private attributes, writes during a
// notification, calls on a node that is cut off, and tickets without quorum.
#include <catch2/catch.hpp>

#include <functional>

#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/dc/repeated_actions.hpp"
#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/controller/sync/packets.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"
#include "tests/unit/resmgr/transition/plan_builder.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

AttributeRequest private_write(const std::string& node, std::optional<std::string> value) {
  return {node, "lsn", std::move(value), {}, true};
}

/// Returns the private attributes as "n1:lsn=7 ".
std::string private_values(const Controller& core) {
  std::string text;
  for (const auto& [node, name, value] : core.snapshot().private_attributes)
    text += fmt::format("{}:{}={} ", node, name, value);
  return text;
}

/// Returns a node with two instances of a promotable clone, which are started and have no promotion score.
///
/// A new plan keeps a notification that is running, so it takes two instances for one to be repeated.
Alone with_standby() {
  auto node = with_configuration(R"(<clone id="c"><meta_attributes id="m">
    <nvpair id="m1" name="promotable" value="true"/><nvpair id="m2" name="notify" value="true"/>
    <nvpair id="m3" name="globally-unique" value="true"/><nvpair id="m4" name="clone-max" value="2"/>
    <nvpair id="m5" name="clone-node-max" value="2"/></meta_attributes>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsqlms"/></clone>)",
                                 "", 1);
  REQUIRE_THAT(obey(node), Contains("start db"));
  return node;
}

/// Sets the promotion score and runs at most 30 actions. Returns the number of notifications before the promotion.
int notifications_before_promotion(Alone& node, const std::function<Request(int)>& write_in_notification) {
  node.ask(1, AttributeRequest{"n1", "master-db:0", "10"});
  int count = 0;
  for (; count < 30 && !node.commands.empty(); ++count) {
    const auto operation = std::get<Execute>(node.commands.front()).operation;
    if (operation.task == "promote") break;
    node.commands.erase(node.commands.begin());
    node.ask(2, write_in_notification(count));
    node.stored();
    node.feed(done(operation, 0));
  }
  return count;
}

ApplyRequest ticket_change(const std::string& attributes) {
  const auto text = fmt::format(R"(<tickets><ticket_state id="T" {}/></tickets>)", attributes);
  return {cib::Change{{{cib::Verb::modify, "status", text, true}}, "", "crm_ticket", "root", {}}};
}

bool is_refused(const std::vector<Reply>& replies) { return std::holds_alternative<Error>(replies.back().answer); }

}  // namespace

TEST_CASE("A private attribute reaches every node and does not change the CIB") {
  TestCluster cluster(3);
  const auto before = cluster.nodes[2].core.snapshot().cib;
  cluster.ask(1, private_write("n1", "7"));
  CHECK(private_values(cluster.nodes[2].core) == "n1:lsn=7 ");
  CHECK_THAT(cluster.nodes[2].core.snapshot().cib, !Contains("lsn"));
  CHECK(cib::Document::parse(before)->version() == cluster.nodes[2].core.version());
  CHECK(cluster.nodes[2].core.snapshot().idle);

  SECTION("later writes are private without the option") {
    cluster.ask(3, AttributeRequest{"n3", "lsn", "9"});
    cluster.ask(3, AttributeRequest{"n1", "lsn", std::nullopt});
    CHECK(private_values(cluster.nodes[2].core) == "n1:lsn= n3:lsn=9 ");
  }
  SECTION("a write on a node that was cut off reaches the others when it returns") {
    cluster.connect({{1, 2}, {3}});
    cluster.ask(3, private_write("n3", "8"));
    cluster.connect({{1, 2, 3}});
    CHECK(private_values(cluster.nodes[1].core) == "n1:lsn=7 n3:lsn=8 ");
    CHECK(cluster.nodes[1].core.digest() == cluster.nodes[3].core.digest());
  }
  SECTION("it is dropped when its node is lost") {
    cluster.power_off(1);
    cluster.connect({{2, 3}});
    CHECK(private_values(cluster.nodes[2].core).empty());
  }
}

TEST_CASE("A write in a notification does not hold up the promotion unless it changes the CIB") {
  auto node = with_standby();
  SECTION("a private attribute with a new value") {
    CHECK(notifications_before_promotion(node, [](int n) { return private_write("n1", std::to_string(n)); }) == 2);
  }
  SECTION("a transient attribute with the same value") {
    CHECK(notifications_before_promotion(node, [](int) { return AttributeRequest{"n1", "master-db:0", "10"}; }) == 2);
  }
  SECTION("a property with the same value") {
    CHECK(notifications_before_promotion(node, [](int) { return property("primary", "n1"); }) == 2);
  }
  CHECK_THAT(node.log, !Contains("without progress"));
}

TEST_CASE("A plan that repeats without progress is reported until the cluster is idle") {
  auto node = with_standby();
  const auto warnings = [&] { return cib::notices(cib::Document::parse(node.core.snapshot().cib).value()); };
  const auto write = [](int n) { return AttributeRequest{"n1", "calls", std::to_string(n)}; };
  REQUIRE(notifications_before_promotion(node, write) == 30);
  CHECK_THAT(node.log,
             Contains("keeps repeating the same action (notify of db:") && Contains("on n1) without progress"));
  REQUIRE(warnings().size() == 1);
  CHECK_THAT(warnings()[0].text(), Contains("keeps repeating the same action (notify of db:"));
  CHECK_THAT(obey(node), Contains("promote db"));
  node.pass(5s);
  REQUIRE(node.core.snapshot().idle);
  CHECK(warnings().empty());
}

TEST_CASE("Notifications between other actions and failure recovery do not count as a repeating plan") {
  RepeatedActions repeated;
  const auto fire = [&](scheduler::Task task, const std::string& node) {
    relevo::test::PlanBuilder builder;
    const auto id = builder.add("db", task, node);
    repeated.on_fired({std::make_shared<const scheduler::Plan>(builder.plan), id});
  };
  for (int i = 0; i < 2 * RepeatedActions::limit; ++i) {
    fire(scheduler::Task::notify, "n0");
    fire(scheduler::Task::start, fmt::format("n{}", i));
  }
  CHECK_FALSE(repeated.repeating());
  for (int i = 0; i < RepeatedActions::limit; ++i) fire(scheduler::Task::start, "n0");
  CHECK(repeated.repeating().value().text() == "start of db on n0");
  repeated.on_failure("db");
  CHECK_FALSE(repeated.repeating());
}

TEST_CASE("An agent that stops on a node without a membership daemon gets every answer at once") {
  auto node = with_configuration(R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>)", "", 1);
  REQUIRE(obey(node) == "monitor db, start db");
  node.connected = false;
  node.feed(MembershipLost{verbatim("killed")});
  node.pass(5s);
  REQUIRE(node.urgent() == "stop db");
  node.replies.clear();
  node.ask(1, private_write("n1", "7"));
  CHECK(private_values(node.core) == "n1:lsn=7 ");
  node.ask(2, AttributeRequest{"n2", "master-db", std::nullopt});
  node.ask(3, property("primary", "none"));
  node.ask(4, CleanupRequest{"db", "n1"});
  CHECK(node.replies.size() == 4);
  CHECK_THAT(node.core.snapshot().cib, Contains(R"(have-quorum="0")") && Contains(R"(operation="stop")"));
}

TEST_CASE("A partition without quorum can revoke a ticket but cannot grant one") {
  TestCluster cluster(3);
  cluster.ask(1, ticket_change(R"(granted="true" expires="100")"));
  cluster.connect({{1}, {2}, {3}});
  cluster.pass(5s);
  auto& minority = cluster.nodes[3];
  cluster.ask(3, ticket_change(R"(granted="false" expires="0")"));
  CHECK_FALSE(is_refused(minority.replies));
  CHECK_THAT(minority.core.snapshot().cib, Contains(R"(granted="false")"));
  cluster.ask(3, ticket_change(R"(granted="true")"));
  CHECK(is_refused(minority.replies));
  auto mixed = ticket_change(R"(granted="false" expires="1")");
  mixed.change.operations.push_back(property("maintenance-mode", "true").change.operations[0]);
  cluster.ask(3, mixed);
  CHECK(is_refused(minority.replies));

  cluster.connect({{1, 2}, {3}});
  SECTION("the revocation survives the merge with a partition that has not written the ticket") {
    cluster.connect({{1, 2, 3}});
    CHECK_THAT(cluster.nodes[1].core.snapshot().cib, Contains(R"(granted="false")"));
  }
  SECTION("a renewal in the majority wins") {
    cluster.ask(1, ticket_change(R"(granted="true" expires="200")"));
    cluster.connect({{1, 2, 3}});
    CHECK_THAT(minority.core.snapshot().cib, Contains(R"(granted="true")"));
  }
}
