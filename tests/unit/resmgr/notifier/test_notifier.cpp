// Which messages the notifier sends for a written sequence of faults, and how it formats them.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "common/message/codes/comparison.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/takeover.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/events/alerts/builtin.hpp"
#include "resmgr/events/alerts/calls.hpp"
#include "resmgr/notifier/format.hpp"
#include "resmgr/notifier/notifier.hpp"

namespace relevo::notifier::notifier_test {
namespace {

namespace code = msg::event;
using Catch::Contains;
using takeover::Verdict;
using Subjects = std::vector<std::string>;

/// Two nodes and the service `web`, which runs on n1 and is ready.
struct Cluster {
  Observation seen;
  State state = initial_state(1'000'000);
  std::vector<events::Entry> history;
  Message last;

  Cluster() {
    seen.now_ms = state.created_ms;
    seen.local_node = "n2";
    seen.online_nodes = {"n1", "n2"};
    seen.configured = {"web"};
    start_on("n1");
    set_verdict(Verdict::ready, {});
    CHECK(wait(1min).empty());
  }

  void event(const UserMessage& item, const char* origin = "") {
    auto& entry = history.emplace_back(events::event_entry({seen.now_ms / 1000}, {item}));
    entry.ms = seen.now_ms % 1000;
    entry.event_id = fmt::format("e{}", history.size());
    entry.origin = origin;
  }
  void set_verdict(Verdict verdict, const UserMessage& reason, const char* id = "web") {
    seen.readiness[id] = {id, "n1", "n2", verdict, reason};
  }
  void start_on(const char* node) {
    event(code::resource_started("web", node));
    seen.services["web"].nodes = {node};
  }
  void stop() {
    seen.services["web"].nodes.clear();
    seen.readiness.erase("web");
  }
  void fail() { event(code::operation_failed("monitor", "web", "n1", code::result_code(7))); }
  void lose(const char* node, const char* origin = "") {
    event(code::node_lost(node), origin);
    seen.online_nodes.erase(node);
    seen.offline_nodes.insert(node);
  }
  void rejoin(const char* node) {
    event(code::synchronized(2, 2, "0.2", "n2"));
    seen.offline_nodes.erase(node);
    seen.online_nodes.insert(node);
  }

  /// Lets the time pass, and returns the subjects of the messages. The notifier runs only when it has asked to, and
  /// each run reads the stored state, as that of a new DC does.
  Subjects wait(Duration time) {
    Subjects subjects;
    for (const auto end = seen.now_ms + to_ms(time);;) {
      state = decode_state(encode_state(state)).value();
      const auto delay = to_ms(decide(state, seen, history));
      for (const auto& message : std::exchange(state.outbox, {})) subjects.push_back((last = message).subject);
      if (seen.now_ms + delay > end) {
        seen.now_ms = end;
        return subjects;
      }
      seen.now_ms += delay;
    }
  }
  [[nodiscard]] std::string text() const { return format_mail(last, {"site", "n2"}, {"ops"}, ""); }
};

const LocalTime any_time{WallTime{1000}, 0s};

cib::Document document_with(const std::string& configuration) {
  return cib::Document::parse("<cib><configuration>" + configuration + "</configuration></cib>").value();
}

}  // namespace

TEST_CASE("a power loss gives one message with the downtime, and the return of the node gives one") {
  Cluster cluster;
  cluster.lose("n1");
  cluster.stop();
  CHECK(cluster.wait(3s).empty());
  cluster.event(code::node_fenced("n1", "off", "", ""));
  CHECK(cluster.wait(1s).empty());
  cluster.start_on("n2");
  cluster.set_verdict(Verdict::blocked, msg::takeover::no_target());
  CHECK(cluster.wait(48h) == Subjects{"Lost n1: services have recovered"});
  CHECK_THAT(cluster.text(), Contains("web failed over from n1 to n2") && Contains("Downtime: 4.0 s") &&
                                 Contains("No other node can take over web") && Contains("Next step: Check the power"));
  const auto first = cluster.last;
  cluster.rejoin("n1");
  cluster.set_verdict(Verdict::unchecked, msg::takeover::not_checked("n1"));
  CHECK(cluster.wait(2min) == Subjects{"Resolved: Lost n1"});
  CHECK((!first.is_ended && cluster.last.is_ended && cluster.last.problem == first.problem));
  CHECK(cluster.last.downtime_ms == 4000);
  cluster.set_verdict(Verdict::ready, {});
  CHECK(cluster.wait(2h).empty());
}

TEST_CASE("failures that the cluster repairs in one go give one message") {
  Cluster cluster;
  for (int i = 0; i < 2; ++i) {
    cluster.fail();
    CHECK(cluster.wait(1500ms).empty());
    cluster.start_on("n1");
    CHECK(cluster.wait(5s).empty());
  }
  CHECK(cluster.wait(1h) == Subjects{"web failed on n1: services have recovered"});
  CHECK((cluster.last.is_ended && cluster.last.downtime_ms == 3000));
  CHECK_THAT(cluster.last.next_step, Contains("relevo resource cleanup web"));
}

TEST_CASE("a failure that leaves no target is resolved when the service has one again") {
  Cluster cluster;
  cluster.fail();
  cluster.start_on("n2");
  cluster.set_verdict(Verdict::blocked, msg::takeover::no_target());
  CHECK(cluster.wait(2h).size() == 1);
  cluster.set_verdict(Verdict::ready, {});
  CHECK(cluster.wait(1h) == Subjects{"Resolved: web failed on n1"});
}

TEST_CASE("an outage is reported before it ends, its retries are not, and its end has the whole downtime") {
  Cluster cluster;
  cluster.fail();
  cluster.stop();
  cluster.seen.is_idle = false;
  CHECK(cluster.wait(1min) == Subjects{"web failed on n1: web down"});
  CHECK_THAT(cluster.text(), Contains("30.0 s so far") && Contains("relevo explain web"));
  for (int i = 0; i < 9; ++i) {
    cluster.event(code::operation_failed("start", "web", "n1", code::result_code(1)));
    CHECK(cluster.wait(1min).empty());
  }
  cluster.start_on("n1");
  CHECK(cluster.wait(1h) == Subjects{"Resolved: web failed on n1"});
  CHECK(cluster.last.downtime == "10 min 0 s");
}

TEST_CASE("after a failed fence, the services and the node are each reported when they are back") {
  Cluster cluster;
  cluster.lose("n1");
  cluster.stop();
  cluster.event(code::fence_failed("n1", "reboot", "no answer"));
  CHECK(cluster.wait(5min) == Subjects{"Lost n1: web down"});
  CHECK_THAT(cluster.last.next_step, Contains("relevo stonith confirm n1"));
  cluster.start_on("n2");
  CHECK(cluster.wait(1h) == Subjects{"Lost n1: services have recovered"});
  cluster.rejoin("n1");
  CHECK(cluster.wait(1h) == Subjects{"Resolved: Lost n1"});
}

TEST_CASE("a service that stays down without a fault is reported, unless the work is planned") {
  Cluster cluster;
  cluster.seen.has_planned_work = true;
  cluster.stop();
  CHECK(cluster.wait(3h).empty());
  cluster.seen.has_planned_work = false;
  CHECK(cluster.wait(1min).empty());
  CHECK(cluster.wait(1h) == Subjects{"Outage: web down"});
  cluster.seen.services.clear();
  CHECK(cluster.wait(1h) == Subjects{"Resolved: Outage"});
  CHECK_THAT(cluster.text(), Contains("web was disabled"));
}

TEST_CASE("a node without quorum reports only a loss that lasts, and its view is not reported after the merge") {
  Cluster cluster;
  cluster.lose("n1", "n2");
  cluster.stop();
  cluster.seen.has_quorum = false;
  CHECK(cluster.wait(50s).empty());
  SECTION("it stays alone") {
    CHECK(cluster.wait(1h) == Subjects{"Lost n1: web down"});
    CHECK_THAT(cluster.text(), Contains("n2 has no quorum"));
  }
  SECTION("it rejoins") {
    cluster.seen.has_quorum = true;
    cluster.rejoin("n1");
    cluster.seen.services["web"].nodes = {"n1"};
    CHECK(cluster.wait(1h).empty());
  }
}

TEST_CASE("an incident from before the alert was added is not reported") {
  Cluster cluster;
  cluster.fail();
  cluster.start_on("n1");
  cluster.seen.now_ms += 20'000;
  cluster.state = initial_state(cluster.seen.now_ms);
  CHECK(cluster.wait(1h).empty());
}

TEST_CASE("a flapping resource gives a few messages an hour, and does not hide another fault") {
  Cluster cluster;
  std::size_t count = 0;
  for (int i = 0; i < 100; ++i) {
    cluster.fail();
    cluster.start_on("n1");
    count += cluster.wait(30s).size();
  }
  CHECK(count == 6);
  CHECK_THAT(cluster.text(), Contains("keeps recurring"));
  SECTION("a defect") {
    cluster.set_verdict(Verdict::blocked, msg::takeover::check_failed("takeover.unit", "n2"));
    CHECK(cluster.wait(2min) == Subjects{"Failover not ready for web"});
  }
  SECTION("a lost node") {
    cluster.lose("n2");
    CHECK(cluster.wait(1min).size() == 1);
    CHECK_THAT(cluster.text(), Contains("node n2 is lost"));
  }
  SECTION("an outage") {
    cluster.fail();
    cluster.stop();
    CHECK(cluster.wait(1min) == Subjects{"web failed on n1: web down"});
  }
}

TEST_CASE("a readiness that stays lost gives one message, and its return gives one") {
  Cluster cluster;
  SECTION("blocked") { cluster.set_verdict(Verdict::blocked, msg::takeover::check_failed("takeover.unit", "n2")); }
  SECTION("a failed trial") {
    cluster.set_verdict(Verdict::unchecked, msg::readiness::with_advice(msg::readiness::trial_failed("n2"), "x"));
  }
  SECTION("an expired certificate") { cluster.set_verdict(Verdict::unchecked, msg::comparison::with_remedy("x", "y")); }
  SECTION("no target") { cluster.set_verdict(Verdict::blocked, msg::takeover::no_target()); }
  CHECK(cluster.wait(50s).empty());
  CHECK(cluster.wait(20s) == Subjects{"Failover not ready for web"});
  CHECK_THAT(cluster.text(), Contains("Downtime: none") && Contains("relevo doctor"));
  CHECK(cluster.wait(72h).empty());
  cluster.set_verdict(Verdict::unchecked, msg::readiness::outdated("n2"));
  CHECK(cluster.wait(1h).empty());
  cluster.set_verdict(Verdict::ready, {});
  CHECK(cluster.wait(1h) == Subjects{"Resolved: Failover not ready for web"});
}

TEST_CASE("routine work gives no message") {
  Cluster cluster;
  SECTION("a change that the next trial covers") {
    cluster.set_verdict(Verdict::unchecked, msg::readiness::outdated("n2"));
    CHECK(cluster.wait(10min).empty());
  }
  SECTION("a standby, and the moment after it") {
    cluster.seen.has_planned_work = true;
    cluster.event(code::resource_stopped("web", "n1"));
    cluster.start_on("n2");
    cluster.set_verdict(Verdict::blocked, msg::takeover::no_target());
    CHECK(cluster.wait(8h).empty());
    cluster.seen.has_planned_work = false;
    CHECK(cluster.wait(20s).empty());
  }
  SECTION("an update") {
    cluster.seen.is_updating = true;
    cluster.set_verdict(Verdict::blocked, msg::takeover::check_failed("takeover.unit", "n2"));
    CHECK(cluster.wait(1h).empty());
    cluster.seen.is_updating = false;
  }
  SECTION("the reboot of a node that was stopped cleanly") {
    cluster.seen.offline_nodes = {"n2"};
    cluster.set_verdict(Verdict::blocked, msg::takeover::no_target());
    CHECK(cluster.wait(10min).empty());
  }
  cluster.set_verdict(Verdict::ready, {});
  CHECK(cluster.wait(48h).empty());
}

TEST_CASE("a service that was never ready has lost nothing, but its defect is reported") {
  Cluster cluster;
  cluster.seen.configured.insert("db");
  cluster.seen.services["db"].nodes = {"n1"};
  cluster.set_verdict(Verdict::blocked, msg::takeover::no_target(), "db");
  CHECK(cluster.wait(48h).empty());
  cluster.set_verdict(Verdict::unchecked, msg::readiness::never_started("n2"), "db");
  CHECK(cluster.wait(48h).empty());
  cluster.set_verdict(Verdict::blocked, msg::takeover::check_failed("takeover.unit", "n2"), "db");
  cluster.set_verdict(Verdict::blocked, msg::takeover::prerequisite_blocked("db"));
  CHECK(cluster.wait(1h) == Subjects{"Failover not ready for db"});
  cluster.set_verdict(Verdict::unchecked, msg::readiness::never_started("n2"), "db");
  CHECK(cluster.wait(1h) == Subjects{"Resolved: Failover not ready for db"});
}

TEST_CASE("a service that stays down does not hide the lost readiness of another one") {
  Cluster cluster;
  cluster.seen.configured.insert("db");
  cluster.seen.services["db"] = {};
  CHECK(cluster.wait(1h) == Subjects{"Outage: db down"});
  cluster.set_verdict(Verdict::blocked, msg::takeover::no_target());
  CHECK(cluster.wait(1h) == Subjects{"Failover not ready for web"});
}

TEST_CASE("outdated evidence is reported if nothing renews it, and a later defect is reported too") {
  Cluster cluster;
  cluster.set_verdict(Verdict::unchecked, msg::readiness::outdated("n2"));
  CHECK(cluster.wait(48h).size() == 1);
  cluster.set_verdict(Verdict::blocked, msg::takeover::check_failed("takeover.unit", "n2"));
  CHECK(cluster.wait(1h).size() == 1);
  cluster.set_verdict(Verdict::ready, {});
  CHECK(cluster.wait(1h).size() == 1);
}

TEST_CASE("a flapping readiness stays open until it is stable") {
  Cluster cluster;
  std::size_t count = 0;
  for (int i = 0; i < 12; ++i) {
    cluster.set_verdict(Verdict::blocked, msg::takeover::check_failed("takeover.unit", "n2"));
    count += cluster.wait(2min).size();
    cluster.set_verdict(Verdict::ready, {});
    count += cluster.wait(2min).size();
  }
  CHECK(count == 5);
  CHECK(cluster.wait(1h) == Subjects{"Resolved: Failover not ready for web"});
}

TEST_CASE("a failed delivery keeps its message, and is retried after a pause of at most a minute") {
  auto state = initial_state(1000);
  state.outbox = {test_message("first", 1), test_message("second", 2)};
  for (const Duration pause : {5s, 10s, 20s, 40s, 60s, 60s}) {
    record_delivery(state, "refused", 5000);
    CHECK(delivery_delay(state, 5000) == pause);
  }
  record_delivery(state, "", 5000);
  CHECK(state.outbox == std::vector{test_message("second", 2)});
  CHECK((state.delivery_error.empty() && delivery_delay(state, 5000) == Duration()));
}

TEST_CASE("the state of the partition that had quorum wins a merge") {
  auto majority = initial_state(1000), minority = majority;
  majority.quorate_revision = majority.revision = 6;
  minority.quorate_revision = 5;
  minority.revision = 50;
  CHECK((is_newer(majority, minority) && !is_newer(minority, majority) && is_newer(majority, initial_state(2000))));
  CHECK_FALSE(decode_state("{\"created_ms\": ").has_value());
}

TEST_CASE("text from an agent adds no mail header and no chat markup") {
  auto message = test_message("ops", 0);
  message.subject = "web\r\nBcc: other@example.com";
  message.happened = {one_line(verbatim("\"<!channel>\"\n\xff"))};
  const auto mail = format_mail(message, {"site", "n2"}, {"a@example.com", "root"}, "");
  CHECK(mail.starts_with("To: a@example.com, root\nSubject: [site] web??Bcc: other@example.com\nAuto-Submitted"));
  const auto body = parse_json(format_webhook(message, {"site", "n2"}));
  CHECK_THAT(body.at("text").get<std::string>(), Contains("\"&lt;!channel&gt;\"") && Contains("1970-01-01 00:00:00"));
  CHECK(body.at("state") == "ended");
}

TEST_CASE("a receiver is one plain address, or an HTTP URL") {
  for (const auto* address : {"root", "o'neil+ha@example.com"}) CHECK(alerts::check_mail_address(address));
  for (const auto* address : {"", "-oQ/tmp", "a@b\nBcc: c@d", "a@b, c@d", "|/bin/sh", "/etc/passwd", "a@", "a@b@c"})
    CHECK_FALSE(alerts::check_mail_address(address));
  CHECK(alerts::check_webhook_url("https://user:word@[::1]:8443/a?b=c"));
  for (const auto* url : {"", "file:///etc/shadow", "example.com/hook", "https:///hook", "https://a/b c"})
    CHECK_FALSE(alerts::check_webhook_url(url));
}

TEST_CASE("a built-in alert gets no single events, and an alert agent beside it gets them") {
  const auto document = document_with(R"(<alerts><alert id="agent" path="/bin/true"/>
    <alert id="mail" path="builtin:mail"><recipient id="a" value="a@example.com"/></alert></alerts>)");
  const auto calls = alerts::calls_for(alerts::node_event({"n1", "1"}, false), document, any_time);
  REQUIRE(calls.size() == 1);
  CHECK(calls.front().alert == "agent");
  CHECK_FALSE(alerts::find_receiver("agent", document, any_time).has_value());
  CHECK(alerts::find_receiver("mail", document, any_time).value().addresses == Subjects{"a@example.com"});
}

TEST_CASE("a service that needs a disabled resource is not expected to run") {
  const auto document = document_with(R"(<nodes><node id="1" uname="n1"/></nodes><resources>
    <primitive id="db" class="systemd" type="db"><meta_attributes id="m">
      <nvpair id="r" name="target-role" value="Stopped"/></meta_attributes></primitive>
    <primitive id="app" class="systemd" type="app"/><primitive id="web" class="systemd" type="web"/></resources>
    <constraints><rsc_order id="o" first="db" then="app"/></constraints>)");
  const auto seen = observe(document, forecast::Conditions::of_file(any_time));
  CHECK(seen.configured == Names{"app", "db", "web"});
  CHECK((seen.services.size() == 1 && seen.services.at("web").nodes.empty()));
}

TEST_CASE("a target with old files and a renewal that was not deployed are defects, and edits are not") {
  const auto shortfall_with = [](const char* active_attribute, const char* standby_report) {
    constexpr const char* node_state = R"(<node_state id="{0}" uname="n{0}" in_ccm="true" crmd="online" join="member">
      <transient_attributes id="{0}"><instance_attributes id="s{0}"><nvpair id="f{0}" name="#file-revisions" value="{1}"/>{2}
      </instance_attributes></transient_attributes><lrm id="{0}"><lrm_resources><lrm_resource id="web" class="systemd" type="web">
      <lrm_rsc_op id="web_last_0" operation="monitor" call-id="1" rc-code="{3}" op-status="0" interval="0"/>
      </lrm_resource></lrm_resources></lrm></node_state>)";
    const auto document = cib::Document::parse(fmt::format(
        R"(<cib admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration><crm_config>
      <cluster_property_set id="p"><nvpair id="s" name="stonith-enabled" value="false"/>
      <nvpair id="q" name="no-quorum-policy" value="ignore"/></cluster_property_set></crm_config>
      <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources><primitive id="web" class="systemd" type="web">
      <meta_attributes id="m"><nvpair id="a" name="relevo-service" value="web"/>
      <nvpair id="b" name="relevo-files" value="/etc/letsencrypt"/></meta_attributes></primitive></resources><constraints/>
      </configuration><status>{}{}</status></cib>)",
        fmt::format(node_state, 1, "web,b,2,0,,a", active_attribute, 0),
        fmt::format(node_state, 2, standby_report, "", 7)));
    return shortfall_of(observe(document.value(), forecast::Conditions::of_file(any_time)).readiness.at("web"));
  };
  CHECK(shortfall_with("", "web,b,2,0,,a") == Shortfall::unproven);
  CHECK(shortfall_with("", "web,b,2,0,e,a") == Shortfall::unproven);
  CHECK(shortfall_with("", "web,a,1,0,,") == Shortfall::defect);
  CHECK(shortfall_with(R"(<nvpair id="r" name="relevo-renewal" value="failed"/>)", "web,b,2,0,,a") ==
        Shortfall::defect);
}

}  // namespace relevo::notifier::notifier_test
