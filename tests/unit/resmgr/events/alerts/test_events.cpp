// Tests that check which events the controller sends to alert agents, and that it sends no event twice.
#include <catch2/catch.hpp>

#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/node/alerting.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;

namespace {

constexpr const char* alert =
    R"(<alerts><alert id="a" path="/p"><select><select_nodes/><select_resources/><select_fencing/><select_attributes/></select></alert></alerts>)";

/// Returns a comma-separated summary of the alerts since the last call.
std::string told(Alone& node) {
  std::string text;
  for (auto& call : std::exchange(node.alerts, {})) {
    const auto fact = [&](const std::string& name) { return call.environment["CRM_alert_" + name]; };
    const auto what = fact("kind") == "resource"
                          ? fact("rsc") + " " + fact("task") + " " + fact("interval") + " " + fact("rc")
                      : fact("kind") == "attribute" ? fact("attribute_name") + "=" + fact("attribute_value")
                                                    : fact("node") + " " + fact("desc");
    text += (text.empty() ? "" : ", ") + what;
  }
  return text;
}

/// Returns a synced node with an alert for all kinds of events. `goes_on` simulates a restart of the resource manager
/// on a node that stayed in the cluster. `remembered` lists the resources that the previous process had started.
Alone told_of_everything(bool goes_on, const std::vector<executor::Operation>& remembered = {}) {
  Alone node;
  Started started;
  started.instance = 42;
  started.goes_on = goes_on;
  started.remembered = remembered;
  started.cib = cib::Document::parse(fmt::format(
                                         R"(<cib epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
    <nodes><node id="1" uname="n1"/></nodes><resources/><constraints/>{}</configuration><status/></cib>)",
                                         alert))
                    .value();
  node.feed(std::move(started));
  // The probes find all remembered resources running.
  for (std::size_t i = 0; i < remembered.size(); ++i) node.feed(done(std::get<Execute>(node.commands[i]).operation, 0));
  node.feed(Connected{NodeId(1), 1, {{NodeId(1), "n1"}, {NodeId(2), "n2"}}});
  node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1)}});
  node.quorum(true);
  node.view();
  node.stored();
  return node;
}

executor::Operation operation(const std::string& task, int interval_s = 0, int expected = 0) {
  auto op = running("web");
  op.task = task;
  op.interval = std::chrono::seconds(interval_s);
  op.expected_rc = expected;
  return op;
}

cib::Document state(int updates, bool second_is_member) {
  return cib::Document::
      parse(fmt::format(
                R"(<cib epoch="1" num_updates="{}" admin_epoch="0"><configuration><crm_config/><nodes/><resources/><constraints/>{}
    </configuration><status><node_state id="1" uname="n1" in_ccm="true" crmd="online"/>
    <node_state id="2" uname="n2" in_ccm="{}" crmd="offline"/></status></cib>)",
                updates, alert, second_is_member))
          .value();
}

}  // namespace

TEST_CASE("alerts: a node sends membership alerts when it joins, but a daemon restart repeats no alerts", "[alerts]") {
  auto booted = told_of_everything(false);
  CHECK(told(booted) == "n1 member");
  booted.pass(std::chrono::seconds(5));
  booted.view();
  CHECK(told(booted).empty());
  auto restarted = told_of_everything(true, {running("web")});
  restarted.feed(done(operation("monitor", 10), 0));
  CHECK(told(restarted).empty());
  restarted.feed(done(operation("monitor", 10), 7));
  CHECK(told(restarted).starts_with("web monitor 10000 7, "));
}

TEST_CASE("alerts: the loss or return of a node causes one alert, and an offline controller causes none", "[alerts]") {
  Alerting alerting;
  alerting.start(true, {});
  CHECK(alerting.collect_changes(state(1, true), "n1").empty());
  CHECK(alerting.collect_changes(state(2, true), "n1").empty());  // crmd is offline, but n2 is still a member
  CHECK(alerting.collect_changes(state(3, false), "n1") == std::vector{alerts::node_event({"n2", "2"}, false)});
  CHECK(alerting.collect_changes(state(4, false), "n1").empty());
  CHECK(alerting.collect_changes(state(5, true), "n1") == std::vector{alerts::node_event({"n2", "2"}, true)});
}

TEST_CASE("alerts: operations cause alerts, except probes, notifications and repeated monitor successes", "[alerts]") {
  auto node = told_of_everything(true);
  node.feed(done(operation("monitor", 0, 7), 7));
  CHECK(told(node).empty());
  node.feed(done(operation("start"), 0));
  node.feed(done(operation("monitor", 10), 0));
  node.feed(done(operation("monitor", 10), 0));
  CHECK(told(node) == "web start 0 0, web monitor 10000 0");
  node.feed(done(operation("monitor", 10), 1));
  node.feed(done(operation("monitor", 10), 0));
  // The failure also increments the fail count, which causes an attribute alert.
  const auto all = told(node);
  CHECK(all.starts_with("web monitor 10000 1, "));
  CHECK(all.find("fail-count-web#monitor_10000=1") != std::string::npos);
  CHECK(all.ends_with("web monitor 10000 0"));
  node.feed(done(operation("notify"), 0));
  CHECK(told(node).empty());
}

TEST_CASE("alerts: an attribute causes an alert when it is set, changed or deleted", "[alerts]") {
  auto node = told_of_everything(true);
  node.ask(1, AttributeRequest{"n1", "colour", "green"});
  node.ask(2, AttributeRequest{"n1", "colour", "green"});
  node.ask(3, AttributeRequest{"n1", "colour", "red"});
  node.ask(4, AttributeRequest{"n1", "colour", std::nullopt});
  CHECK(told(node) == "colour=green, colour=red, colour=");
}

TEST_CASE("alerts: an agent that cannot run is listed in the cluster notices until the problem is fixed", "[alerts]") {
  auto node = told_of_everything(true);
  const auto notices = [&] { return texts_of(cib::notices(cib::Document::parse(node.core.snapshot().cib).value())); };
  node.pass(std::chrono::seconds(1));
  CHECK(notices().empty());
  node.feed(AlertTrouble{verbatim("alert a: /p does not exist")});
  node.pass(std::chrono::seconds(1));
  CHECK(notices() == std::vector<std::string>{"n1 cannot send alerts: alert a: /p does not exist"});
  node.feed(AlertTrouble{});
  node.pass(std::chrono::seconds(1));
  CHECK(notices().empty());
}

TEST_CASE("alerts: a manual fencing confirmation causes a fencing alert", "[alerts]") {
  auto node = told_of_everything(true);
  FenceRequest request;
  request.order.node = "n2";
  request.order.action = "off";
  request.order.confirm = true;
  request.order.client = "stonith_admin";
  node.ask(1, request);
  CHECK(told(node) == "n2 Operation off of n2 by nobody for stonith_admin@n1: OK");
}
