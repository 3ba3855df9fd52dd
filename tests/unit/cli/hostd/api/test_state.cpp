// Tests for the JSON cluster state and the resource details that the web UI displays.
#include <fmt/format.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>

#include "cli/hostd/api/details.hpp"
#include "cli/hostd/api/latency.hpp"
#include "cli/hostd/api/links.hpp"
#include "cli/hostd/api/state.hpp"
#include "cli/hostd/api/state_serializer.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/quorum.hpp"
#include "common/message/codes/takeover.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/status/conditions.hpp"
#include "tests/unit/cli/hostd/api/cluster.hpp"

using namespace relevo;
using namespace relevo::cli::hostd::api;
using nlohmann::json;
using test::today;

namespace {

constexpr const char* all_votes = "quorate: 2 of 2 expected votes, one is enough in a two-node cluster";

json picture(const cib::Document& document, bool is_idle = true, const std::string& quorum = all_votes,
             const std::vector<events::Entry>& past = {}, const std::vector<model::Fence>& fences = {},
             const std::map<std::string, std::string>& moves = {},
             const std::optional<std::vector<forecast::Readiness>>& readiness = {}) {
  resmgr::Snapshot snapshot;
  snapshot.local_node = snapshot.dc = "nodo1.example.com";
  snapshot.quorate = quorum.starts_with("quorate");
  snapshot.synced = true;
  snapshot.idle = is_idle;
  snapshot.quorum_reason = verbatim(quorum);  // as the daemon of an earlier release sends it
  snapshot.fences = fences;
  const auto cluster = status::build(document, snapshot, today);
  REQUIRE(cluster);
  const auto failovers = forecast::failovers(
      document,
      forecast::Conditions::of_cluster(today, {}, nullptr, status::typed_quorum_reason(snapshot.quorum_reason), {}));
  return state_of({document, snapshot, *cluster, past, readiness.value_or(failovers), moves, 305ms, {{"VIP", 645}}});
}

}  // namespace

TEST_CASE("state: a healthy cluster reports its votes and each resource's node, start time and failover target",
          "[hostd_page]") {
  const auto state = picture(test::cluster());
  INFO(state.dump(2));
  CHECK(state["revision"] == "0.7.3");
  CHECK(state["cluster"]["name"] == "shop");
  CHECK(state["cluster"]["verdict"] == "ok");
  CHECK(state["cluster"]["may_fail"] == 1);
  CHECK(state["cluster"]["votes"] == 2);
  CHECK(state["cluster"]["all_votes"] == 2);
  REQUIRE(state["resources"].size() == 2);
  const auto& vip = state["resources"][0];
  CHECK(vip["id"] == "VIP");
  CHECK(vip["state"] == "started");
  CHECK(vip["nodes"] == json::array({"nodo1.example.com"}));
  CHECK(vip["since"] == 1766000000);
  CHECK(vip["about"] == "172.31.0.100");
  REQUIRE(vip["if_fails"].size() == 1);
  CHECK(vip["if_fails"][0]["to"] == "nodo2.example.com");
  CHECK(vip["if_fails"][0]["about_ms"] == 645);
  REQUIRE(state["nodes"].size() == 2);
  CHECK(state["nodes"][0]["short"] == "nodo1");
  CHECK(state["nodes"][0]["state"] == "online");
  CHECK(state["nodes"][0]["running"] == 2);
  REQUIRE(state["troubles"].size() == 1);
  CHECK(state["troubles"][0]["id"] == "no_fencing");
}

TEST_CASE("state: a stopped resource is listed first and marks the cluster as down", "[hostd_page]") {
  const auto state = picture(test::cluster(R"(<rsc_location id="a" rsc="web" node="nodo1.example.com" score="0"/>)"));
  CHECK(state["cluster"]["verdict"] == "ok");
  auto text = test::cluster_text();
  // web has stopped on nodo1, too.
  const auto started = test::record("web", "Dummy", true, 2), stopped = test::record("web", "Dummy", false, 2);
  text.replace(text.find(started), started.size(), stopped);
  const auto document = cib::Document::parse(text);
  REQUIRE(document);
  const auto down = picture(*document);
  INFO(down.dump(2));
  CHECK(down["cluster"]["verdict"] == "down");
  CHECK(down["resources"][0]["id"] == "web");
  CHECK(down["resources"][0]["state"] == "stopped");
  CHECK(down["troubles"][0]["id"] == "resource_stopped");
  CHECK(picture(*document, false)["resources"][0]["state"] == "starting");  // the cluster is not idle yet
}

TEST_CASE("state: a resource that is stopping or is about to start does not mark the cluster as down", "[hostd_page]") {
  const auto web_of = [](const json& state) {
    INFO(state.dump(2));
    CHECK(state["cluster"]["verdict"] == "ok");
    for (const auto& one : state["resources"])
      if (one["id"] == "web") return one;
    return json();
  };
  const auto stopping = web_of(picture(test::busy_cluster("web", "stop"), false));
  CHECK(stopping["state"] == "stopping");
  CHECK(stopping["nodes"] == json::array({"nodo1.example.com"}));
  CHECK(stopping["since"] == 1766000050);
  auto text = test::cluster_text();
  const auto started = test::record("web", "Dummy", true, 2), stopped = test::record("web", "Dummy", false, 2);
  text.replace(text.find(started), started.size(), stopped);
  const auto next = cib::Document::parse(text);
  REQUIRE(next);
  const auto moves = planned_moves(*next, forecast::Conditions::of_file(today));
  const auto starting = web_of(picture(*next, false, all_votes, {}, {}, moves));
  CHECK(starting["state"] == "starting");
  CHECK(starting["moves_to"] == moves.at("web"));
}

TEST_CASE("state: there is no failover target if the failure would lose quorum, unless no-quorum-policy is ignore",
          "[hostd_page]") {
  const auto* last = "quorate: 2 of 3 expected votes, 2 needed";
  const auto heir = [&](const std::string& text) {
    const auto document = cib::Document::parse(text);
    REQUIRE(document);
    return picture(*document, true, last)["resources"][0]["if_fails"][0]["to"].get<std::string>();
  };
  auto text = test::cluster_text();
  CHECK(heir(text).empty());
  text.insert(text.find("<nvpair id=\"o-s\""), R"(<nvpair id="o-q" name="no-quorum-policy" value="ignore"/>)");
  CHECK(heir(text) == "nodo2.example.com");
}

TEST_CASE("state: quorum loss is the first problem listed, and its time comes from the event history", "[hostd_page]") {
  auto text = test::cluster_text();
  const std::string there = R"(uname="nodo2.example.com" in_ccm="true" crmd="online")";
  text.replace(text.find(there), there.size(), R"(uname="nodo2.example.com" in_ccm="false" crmd="offline")");
  const auto document = cib::Document::parse(text);
  REQUIRE(document);
  const auto state = picture(*document, true, "not quorate: 1 of 3 expected votes, 2 needed");
  INFO(state["troubles"].dump(2));
  REQUIRE(state["troubles"].size() > 1);
  CHECK(state["troubles"][0]["id"] == "no_quorum");
  CHECK(state["troubles"][0]["values"]["why"] == "1 of 3 expected votes, 2 needed");
  CHECK(state["cluster"]["verdict"] == "down");
  CHECK(state["cluster"]["no_quorum_since"] == 0);
  const std::vector<events::Entry> past{
      events::event_entry({5}, {events::read_legacy_event("quorum lost: not quorate: old")}),
      events::event_entry({7}, {events::read_legacy_event("quorum gained: quorate: all")}),
      events::event_entry({9}, {events::read_legacy_event("node x is lost"),
                                events::read_legacy_event("quorum lost: not quorate: now")})};
  CHECK(picture(*document, true, "not quorate: 1 of 3 expected votes, 2 needed", past)["cluster"]["no_quorum_since"] ==
        9);
  CHECK(picture(*document, true, "quorate: 3 of 3 expected votes, 2 needed", past)["cluster"]["no_quorum_since"] == 0);
}

TEST_CASE("state: the vote counts come from the arguments of the quorum reason", "[hostd_page]") {
  const auto document = test::cluster();
  resmgr::Snapshot snapshot;
  snapshot.quorate = true;
  snapshot.quorum_reason =
      msg::quorum::quorate(join_messages({msg::quorum::votes(2, 4, 3), msg::quorum::has_tie_breaker()}, "; "));
  const auto view = status::build(document, snapshot, today);
  REQUIRE(view);
  auto state = state_of({document, snapshot, *view, {}, {}});
  CHECK(state["cluster"]["votes"] == 2);
  CHECK(state["cluster"]["all_votes"] == 4);
  CHECK(state["cluster"]["may_fail"] == 0);
  CHECK(state["cluster"]["quorum"] == snapshot.quorum_reason.text());
}

TEST_CASE("state: a clone instance for an offline node is not reported as stopped", "[hostd_page]") {
  auto text = test::cluster_text();
  const std::string web = R"(<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>)";
  text.replace(text.find(web), web.size(), "<clone id=\"webs\">" + web + "</clone>");
  // nodo2 is offline.
  const std::string there = R"(uname="nodo2.example.com" in_ccm="true" crmd="online")";
  text.replace(text.find(there), there.size(), R"(uname="nodo2.example.com" in_ccm="false" crmd="offline")");
  const auto document = cib::Document::parse(text);
  REQUIRE(document);
  const auto state = picture(*document);
  INFO(state["resources"].dump(2));
  REQUIRE(state["resources"].size() == 2);
  for (const auto& one : state["resources"]) CHECK(one["state"] == "started");
}

TEST_CASE("state: a clone that has failed on one node and runs on another is not down", "[hostd_page]") {
  auto text = test::cluster_text(R"(<rsc_location id="l" rsc="webs" node="nodo2.example.com" score="-INFINITY"/>)");
  const std::string web = R"(<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>)";
  text.replace(text.find(web), web.size(), "<clone id=\"webs\">" + web + "</clone>");
  auto failure = test::operation("web", "start", 1, 3, "Dummy");
  failure.insert(failure.find("_0"), "_failure");
  const auto probe = test::operation("web", "monitor", 7, 2, "Dummy");
  text.replace(text.find(probe), probe.size(), failure + test::operation("web", "stop", 0, 4, "Dummy"));
  const auto document = cib::Document::parse(text);
  REQUIRE(document);
  CHECK(picture(*document)["cluster"]["verdict"] == "attention");
}

TEST_CASE("state: a clone without a promoted instance needs attention, unless that is configured", "[hostd_page]") {
  const auto verdict = [](const std::string& name, const std::string& value, bool is_idle) {
    auto text = test::cluster_text();
    const std::string web = R"(<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>)";
    text.replace(text.find(web), web.size(),
                 fmt::format(R"(<clone id="webs"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/>
                                <nvpair id="q" name="{}" value="{}"/></meta_attributes>{}</clone>)",
                             name, value, web));
    const auto document = cib::Document::parse(text);
    REQUIRE(document);
    return picture(*document, is_idle)["cluster"]["verdict"].get<std::string>();
  };
  CHECK(verdict("promoted-max", "1", true) == "attention");
  CHECK(verdict("promoted-max", "1", false) == "ok");
  CHECK(verdict("promoted-max", "0", true) == "ok");
  CHECK(verdict("target-role", "Unpromoted", true) == "ok");
}

TEST_CASE("state: nodes whose names differ only in the domain keep their full names", "[hostd_page]") {
  auto text = test::cluster_text();
  const std::string name = "nodo2.example.com";
  for (auto at = text.find(name); at != std::string::npos; at = text.find(name))
    text.replace(at, name.size(), "nodo1.example.org");
  const auto document = cib::Document::parse(text);
  REQUIRE(document);
  const auto nodes = picture(*document)["nodes"];
  CHECK(nodes[0]["short"] == "nodo1.example.com");
  CHECK(nodes[1]["short"] == "nodo1.example.org");
}

TEST_CASE("state: fail counts are summed per resource and node, and reported only if migration-threshold is set",
          "[hostd_page]") {
  auto text = test::cluster_text();
  const auto put = [&](const std::string& before, const std::string& more) { text.insert(text.find(before), more); };
  put("<lrm id=\"1\"", R"(<transient_attributes id="1"><instance_attributes id="t">
<nvpair id="t-a" name="fail-count-VIP#monitor_10000" value="2"/><nvpair id="t-b" name="fail-count-VIP#start_0" value="1"/>
<nvpair id="t-c" name="fail-count-web#monitor_10000" value="2"/></instance_attributes></transient_attributes>)");
  const auto counted = [&] { return picture(*cib::Document::parse(text))["fail_counts"]; };
  CHECK(counted().empty());
  put("<instance_attributes id=\"VIP-a\"",
      R"(<meta_attributes id="VIP-m"><nvpair id="VIP-m-t" name="migration-threshold" value="5"/></meta_attributes>)");
  CHECK(counted() == json::array({{{"resource", "VIP"}, {"node", "nodo1.example.com"}, {"count", 3}, {"limit", 5}}}));
}

TEST_CASE("state: fencing that is enabled without a fence device is the first problem listed", "[hostd_page]") {
  auto text = test::cluster_text();
  const std::string off = R"(name="stonith-enabled" value="false")";
  text.replace(text.find(off), off.size(), R"(name="stonith-enabled" value="true")");
  const auto document = cib::Document::parse(text);
  REQUIRE(document);
  const auto state = picture(*document);
  INFO(state.dump(2));
  CHECK(state["troubles"][0]["id"] == "fencing_on");
  CHECK(state["cluster"]["verdict"] == "attention");
  CHECK(state["resources"][0]["if_fails"][0]["to"] == "");
}

TEST_CASE("state: failed fencing is reported until the node is fenced or rejoins, and its resources are 'unknown'",
          "[hostd_page]") {
  auto text = test::cluster_text();
  const std::string off = R"(name="stonith-enabled" value="false")";
  text.replace(text.find(off), off.size(), R"(name="stonith-enabled" value="true")");
  const std::string resources = "<resources>";
  text.insert(text.find(resources) + resources.size(),
              R"(<primitive id="power" class="stonith" type="fence_ipmilan"/>)");
  const auto healthy = cib::Document::parse(text);
  const std::string there = R"(uname="nodo1.example.com" in_ccm="true")";
  text.replace(text.find(there), there.size(), R"(uname="nodo1.example.com" in_ccm="false")");
  const auto lost = cib::Document::parse(text);
  REQUIRE((healthy && lost));
  const auto fence = [](model::FenceState state, std::int64_t at) {
    return model::Fence{"nodo1.example.com", "reboot", state, "relevo-resmgrd",
                        "nodo2.example.com", "",       {at},  "no answer"};
  };
  const std::vector<model::Fence> failed{fence(model::FenceState::failed, 9), fence(model::FenceState::success, 5)};
  const std::vector<model::Fence> done{fence(model::FenceState::success, 9), fence(model::FenceState::failed, 5)};
  const auto state = picture(*lost, true, all_votes, {}, failed);
  INFO(state.dump(2));
  CHECK(state["troubles"][0]["id"] == "fence_failed");
  CHECK(state["troubles"][0]["values"]["why"] == "no answer");
  const std::vector<model::Fence> retried{fence(model::FenceState::pending, 10), failed.front()};
  CHECK(picture(*lost, true, all_votes, {}, retried)["troubles"][0]["id"] == "fence_failed");
  // A general warning would duplicate fence_failed.
  for (const auto& trouble : state["troubles"]) CHECK(trouble["id"] != "warning");
  CHECK(state["cluster"]["can_fence"] == true);
  CHECK(state["cluster"]["verdict"] == "down");
  const auto& vip = *std::find_if(state["resources"].begin(), state["resources"].end(),
                                  [](const json& one) { return one["id"] == "VIP"; });
  CHECK(vip["state"] == "unknown");
  CHECK(vip["if_fails"].empty());
  const auto stopped = test::record("VIP", "IPaddr2", false, 1), started = test::record("VIP", "IPaddr2", true, 1);
  text.replace(text.find(stopped), stopped.size(), started);
  const auto both = cib::Document::parse(text);
  REQUIRE(both);
  const auto shown = picture(*both)["resources"];
  const auto moved = std::find_if(shown.begin(), shown.end(), [](const json& one) { return one["id"] == "VIP"; });
  REQUIRE(moved != shown.end());
  CHECK((*moved)["nodes"] == json::array({"nodo2.example.com"}));
  for (const auto& other : {picture(*lost, true, all_votes, {}, done), picture(*healthy, true, all_votes, {}, failed)})
    for (const auto& trouble : other["troubles"]) CHECK(trouble["id"] != "fence_failed");
}

TEST_CASE("state: an online node with a failed stop is unclean but is not reported as lost", "[hostd_page]") {
  auto text = test::cluster_text();
  const std::string off = R"(name="stonith-enabled" value="false")", resources = "<resources>";
  text.replace(text.find(off), off.size(), R"(name="stonith-enabled" value="true")");
  text.insert(text.find(resources) + resources.size(),
              R"(<primitive id="power" class="stonith" type="fence_ipmilan"/>)");
  const auto runs = test::operation("web", "start", 0, 2, "Dummy"),
             stuck = test::operation("web", "stop", 1, 2, "Dummy");
  text.replace(text.find(runs), runs.size(), stuck);
  const auto document = cib::Document::parse(text);
  REQUIRE(document);
  const auto state = picture(*document);
  INFO(state.dump(2));
  CHECK(state["nodes"][0]["state"] == "unclean");
  for (const auto& trouble : state["troubles"]) CHECK(trouble["id"] != "node_lost");
}

TEST_CASE("state: a host without a cluster configuration is distinguished from one whose cluster is not running",
          "[hostd_page]") {
  const auto folder = std::filesystem::temp_directory_path() / fmt::format("relevo-painter-{}", ::getpid());
  const io::Root root{folder.string()};
  std::filesystem::create_directories(folder / "etc/corosync");
  const auto trouble = [&] {
    return StateSerializer(root, "nodo1").serialize(nullptr, nullptr, {1})["troubles"][0]["id"];
  };
  CHECK(trouble() == "no_cluster");
  REQUIRE(io::write_file_durably(
      root.corosync_conf(),
      "totem {\n version: 2\n cluster_name: a\n}\nnodelist {\n node {\n  ring0_addr: 10.0.0.1\n  "
      "name: nodo1\n  nodeid: 1\n }\n}\n",
      0644));
  CHECK(trouble() == "not_running");
  std::filesystem::remove_all(folder);
}

TEST_CASE("state: link status is added only to nodes in the report, and a node with all links down adds no problem",
          "[hostd_page]") {
  const auto plain = picture(test::cluster());
  const auto with = [&](const std::string& report) {
    auto state = plain;
    add_links(state, report);
    return state;
  };
  for (const auto* nothing : {"", "{}", "[]", R"({"links":[]})", R"({"links":[{"node":"other","up":true}]})"})
    CHECK(with(nothing) == plain);
  const auto lost = with(R"({"links":[{"node":"nodo2.example.com","remote":"a","up":false}]})");
  CHECK(lost["nodes"][1]["links"]["up"] == 0);
  CHECK(lost["nodes"][1]["links"]["address"] == "a");
  CHECK_FALSE(lost["nodes"][0].contains("links"));
  CHECK(lost["troubles"] == plain["troubles"]);
}

TEST_CASE("details: secret parameters are marked, and their values are omitted", "[hostd_page]") {
  const auto private_ip = [](const edit::Agent&) {
    return edit::parse_metadata(
        R"(<resource-agent name="IPaddr2"><parameters><parameter name="ip" private="1"/></parameters></resource-agent>)");
  };
  const auto settings = settings_of(test::cluster(), "VIP", private_ip);
  REQUIRE(settings);
  CHECK(settings->dump().find("hunter2") == std::string::npos);
  CHECK(settings->dump().find("172.31.0.100") == std::string::npos);
  CHECK((*settings)["parameters"][0]["secret"] == true);
  CHECK((*settings)["parameters"][1]["secret"] == true);
  CHECK((*settings)["agent"] == "ocf:heartbeat:IPaddr2");
  CHECK_FALSE(settings_of(test::cluster(), "VIPP", {}));
}

TEST_CASE("details: constraints are described in sentences, and scores list their reasons", "[hostd_page]") {
  const auto document = test::cluster(
      R"(<rsc_location id="l" rsc="VIP" node="nodo1.example.com" score="INFINITY"/><rsc_colocation id="c" rsc="web" with-rsc="VIP" score="INFINITY"/>)");
  const auto settings = settings_of(document, "VIP", {});
  REQUIRE(settings);
  INFO((*settings)["constraints"].dump());
  REQUIRE((*settings)["constraints"].size() == 2);
  CHECK((*settings)["constraints"][0]["text"] == "web runs on the same node as VIP");
  CHECK((*settings)["constraints"][1]["text"] == "VIP prefers nodo1.example.com with score INFINITY");
  const auto why = explanation_of(document, "VIP", forecast::Conditions::of_file(today));
  REQUIRE(why);
  INFO(why->dump(2));
  CHECK((*why)["node"] == "nodo1.example.com");
  CHECK((*why)["nodes"][0]["score"] == "INFINITY");
  CHECK((*why)["nodes"][0]["reasons"].back()["constraint"] == "l");
}

TEST_CASE("state: a failure that has not been cleared is a warning after the resource has recovered", "[hostd_page]") {
  auto text = test::cluster_text();
  const auto record = test::record("web", "Dummy", true, 2);
  text.insert(text.find(record) + record.rfind("</lrm_resource>"),
              R"(<lrm_rsc_op id="web_last_failure_0" operation_key="web_start_0" operation="start" call-id="1"
                 rc-code="1" op-status="0" interval="0" exit-reason="bad configuration" transition-key="1:0:0:a"
                 transition-magic="0:1;1:0:0:a"/>)");
  const auto state = picture(cib::Document::parse(text).value());
  INFO(state.dump(2));
  CHECK(state["cluster"]["verdict"] == "attention");
  CHECK(state["troubles"][0]["id"] == "failure_not_cleared");
  CHECK(state["troubles"][0]["values"]["node"] == "nodo1.example.com");
}

TEST_CASE("state: a node shows its watchdog grade only while the watchdog protects it", "[hostd_page]") {
  const auto label = [](const char* state, const char* grade, const char* fencing) {
    auto text = test::cluster_text();
    const std::string property = R"("stonith-enabled" value="false")";
    text.replace(text.find(property), property.size(), fmt::format(R"("stonith-enabled" value="{}")", fencing));
    text.insert(text.find("</cluster_property_set>"), R"(<nvpair id="hw" name="have-watchdog" value="true"/>)");
    text.insert(text.find("</node_state>"),
                fmt::format(R"(<transient_attributes id="1"><instance_attributes id="status-1">)"
                            R"(<nvpair id="ws" name="#watchdog-state" value="{}"/>)"
                            R"(<nvpair id="wg" name="#watchdog-grade" value="{}"/>)"
                            R"(</instance_attributes></transient_attributes>)",
                            state, grade));
    const auto nodes = picture(cib::Document::parse(text).value())["nodes"];
    CHECK_FALSE(nodes[1].contains("watchdog"));
    return nodes[0].value("watchdog", "");
  };
  CHECK(label("armed", "hardware", "true") == "hardware");
  CHECK(label("armed", "best effort", "true") == "best_effort");
  CHECK(label("armed", "hardware", "false") == "unused");
  CHECK(label("paused", "", "true") == "paused");
}

TEST_CASE("state: a fail count needs attention, even without a failed operation", "[hostd_page]") {
  auto text = test::cluster_text();
  text.insert(text.rfind("</node_state>"), R"(<transient_attributes id="2"><instance_attributes id="status-2">
<nvpair id="f" name="fail-count-web#start_0" value="INFINITY"/></instance_attributes></transient_attributes>)");
  const auto state = picture(cib::Document::parse(text).value());
  CHECK(state["cluster"]["verdict"] == "attention");
  CHECK(state["troubles"][0]["id"] == "failure_not_cleared");
  CHECK(state["troubles"][0]["values"]["node"] == "nodo2.example.com");
}

TEST_CASE("state: a failed takeover check marks the resource as not ready, and needs attention", "[hostd_page]") {
  const std::string first = "nodo1.example.com", second = "nodo2.example.com";
  const auto reason = msg::takeover::check_failed("takeover.agent", second);
  const auto state =
      picture(test::cluster(), true, all_votes, {}, {}, {},
              std::vector<forecast::Readiness>{{"VIP", first, second, takeover::Verdict::blocked, reason},
                                               {"web", second, first, takeover::Verdict::ready, {}}});
  CHECK(state["cluster"]["verdict"] == "attention");
  CHECK(state["resources"][0]["takeover"] == json{{"ready", false}, {"verdict", "blocked"}, {"why", reason.text()}});
  CHECK_FALSE(state["resources"][1].contains("takeover"));  // web has moved since the assessment
}

TEST_CASE("state: the fence history hides passwords", "[hostd_page]") {
  const model::Fence fence{"nodo2.example.com",
                           "off",
                           model::FenceState::failed,
                           "pcs",
                           "nodo1.example.com",
                           "",
                           {5},
                           "cannot log in with password=hunter3"};
  const auto state = picture(test::cluster(), true, all_votes, {}, {fence});
  CHECK(state["fences"].at(0)["state"] == "failed");
  CHECK(state.dump().find("hunter3") == std::string::npos);
}

TEST_CASE("latency: samples are kept for an hour, and a link that is down has no value", "[hostd_page]") {
  const auto report = [](bool is_up) {
    return json::parse(fmt::format(
        R"({{"peers": [{{"name": "n2", "links": [{{"link": 1, "remote": "10.0.0.2", "up": {}, "latency_us": 250}}]}}]}})",
        is_up));
  };
  LatencyHistory history;
  history.record(report(true), {1000});
  history.record("", {1002});
  history.record(report(false), {1005});
  CHECK(history.to_json({1005})["links"] ==
        json::parse(R"([{"node": "n2", "link": 1, "address": "10.0.0.2", "samples": [[1000, 250], [1005, null]]}])"));
  CHECK(history.to_json({4600})["links"][0]["samples"].size() == 1);
  CHECK(history.to_json({4605})["links"].empty());
  history.record(report(true), {500});  // the clock was set back
  CHECK(history.to_json({1005})["links"][0]["samples"] == json::parse("[[500, 250]]"));
}
