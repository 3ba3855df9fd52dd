// Tests for what the forecast knows about agents: their node attributes, their monitors and their durations.
#include <catch2/catch.hpp>

#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/forecast/timeline.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

namespace relevo::forecast::agent_tests {
namespace {

using explain::test::at_rest;
using explain::test::dummy;
using explain::test::here;
using explain::test::small_cib;
using Ids = std::set<std::string>;

/// Returns the clone `c` of the primitive `db`, which has one parameter.
std::string clone_of(std::string_view provider, std::string_view type, std::string_view name, std::string_view value,
                     bool is_promotable = false, std::string_view operations = "") {
  return fmt::format(R"(<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="{}"/>
      </meta_attributes><primitive id="db" class="ocf" provider="{}" type="{}"><instance_attributes id="i">
      <nvpair id="v" name="{}" value="{}"/></instance_attributes><operations>{}</operations></primitive></clone>)",
                     is_promotable, provider, type, name, value, operations);
}

std::string web_needs(std::string_view attribute, std::string_view value = "1") {
  return fmt::format(R"(<rsc_location id="l" rsc="web"><rule id="r" score="-INFINITY">
      <expression id="e" attribute="{}" operation="ne" value="{}"/></rule></rsc_location>)",
                     attribute, value);
}

Forecast outcome_of(const cib::Document& document, const std::vector<SimulatedEvent>& events) {
  return predict(document, Conditions::of_file(here), events).value();
}

/// Returns a cluster in which `web` follows the primary of `db`, which is on n1.
cib::Document database(std::string_view type, std::string_view operations = "") {
  const auto document =
      small_cib(clone_of("heartbeat", type, "rep_mode", "sync", true, operations) + dummy("web"),
                R"(<rsc_colocation id="w" rsc="web" with-rsc="c" with-rsc-role="Promoted" score="INFINITY"/>
         <rsc_order id="o" first="c" first-action="promote" then="web" then-action="start"/>)");
  StatusWriter writer(document.root(), here.at);
  writer.set_transient("n1", "master-db", "10");
  writer.set_transient("n2", "master-db", "5");
  return at_rest(document);
}

Forecast switchover(const cib::Document& document) {
  StatusWriter(document.root(), here.at).set_transient("n2", "master-db", "1000");
  return outcome_of(document, {});
}

TEST_CASE("forecast: a resource stops and starts with the agent that writes the attribute of its rule") {
  const auto [writer, attribute] =
      GENERATE(std::pair(clone_of("pacemaker", "ping", "host_list", "a"), std::string("pingd")),
               std::pair(clone_of("heartbeat", "ethmonitor", "interface", "eth0"), std::string("ethmonitor-eth0")),
               std::pair(clone_of("pacemaker", "attribute", "name", "flag"), std::string("flag")));
  const auto stopped =
      outcome_of(at_rest(small_cib(writer + dummy("web"), web_needs(attribute))), {{EventKind::disable, "c"}});
  CHECK(stopped.running.empty());
  CHECK(stopped.open_rules.empty());
  // As with the command, enabling the primitive enables its clone.
  const auto started = outcome_of(stopped.document, {{EventKind::enable, "db"}});
  CHECK(started.running.contains("web"));
  CHECK(started.open_rules.empty() == (attribute == "flag"));
}

TEST_CASE("forecast: the tracker publishes its priority at a start, and keeps it at a stop") {
  const auto tracker = clone_of("relevo", "tracker", "instance-web", "priority=150");
  const auto document = at_rest(small_cib(tracker + dummy("web"), web_needs("vip-web", "150000")));
  CHECK(outcome_of(document, {{EventKind::disable, "c"}}).running.contains("web"));
}

TEST_CASE("forecast: a rule on an attribute of an unknown agent is open for its resource and the dependents") {
  auto document = small_cib(clone_of("site", "custom", "a", "b") + dummy("web") + dummy("proxy") + dummy("other"),
                            web_needs("licensed") + R"(<rsc_order id="o" first="web" then="proxy"/>)");
  StatusWriter(document.root(), here.at).set_transient("n1", "licensed", "1");
  document = at_rest(document);
  CHECK(outcome_of(document, {{EventKind::disable, "c"}}).open_rules.at("licensed") == Ids{"proxy", "web"});
  CHECK(outcome_of(document, {{EventKind::disable, "other"}}).open_rules.empty());
  CHECK(outcome_of(small_cib(clone_of("site", "custom", "a", "b") + dummy("web"), web_needs("#uname", "n1")), {})
            .open_rules.empty());
}

TEST_CASE("forecast: a simulated failure uses the monitor of the instance's role") {
  const std::string replica = R"(<op id="u" name="monitor" interval="10s" role="Unpromoted"/>)";
  const auto document =
      database("redis", R"(<op id="a" name="monitor" interval="2s" role="Promoted" on-fail="standby"/>)" + replica);
  CHECK(outcome_of(document, {{EventKind::fail, "db@n1"}}).running.at("db").active == Ids{"n2"});
  CHECK(outcome_of(document, {{EventKind::fail, "db@n2"}}).running.at("db").active == Ids{"n1", "n2"});
  CHECK(outcome_of(database("redis", replica), {{EventKind::fail, "db@n1"}})
            .other_warnings.at(0)
            .text()
            .starts_with("db has no recurring monitor"));
}

TEST_CASE("forecast: an ignored failure does not count against migration-threshold") {
  const auto document = at_rest(small_cib(
      dummy("web", R"(<operations><op id="a" name="monitor" interval="2s" on-fail="ignore"/></operations>)")));
  const auto outcome = outcome_of(document, {{EventKind::fail, "web"}, {EventKind::meta, "web:migration-threshold=1"}});
  CHECK(outcome.running.at("web").active == Ids{"n1"});
}

TEST_CASE("forecast: the pgsql agent leaves a former primary stopped") {
  CHECK(switchover(database("pgsql")).running.at("db") == Locations{{"n2"}, {"n2"}});
  CHECK(switchover(database("redis")).running.at("db") == Locations{{"n1", "n2"}, {"n2"}});
}

TEST_CASE("forecast: a promotion is open if the redis agent scores its instances by their clients") {
  CHECK(switchover(database("redis")).open_rules.at("master-db") == Ids{"db", "web"});
}

TEST_CASE("timeline: a downtime includes the actions between the stop and the start, and needs their durations") {
  const auto document = database("redis");
  const bool is_measured = GENERATE(false, true);
  OperationTimes times(document);
  times.record("db", "promote", WallTime{2000}, 2s);
  times.record("db", promotion_wait, WallTime{2000}, 1s);
  if (is_measured) times.record("db", "demote", WallTime{2000}, 5s);
  Timeline timeline(times);
  timeline.add(switchover(document));
  CHECK(timeline.downtimes().at("web").is_measured == is_measured);
  if (is_measured) CHECK(timeline.downtimes().at("web").expected == 8s);
}

}  // namespace
}  // namespace relevo::forecast::agent_tests
