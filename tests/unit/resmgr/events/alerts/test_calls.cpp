// Tests that check which alert agents are called for an event, and with which environment variables.
#include <catch2/catch.hpp>

#include "resmgr/events/alerts/calls.hpp"
#include "resmgr/model/ocf.hpp"

using namespace relevo;
using namespace relevo::alerts;

namespace {

const LocalTime now{WallTime{1'700'000'000}, {}};
const Event node_lost = node_event({"n2", "2"}, false);

cib::Document with_alerts(const std::string& alerts) {
  auto cib = cib::Document::parse("<cib><configuration><crm_config/><nodes/><resources/><constraints/><alerts>" +
                                  alerts + "</alerts></configuration><status/></cib>");
  INFO((cib ? "" : cib.error().message));
  REQUIRE(cib);
  return std::move(*cib);
}

/// Returns the alerts and recipients that are called for the event, in the form `log, mail:ops`.
std::string called(const std::string& alerts, const Event& event) {
  std::string text;
  for (const auto& call : calls_for(event, with_alerts(alerts), now))
    text += (text.empty() ? "" : ", ") + call.alert + (call.recipient.empty() ? "" : ":" + call.recipient);
  return text;
}

std::string set(const std::string& kind, const std::string& id, const std::string& name, const std::string& value) {
  return fmt::format(R"(<{0} id="{1}"><nvpair id="{1}-{2}" name="{2}" value="{3}"/></{0}>)", kind, id, name, value);
}

executor::OperationResult failed_monitor() {
  executor::OperationResult result;
  result.operation.resource = "web";
  result.operation.task = "monitor";
  result.operation.interval = std::chrono::seconds(10);
  result.rc = 7;
  result.status = model::OpStatus::done;
  result.exec_time = std::chrono::milliseconds(42);
  return result;
}

}  // namespace

TEST_CASE("alerts: an agent is called once per recipient, or once if the alert has no recipients", "[alerts]") {
  CHECK(called("", node_lost).empty());
  CHECK(called(R"(<alert id="log" path="/l"/><alert id="mail" path="/m"><recipient id="r1" value="ops"/>
                  <recipient id="r2" value="boss"/></alert>)",
               node_lost) == "log, mail:ops, mail:boss");
}

TEST_CASE("alerts: Pacemaker's variables are set with both the CRM_alert_ and the CRM_notify_ prefix", "[alerts]") {
  const auto cib = with_alerts(R"(<alert id="a" path="/p"><recipient id="r" value="ops"/></alert>)");
  auto call = calls_for(resource_event("n1", failed_monitor()), cib, now).at(0);
  add_sequence_and_timestamp(call, 17, {1'700'000'000, 1234, {}});
  const std::map<std::string, std::string> expected{{"kind", "resource"},
                                                    {"version", "2.1.5"},
                                                    {"recipient", "ops"},
                                                    {"node", "n1"},
                                                    {"rsc", "web"},
                                                    {"task", "monitor"},
                                                    {"interval", "10000"},
                                                    {"rc", "7"},
                                                    {"target_rc", "0"},
                                                    {"status", "0"},
                                                    {"exec_time", "42"},
                                                    {"desc", "not running"},
                                                    {"node_sequence", "17"},
                                                    {"timestamp_epoch", "1700000000"},
                                                    {"timestamp_usec", "1234"},
                                                    {"timestamp", "00:00:00.001234"}};
  for (const std::string prefix : {"CRM_alert_", "CRM_notify_"})
    for (const auto& [name, value] : expected) {
      INFO(prefix << name);
      CHECK(call.environment[prefix + name] == value);
    }
  CHECK(call.environment.size() == 2 * expected.size());
  CHECK(call.program == "/p");
  CHECK(call.timeout == std::chrono::seconds(30));
}

TEST_CASE("alerts: an operation that timed out has the description 'Timed Out'", "[alerts]") {
  auto result = failed_monitor();
  result.rc = 1;
  CHECK(resource_event("n1", result).variables.at("desc") == "error");
  result.status = model::OpStatus::timeout;
  CHECK(resource_event("n1", result).variables.at("desc") == "Timed Out");
}

TEST_CASE("alerts: a fencing event reports the target, the executing node, the requester and the result", "[alerts]") {
  model::Fence fence{"n2", "reboot", model::FenceState::success, "relevo-resmgrd", "n1", "n3", {}};
  CHECK(fencing_event(fence).variables.at("desc") == "Operation reboot of n2 by n3 for relevo-resmgrd@n1: OK");
  CHECK(fencing_event(fence).variables.at("rc") == "0");
  fence.state = model::FenceState::failed;
  fence.reason = "no power";
  CHECK(fencing_event(fence).variables.at("desc") == "Operation reboot of n2 by n3 for relevo-resmgrd@n1: no power");
  CHECK(fencing_event(fence).variables.at("rc") != "0");
}

TEST_CASE("alerts: filters select events by kind and attributes by name", "[alerts]") {
  const auto standby = attribute_event({"n1", "1"}, "standby", "on"), other = attribute_event({"n1", "1"}, "x", "1");
  const auto alert = [](const std::string& select) { return R"(<alert id="a" path="/p">)" + select + "</alert>"; };
  const auto resource = resource_event("n1", failed_monitor());

  for (const std::string usual : {"", "<select/>"}) {
    CHECK(called(alert(usual), node_lost) == "a");
    CHECK(called(alert(usual), resource) == "a");
    CHECK(called(alert(usual), standby).empty());
    CHECK(called(alert(usual), attribute_event({"n1", "1"}, "relevo-witness", "down")) == "a");
    CHECK(called(alert(usual), attribute_event({"n1", "1"}, "relevo-certificates", "expired")) == "a");
  }
  CHECK(called(alert("<select><select_nodes/><select_fencing/></select>"), node_lost) == "a");
  CHECK(called(alert("<select><select_nodes/><select_fencing/></select>"), resource).empty());
  CHECK(called(alert("<select><select_attributes/></select>"), other) == "a");
  CHECK(called(alert("<select><select_attributes/></select>"), node_lost).empty());
  const auto one =
      alert(R"(<select><select_attributes><attribute id="s" name="standby"/></select_attributes></select>)");
  CHECK(called(one, standby) == "a");
  CHECK(called(one, other).empty());
}

TEST_CASE("alerts: the attributes of a recipient override those of its alert", "[alerts]") {
  const auto text = R"(<alert id="a" path="/p">)" + set("instance_attributes", "i", "from", "cluster") +
                    set("instance_attributes", "j", "debug", "1") + set("meta_attributes", "m", "timeout", "15s") +
                    R"(<recipient id="r" value="x">)" + set("instance_attributes", "k", "from", "me") +
                    set("meta_attributes", "n", "timestamp-format", "%s") + "</recipient></alert>";
  auto call = calls_for(node_lost, with_alerts(text), now).at(0);
  CHECK(call.environment["from"] == "me");
  CHECK(call.environment["debug"] == "1");
  CHECK(call.timeout == std::chrono::seconds(15));
  CHECK(call.timestamp_format == "%s");
}

TEST_CASE("alerts: a disabled recipient is skipped, and a disabled alert skips all recipients", "[alerts]") {
  const auto alert = [](const std::string& own, const std::string& of_one) {
    return R"(<alert id="a" path="/p">)" + own + R"(<recipient id="r" value="x">)" + of_one +
           R"(</recipient><recipient id="s" value="y"/></alert>)";
  };
  const auto off = set("meta_attributes", "m", "enabled", "false"), on = set("meta_attributes", "n", "enabled", "true");
  CHECK(called(alert("", off), node_lost) == "a:y");
  CHECK(called(alert(off, on), node_lost).empty());
  CHECK(test_calls_for("a", node_lost, with_alerts(alert("", off)), now).size() == 1);
  CHECK(programs(with_alerts(alert("", off)), now) == std::map<std::string, std::string>{{"a", "/p"}});
  CHECK(programs(with_alerts(alert(off, "")), now).empty());
}

TEST_CASE("alerts: a date rule can disable an alert", "[alerts]") {
  const auto alert = R"(<alert id="a" path="/p"><meta_attributes id="m"><rule id="r" score="0">
    <date_expression id="d" operation="gt" start="2030-01-01"/></rule><nvpair id="e" name="enabled" value="false"/>
    </meta_attributes></alert>)";
  const auto cib = with_alerts(alert);
  CHECK(calls_for(node_lost, cib, now).size() == 1);
  CHECK(calls_for(node_lost, cib, {WallTime{1'900'000'000}, {}}).empty());
}

TEST_CASE("alerts: timestamps support the formats of date(1)", "[alerts]") {
  EventTime at{1'700'000'000, 98'765, {}};
  at.local.tm_year = 123, at.local.tm_mon = 10, at.local.tm_mday = 4, at.local.tm_hour = 22;
  CHECK(timestamp("%H:%M:%S.%06N", at) == "22:00:00.098765");
  CHECK(timestamp("%Y-%m-%d,%H:%M:%S.%01N", at) == "2023-11-04,22:00:00.0");
  CHECK(timestamp("%s %3N %N %-d %%", at) == "1700000000 098 098765000 4 %");
  CHECK(timestamp("no field, 100%", at) == "no field, 100%");
  CHECK(timestamp("", at).empty());
}
