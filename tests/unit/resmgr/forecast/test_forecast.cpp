// Tests for predict(), effects_of() and the readiness: quorum, fences, known defects and holds.
#include <catch2/catch.hpp>

#include "common/config/cluster_config.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/quorum.hpp"
#include "common/message/codes/takeover.hpp"
#include "common/message/codes/witness.hpp"
#include "common/message/codes/witness_report.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/takeover/record.hpp"

namespace relevo::forecast {
namespace {

using Names = std::set<std::string>;
using Settings = std::map<std::string, std::string>;
constexpr LocalTime today{WallTime{1'800'000'000}, {}};

std::string pairs_of(const std::string& owner, const Settings& settings) {
  std::string xml;
  for (const auto& [name, value] : settings)
    xml += fmt::format(R"(<nvpair id="{0}-{1}" name="{1}" value="{2}"/>)", owner, name, value);
  return xml;
}

std::string service(const std::string& id, const Settings& meta = {}) {
  return fmt::format(R"(<primitive id="{0}" class="ocf" provider="heartbeat" type="Dummy">)"
                     R"(<meta_attributes id="{0}-meta">{1}</meta_attributes></primitive>)",
                     id, pairs_of(id, meta));
}

constexpr auto power_switch = R"(<primitive id="power" class="stonith" type="fence_x"/>)";

/// An idle cluster with the nodes n1, n2 and so on. The resource `a` prefers the nodes in that order.
struct TestCluster {
  TestCluster(std::uint32_t count, const std::string& resources, Settings properties = {}) {
    properties.try_emplace("stonith-enabled", "false");
    std::string nodes, preferences;
    for (std::uint32_t n = 1; n <= count; ++n) {
      nodes += fmt::format(R"(<node id="{0}" uname="n{0}"/>)", n);
      preferences += fmt::format(R"(<rsc_location id="a-n{0}" rsc="a" node="n{0}" score="{1}"/>)", n, 100 - 10 * n);
      config->nodes.push_back({NodeId(n), fmt::format("n{}", n), {}});
    }
    config->quorum.two_node = count == 2;
    document = cib::Document::parse(
                   fmt::format(R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9" )"
                               R"(have-quorum="1"><configuration><crm_config><cluster_property_set id="o">{})"
                               R"(</cluster_property_set></crm_config><nodes>{}</nodes><resources>{}</resources>)"
                               R"(<constraints>{}</constraints></configuration><status/></cib>)",
                               pairs_of("o", properties), nodes, resources, preferences))
                   .value();
    for (const auto& node : config->nodes) REQUIRE(inject_node_event(document, node.name, NodeEvent::up, today.at));
    happen({});
  }

  [[nodiscard]] Forecast what_if(const std::vector<SimulatedEvent>& events) const {
    return predict(document, conditions, events).value();
  }
  void happen(const std::vector<SimulatedEvent>& events) { document = what_if(events).document; }
  void arm_watchdogs(const char* disks) {
    for (const auto& node : config->nodes) {
      const auto id = std::to_string(node.id.value);
      attributes::set_transient(document, id, cib::watchdog_attribute::state, cib::watchdog_state::armed);
      attributes::set_transient(document, id, cib::watchdog_attribute::disks, disks);
    }
  }
  void remove_agent(std::uint32_t node) {
    const auto cluster = scheduler::read_cluster_state(document, today.at);
    const auto key = takeover::record_key(cluster, find_resource(cluster, "a").value(), scheduler::NodeIndex(node - 1));
    attributes::set_transient(document, std::to_string(node), takeover::record_attribute,
                              takeover::encode_record({{key, {takeover::Problem::agent}}}));
  }

  std::shared_ptr<config::ClusterConfig> config = std::make_shared<config::ClusterConfig>();
  Conditions conditions = Conditions::of_cluster(today, {}, config, {}, {});
  cib::Document document;
};

Names nodes_of(const Forecast& forecast, const std::string& resource = "a") {
  return forecast.running.contains(resource) ? forecast.running.at(resource).active : Names();
}

const Settings with_fencing{{"stonith-enabled", "true"}};
const Settings with_watchdog{{"stonith-enabled", "true"}, {"have-watchdog", "true"}};

TEST_CASE("each edit of a sequence is forecast from the result of the one before") {
  const TestCluster cluster(2, service("a"));
  const std::string ban = R"(<rsc_location id="ban" rsc="a" node="n1" score="-INFINITY"/>)";
  const auto effects =
      effects_in_sequence(cluster.document,
                          {{{cib::Verb::create, "constraints", ban}}, {{cib::Verb::remove, "constraints", ban}}},
                          cluster.conditions)
          .value();
  REQUIRE(effects.changes.size() == 2);
  CHECK(effects.changes[0].to == "n2");
  CHECK(effects.changes[1].to == "n1");
  CHECK(effects.outcome.running.at("a").active == Names{"n1"});
}

TEST_CASE("forecast: the loss of a second node out of three stops every resource") {
  const auto kind = GENERATE(EventKind::stop, EventKind::kill, EventKind::fence);
  const auto* policy = GENERATE("stop", "demote", "suicide");
  TestCluster cluster(3, service("a") + power_switch, {{"stonith-enabled", "true"}, {"no-quorum-policy", policy}});
  cluster.happen({{EventKind::kill, "n2"}});
  const auto outcome = cluster.what_if({{kind, "n3"}});
  CHECK(outcome.running.empty());
  CHECK(outcome.quorum_loss == QuorumLoss::stops_all);
  CHECK(outcome.fenced == (kind == EventKind::fence ? Names{"n3"} : Names{}));
  CHECK(warnings_of(outcome) == std::vector{msg::forecast::quorum_loss_stops_all()});
}

TEST_CASE("forecast: without quorum, the policy and the exemptions decide what keeps running") {
  const std::vector<SimulatedEvent> two_fail{{EventKind::kill, "n2"}, {EventKind::kill, "n3"}};
  const auto frozen = TestCluster(3, service("a"), {{"no-quorum-policy", "freeze"}}).what_if(two_fail);
  CHECK(nodes_of(frozen) == Names{"n1"});
  CHECK(frozen.quorum_loss == QuorumLoss::freezes);
  CHECK_FALSE(TestCluster(3, service("a"), {{"no-quorum-policy", "ignore"}}).what_if(two_fail).costs_quorum());
  const auto mixed = TestCluster(3, service("a") + service("b", {{"requires", "nothing"}})).what_if(two_fail);
  CHECK(nodes_of(mixed).empty());
  CHECK(nodes_of(mixed, "b") == Names{"n1"});
  CHECK(mixed.quorum_loss == QuorumLoss::stops_some);
}

TEST_CASE("forecast: a returning node restores quorum, and the resources start") {
  TestCluster cluster(3, service("a"));
  cluster.happen({{EventKind::stop, "n1"}, {EventKind::stop, "n2"}});
  CHECK(cluster.what_if({}).running.empty());
  CHECK(nodes_of(cluster.what_if({{EventKind::start, "n2"}})) == Names{"n2"});
}

TEST_CASE("forecast: votes are counted as the membership daemon counts them") {
  TestCluster cluster(4, service("a"));
  const std::vector<SimulatedEvent> half_fails{{EventKind::kill, "n3"}, {EventKind::kill, "n4"}};
  CHECK_FALSE(cluster.what_if(half_fails).has_quorum);
  SECTION("a node with more votes") { cluster.config->nodes[0].votes = 2; }
  SECTION("a tie breaker") { cluster.config->quorum.auto_tie_breaker = true; }
  SECTION("an arbiter") { cluster.config->quorum.device.configured = true; }
  CHECK(cluster.what_if(half_fails).has_quorum);
}

TEST_CASE("forecast: with a witness, the survivor must hold the vote or be able to claim it") {
  // With a witness, this attribute does not exempt the resource from quorum.
  TestCluster cluster(2, service("a", {{"relevo-start-alone", GENERATE("false", "true")}}));
  cluster.config->quorum.two_node = false;
  cluster.config->quorum.device.configured = true;
  cluster.config->quorum.device.witness.emplace();
  const auto answer = [&](const UserMessage& votes, const UserMessage& holder = {}) {
    const auto reason = msg::quorum::quorate(join_messages({votes, holder}, "; "));
    return assess(cluster.document, Conditions::of_cluster(today, {}, cluster.config, reason, {})).at(0);
  };
  const auto two_votes = msg::quorum::votes(2, 3, 2);
  CHECK(answer(msg::witness::votes(3, 3, 2)).target == "n2");
  CHECK(answer(two_votes).reason == msg::witness_report::not_ready("n1"));
  CHECK(answer(two_votes, msg::witness::held_by("n1")).reason == msg::witness_report::still_held("n1"));
  CHECK(answer(two_votes, msg::witness::held_by("n2")).target == "n2");
  CHECK(check_warnings({answer(two_votes)}) == std::vector{msg::witness_report::warning()});
}

TEST_CASE("forecast: lowered expected votes and a node without a resource manager count") {
  TestCluster cluster(5, service("a"));
  cluster.happen({{EventKind::stop, "n4"}, {EventKind::stop, "n5"}});
  CHECK_FALSE(cluster.what_if({{EventKind::kill, "n3"}}).has_quorum);
  cluster.conditions.quorum_reason = GENERATE(msg::quorum::votes(3, 3, 2), msg::quorum::votes(4, 5, 3));
  CHECK(cluster.what_if({{EventKind::kill, "n3"}}).has_quorum);
}

TEST_CASE("forecast: nothing fails over while the only fence device has failed") {
  TestCluster cluster(3, service("a") + power_switch, with_fencing);
  CHECK(nodes_of(cluster.what_if({{EventKind::kill, "n1"}})) == Names{"n2"});
  for (const auto* node : {"1", "2", "3"})
    attributes::set_transient(cluster.document, node, "fail-count-power#start_0", "INFINITY");
  cluster.happen({});
  const auto outcome = cluster.what_if({{EventKind::kill, "n1"}});
  CHECK(nodes_of(outcome).empty());
  CHECK(outcome.fenced.empty());
  CHECK(outcome.unfenced.at("n1") == msg::takeover::device_failed("power", "n1"));
  CHECK(nodes_of(cluster.what_if({{EventKind::fence, "n1"}})) == Names{"n1"});
  CHECK(nodes_of(cluster.what_if({{EventKind::kill, "n1"}, {EventKind::confirm, "n1"}})) == Names{"n2"});
}

TEST_CASE("forecast: a device that runs nowhere has failed, even if only the target has tried it") {
  TestCluster cluster(2, service("a") + power_switch, with_fencing);
  attributes::set_transient(cluster.document, "1", "fail-count-power#start_0", "INFINITY");
  cluster.happen({});
  CHECK(cluster.what_if({{EventKind::kill, "n1"}}).fenced == Names{"n1"});
  cluster.happen({{EventKind::standby, "n2"}});
  CHECK(cluster.what_if({{EventKind::kill, "n1"}}).unfenced.contains("n1"));
}

TEST_CASE("forecast: a failed device does not count as working after its start has failed on a returning node") {
  TestCluster cluster(4, service("a") + power_switch, with_fencing);
  for (const auto* node : {"n3", "n4"}) cluster.happen({{EventKind::stop, node}});
  for (const auto* node : {"1", "2"})
    attributes::set_transient(cluster.document, node, "fail-count-power#start_0", "INFINITY");
  cluster.happen({});
  cluster.happen({{EventKind::kill, "n1"}});
  // With this hold, the first plan only starts the device, and the second plan has the fence.
  cluster.conditions.holds.fencing_blockers["n1"] = {msg::controller::partition_without_quorum()};
  const auto outcome = cluster.what_if({{EventKind::start, "n3"}, {EventKind::start, "n4"}});
  CHECK(outcome.unfenced.contains("n1"));
  CHECK(nodes_of(outcome).empty());
}

TEST_CASE("forecast: a lost node whose last fence has failed stays unfenced") {
  TestCluster cluster(3, service("a") + power_switch, with_fencing);
  cluster.conditions.failed_fences["n1"] = verbatim("timed out");
  CHECK(cluster.what_if({{EventKind::kill, "n1"}}).fenced == Names{"n1"});
  REQUIRE(inject_node_event(cluster.document, "n1", NodeEvent::fail, today.at));
  CHECK(cluster.what_if({}).unfenced.contains("n1"));
}

TEST_CASE("forecast: the recovery can begin without a node that returns while it is being fenced") {
  TestCluster cluster(3, service("a", {{"resource-stickiness", "100"}}) + power_switch, with_fencing);
  REQUIRE(inject_node_event(cluster.document, "n1", NodeEvent::fail, today.at));
  const auto outcome = cluster.what_if({{EventKind::start, "n1"}});
  CHECK(nodes_of(outcome) == Names{"n1"});
  CHECK(outcome.open_placements.at("a") == Names{"n2"});
}

TEST_CASE("forecast: an early promotion can change where an unrelated resource starts") {
  const auto database = R"(<clone id="c"><meta_attributes id="c-meta">)" + pairs_of("c", {{"promotable", "true"}}) +
                        "</meta_attributes>" + service("db") + "</clone>";
  TestCluster cluster(3, service("address") + service("b") + service("a") + database);
  const std::string rule =
      R"(<rsc_colocation id="r" rsc="address" with-rsc="c" with-rsc-role="Promoted" score="INFINITY"/>)";
  cluster.document.section("constraints").append_buffer(rule.data(), rule.size());
  cluster.happen({{EventKind::kill, "n2"}, {EventKind::kill, "n3"}});
  const auto outcome = cluster.what_if({{EventKind::start, "n2"}});
  CHECK(outcome.running.at("b").active == Names{"n1"});
  CHECK(outcome.open_placements.at("b") == Names{"n2"});
}

TEST_CASE("forecast: a fence needs a majority of the SBD disks") {
  const auto [disks, works] = GENERATE(table<const char*, bool>(
      {{"", true}, {"1/1", true}, {"0/1", false}, {"1/2", false}, {"2/3", true}, {"1/3", false}}));
  TestCluster cluster(3, service("a"), with_watchdog);
  cluster.arm_watchdogs(disks);
  CHECK(nodes_of(cluster.what_if({{EventKind::kill, "n1"}})) == (works ? Names{"n2"} : Names{}));
  const auto readiness = assess(cluster.document, cluster.conditions);
  CHECK(readiness.at(0).reason.is(msg::forecast::disks_lost) == !works);
  CHECK(check_warnings(readiness).empty() == works);
}

TEST_CASE("forecast: a returning node needs its SBD disks unless fencing is paused for the cluster") {
  const bool is_paused = GENERATE(false, true);
  TestCluster cluster(2, service("a"), with_watchdog);
  cluster.happen({{EventKind::stop, "n1"}, {EventKind::standby, "n2"}});
  attributes::set_transient(cluster.document, "2", cib::watchdog_attribute::state, cib::watchdog_state::paused);
  attributes::set_transient(cluster.document, "2", cib::watchdog_attribute::disks, "1/2");
  cluster.config->raw["fencing.paused_until"] = std::to_string(today.at.seconds + (is_paused ? 600 : -600));
  CHECK(nodes_of(cluster.what_if({{EventKind::start, "n1"}})) == (is_paused ? Names{"n1"} : Names{}));
}

TEST_CASE("forecast: a watchdog resets a node that keeps an unmanaged resource without quorum") {
  TestCluster cluster(3, service("a"), with_watchdog);
  cluster.arm_watchdogs("");
  const std::vector<SimulatedEvent> two_fail{{EventKind::kill, "n2"}, {EventKind::kill, "n3"}};
  CHECK(cluster.what_if(two_fail).reset.empty());
  cluster.happen({{EventKind::unmanage, "a"}});
  CHECK(cluster.what_if(two_fail).reset == Names{"n1"});
}

TEST_CASE("forecast: a start fails where a takeover check has failed, and the next node takes over") {
  TestCluster cluster(3, service("a"));
  cluster.remove_agent(2);
  const auto effects =
      effects_of(cluster.document, cluster.document, cluster.conditions, {{EventKind::standby, "n1"}}).value();
  CHECK(nodes_of(effects.outcome) == Names{"n3"});
  REQUIRE(effects.warnings.size() == 1);
  CHECK(effects.warnings[0].is(msg::forecast::start_fails));
  const auto readiness = assess(cluster.document, cluster.conditions).at(0);
  CHECK(readiness.verdict == takeover::Verdict::blocked);
  CHECK(readiness.target == "n3");
  cluster.remove_agent(3);
  CHECK(nodes_of(cluster.what_if({{EventKind::standby, "n1"}})).empty());
}

TEST_CASE("forecast: a failing start that is not fatal stays on its node until the migration threshold") {
  const bool has_threshold = GENERATE(false, true);
  TestCluster cluster(3, service("a", {{"migration-threshold", has_threshold ? "5" : "INFINITY"}}),
                      {{"start-failure-is-fatal", "false"}});
  cluster.remove_agent(2);
  const auto outcome = cluster.what_if({{EventKind::standby, "n1"}});
  CHECK(outcome.is_stable);
  CHECK(nodes_of(outcome) == (has_threshold ? Names{"n3"} : Names{}));
}

TEST_CASE("forecast: a clean stop recovers neither a locked nor an unmanaged resource") {
  CHECK(nodes_of(TestCluster(3, service("a"), {{"shutdown-lock", "true"}}).what_if({{EventKind::stop, "n1"}})).empty());
  TestCluster cluster(3, service("a"));
  cluster.happen({{EventKind::maintenance, "n1"}});
  const auto outcome = cluster.what_if({{EventKind::stop, "n1"}});
  CHECK(nodes_of(outcome).empty());
}

TEST_CASE("forecast: the shutdown locks of a returned node stay while a fence keeps failing") {
  TestCluster cluster(4, service("a") + power_switch, {{"stonith-enabled", "true"}, {"shutdown-lock", "true"}});
  cluster.happen({{EventKind::stop, "n1"}});
  REQUIRE(inject_node_event(cluster.document, "n2", NodeEvent::fail, today.at));
  cluster.conditions.failed_fences["n2"] = verbatim("timed out");
  const auto has_lock = [&] {
    return cluster.what_if({{EventKind::start, "n1"}}).document.text().find("shutdown-lock=") != std::string::npos;
  };
  CHECK(has_lock());
  SECTION("the fence succeeds") { cluster.conditions.failed_fences.clear(); }
  SECTION("the retries end") { cluster.happen({{EventKind::property, "stonith-max-attempts=3"}}); }
  CHECK_FALSE(has_lock());
}

TEST_CASE("forecast: the effects of a change include later transitions, and omit what happens anyway") {
  const auto clone = R"(<clone id="c"><meta_attributes id="c-meta">)" + pairs_of("c", {{"promotable", "true"}}) +
                     "</meta_attributes>" + service("db") + "</clone>";
  TestCluster cluster(2, service("a") + clone);
  cluster.happen({{EventKind::disable, "c"}});
  REQUIRE(apply_event(cluster.document, {EventKind::disable, "a"}, today));
  const auto effects =
      effects_of(cluster.document, cluster.document, cluster.conditions, {{EventKind::enable, "c"}}).value();
  CHECK(effects.changes.size() == 2);
  CHECK(effects.warnings == std::vector{msg::forecast::promotion_open("db")});
}

TEST_CASE("forecast: the effects of a fence name the node from which a resource moves") {
  const TestCluster cluster(3, service("a") + power_switch, with_fencing);
  const auto effects =
      effects_of(cluster.document, cluster.document, cluster.conditions, {{EventKind::fence, "n1"}}).value();
  const auto change = std::ranges::find(effects.changes, "a", &Change::resource);
  REQUIRE(change != effects.changes.end());
  CHECK(std::tie(change->from, change->to) == std::tuple("n1", "n2"));
}

TEST_CASE("forecast: a resource is no more ready than a resource that it needs") {
  TestCluster cluster(2, R"(<group id="g">)" + service("a") + service("b") + "</group>");
  cluster.remove_agent(2);
  CHECK(assess(cluster.document, cluster.conditions).at(1).reason == msg::takeover::prerequisite_blocked("a"));
}

}  // namespace
}  // namespace relevo::forecast
