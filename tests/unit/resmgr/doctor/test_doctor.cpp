// Tests for the failover assessment, and for the pure part of `relevo doctor`.
#include <catch2/catch.hpp>

#include "common/message/codes/cib.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/takeover.hpp"
#include "common/message/codes/witness_store.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/doctor/judge.hpp"
#include "resmgr/doctor/storage.hpp"
#include "resmgr/doctor/work.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "resmgr/takeover/dlm_resources.hpp"
#include "resmgr/takeover/published_checks.hpp"

namespace relevo::doctor {
namespace {

using takeover::Verdict;
using Pairs = std::map<std::string, std::string>;
constexpr takeover::Coverage validated{takeover::check::installation | takeover::check::validation};
constexpr LocalTime now{WallTime{1'800'000'000}, {}};

std::string primitive(const std::string& id, const std::string& type = "Dummy", const Pairs& parameters = {}) {
  std::string pairs;
  for (const auto& [name, value] : parameters)
    pairs += fmt::format(R"(<nvpair id="{0}-{1}" name="{1}" value="{2}"/>)", id, name, value);
  return fmt::format(
      R"(<primitive id="{0}" {1} type="{2}"><instance_attributes id="{0}-i">{3}</instance_attributes></primitive>)", id,
      type.starts_with("fence_") ? R"(class="stonith")" : R"(class="ocf" provider="heartbeat")", type, pairs);
}

std::string location(const std::string& id, const char* node, const char* score) {
  return fmt::format(R"(<rsc_location id="l-{0}-{1}" rsc="{0}" node="{1}" score="{2}"/>)", id, node, score);
}

/// A stable cluster with the nodes n1, n2 and so on. Fencing is enabled if it has a device.
struct Cluster {
  Cluster(int count, const std::string& resources, const std::string& constraints = {}) {
    std::string nodes;
    for (int n = 1; n <= count; ++n) nodes += fmt::format(R"(<node id="{0}" uname="n{0}"/>)", n);
    document =
        cib::Document::parse(
            fmt::format(
                R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9" have-quorum="1"><configuration>
        <crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="{}"/></cluster_property_set>
        </crm_config><nodes>{}</nodes><resources>{}</resources><constraints>{}</constraints></configuration><status/></cib>)",
                resources.find("fence_") != std::string::npos, nodes, resources, constraints))
            .value();
    for (int n = 1; n <= count; ++n)
      REQUIRE(forecast::inject_node_event(document, fmt::format("n{}", n), forecast::NodeEvent::up, now.at));
    settle();
  }
  void settle() { document = forecast::predict(document, forecast::Conditions::of_file(now)).value().document; }
  void apply(forecast::EventKind kind, const std::string& subject) {
    REQUIRE(forecast::apply_event(document, {kind, subject}, now));
    settle();
  }
  [[nodiscard]] scheduler::ClusterState state() const { return scheduler::read_cluster_state(document, now.at); }
  [[nodiscard]] forecast::Readiness answer(std::size_t index = 0, const config::ClusterConfig* config = nullptr) const {
    auto conditions = forecast::Conditions::of_file(now);
    if (config != nullptr) conditions.config = std::make_shared<const config::ClusterConfig>(*config);
    conditions.is_arbiter_missing = is_arbiter_missing;
    return forecast::assess(document, conditions).at(index);
  }
  [[nodiscard]] std::vector<ResourceCheck> checks(std::uint32_t node) const {
    return plan_resource_checks(state(), scheduler::NodeIndex(node - 1));
  }
  void publish(std::uint32_t node, takeover::CheckResult result,
               const std::optional<takeover::Listeners>& listeners = {}) {
    observations.starts = {{checks(node).at(0).key, start}};
    attributes::set_transient(document, std::to_string(node), takeover::record_attribute,
                              takeover::encode_record({{checks(node).at(0).key, result}}, listeners, observations));
  }
  /// Judges a move of the first resource from n1 to n2.
  [[nodiscard]] takeover::Judgment judgment() const {
    const auto cluster = state();
    return takeover::PublishedChecks(cluster).judge(scheduler::ResourceIndex(0), scheduler::NodeIndex(0),
                                                    scheduler::NodeIndex(1));
  }
  [[nodiscard]] Grade grade(const char* check, const Hosts& hosts = {}) const {
    return overall_grade(judge({hosts, document.clone(), true, {}, {}, now}, check));
  }
  cib::Document document;
  bool is_arbiter_missing = false;
  takeover::StartEvidence start{takeover::StartState::started};  ///< for the next publish()
  takeover::Observations observations;
};

TEST_CASE("a temporary key of the witness gives a warning") {
  Input input;
  input.config.emplace().quorum.device.witness.emplace();
  input.hosts["a"].witness.has_temporary_key = true;
  const auto findings = judge(input, "cluster.witness");
  REQUIRE(findings.size() == 1);
  CHECK(findings[0].grade == Grade::warn);
  CHECK(findings[0].evidence.is(msg::witness_store::key_temporary));
}

TEST_CASE("the predicted target is the node that a simulated failure selects") {
  Cluster cluster(3, primitive("a"), location("a", "n1", "9") + location("a", "n3", "5"));
  CHECK(cluster.answer().target == "n3");
  CHECK(forecast::assess(cluster.document, forecast::Conditions::of_file(now), 1).at(0).verdict == Verdict::unknown);
  cluster.apply(forecast::EventKind::kill, "n1");
  CHECK(cluster.answer().node == "n3");
  CHECK(cluster.answer().reason.is(msg::takeover::quorum_lost));
}

TEST_CASE("a resource is ready only while its target has passed the checks with the current parameters") {
  Cluster cluster(2, primitive("a", "Dummy", {{"fake", "1"}}));
  CHECK(cluster.answer().verdict == Verdict::unchecked);
  cluster.publish(2, {takeover::Problem::agent});
  CHECK(cluster.answer().verdict == Verdict::blocked);
  cluster.publish(1, {});
  cluster.publish(2, {takeover::Problem::none, 1, validated});
  CHECK(cluster.answer().reason == msg::takeover::check_failed("takeover.files", "n2"));
  cluster.publish(1, {takeover::Problem::none, 1});
  CHECK(cluster.answer().verdict == Verdict::ready);
  cluster.document.root().select_node("//nvpair[@name='fake']/@value").attribute().set_value("2");
  CHECK(cluster.answer().verdict == Verdict::unchecked);
}

TEST_CASE("a target is ready only with evidence, and the reason names the checks that were not made") {
  namespace check = takeover::check;
  Cluster cluster(2, primitive("a"));
  cluster.publish(2, {});
  CHECK(cluster.judgment().verdict == Verdict::unchecked);
  CHECK(cluster.judgment().reason.is(msg::doctor::checked_by_earlier_release));
  using enum takeover::StartState;
  for (const auto state : {none, outdated, start_failed, trial_failed, trial_passed, started}) {
    cluster.start.state = state;
    cluster.publish(2, {.coverage = validated});
    CHECK(cluster.judgment().verdict ==
          (state == started || state == trial_passed ? Verdict::ready : Verdict::unchecked));
  }
  cluster.publish(2, {.coverage = {check::installation | check::programs, check::configuration}});
  CHECK(cluster.judgment().verdict == Verdict::ready);
  CHECK_FALSE(cluster.judgment().reason.find(msg::doctor::name_configuration).empty());
  cluster.publish(2, {.coverage = {check::programs, check::configuration, true}});
  CHECK(cluster.judgment().verdict == Verdict::unchecked);
  cluster.publish(2, {.missing_files = 1, .coverage = validated});
  CHECK(cluster.judgment().verdict == Verdict::unchecked);
}

TEST_CASE("a failed configuration test blocks, and predicts a failed start only if it is exact and passes elsewhere") {
  Cluster cluster(2, primitive("a"));
  cluster.publish(2, {takeover::Problem::command, 0, validated});
  CHECK(cluster.judgment().reason == msg::takeover::check_failed("takeover.configuration", "n2"));
  CHECK_FALSE(cluster.judgment().start_fails);
  cluster.publish(2, {takeover::Problem::configuration, 0, validated});
  CHECK(cluster.judgment().start_fails);
  cluster.publish(1, {takeover::Problem::configuration, 0, validated});
  CHECK(cluster.judgment().verdict == Verdict::blocked);
  CHECK_FALSE(cluster.judgment().start_fails);
}

TEST_CASE("a failed fence query or storage check of the target blocks the failover") {
  Cluster cluster(2, primitive("a") + primitive("f", "fence_apc", {{"pcmk_host_list", "n1 n2"}}));
  cluster.publish(2, {.coverage = validated});
  CHECK(cluster.answer().verdict == Verdict::ready);
  if (GENERATE(false, true))
    cluster.observations.storage_failures["a"] = "storage.drbd";
  else
    cluster.observations.failed_queries.emplace(
        takeover::record_key(cluster.state(), scheduler::ResourceIndex(1), scheduler::NodeIndex(1)), "n1");
  cluster.publish(2, {.coverage = validated});
  CHECK(cluster.answer().verdict == Verdict::blocked);
}

TEST_CASE("a new check command invalidates the published result") {
  Cluster cluster(2, primitive("a"));
  cluster.publish(2, {.coverage = validated});
  cluster.apply(forecast::EventKind::meta, "a:relevo-check-command=false");
  CHECK(cluster.checks(2).at(0).command == "false");
  CHECK(cluster.judgment().reason.is(msg::takeover::not_checked));
}

TEST_CASE("a record has its findings first, and the words that release 0.3.0 reads") {
  const takeover::Record record{{1, {.coverage = validated}},
                                {2, {takeover::Problem::command, 0, validated}},
                                {3, {.coverage = {1, 2, true}, .was_active = true}}};
  const auto text = takeover::encode_record(record, takeover::Listeners{{"TCP", 80, "any", "a"}});
  CHECK(text == "2:4:0 2/6/0/9/0/0 @TCP,80,any,a; 1/0/0/9/0/0 3/0/0/1/2/3");
  CHECK(takeover::decode_record(text) == record);
}

TEST_CASE("the results of 2,000 resources fit into an attribute, and a larger record keeps its findings") {
  takeover::Record record;
  for (std::uint32_t i = 0; i < 2000; ++i) record[UINT32_MAX - 1 - i] = {.coverage = validated};
  CHECK(takeover::encode_record(record).size() <= model::max_value_bytes);
  CHECK(takeover::decode_record(takeover::encode_record(record)) == record);
  for (std::uint32_t i = 0; i < 10'000; ++i) record[i] = {.coverage = validated};
  record[UINT32_MAX] = {takeover::Problem::agent, 0, validated};
  CHECK(takeover::encode_record(record).size() <= model::max_value_bytes);
  CHECK(takeover::decode_record(takeover::encode_record(record))[UINT32_MAX].has_finding());
}

TEST_CASE("a port blocks a failover only if another program has it on the target alone") {
  Cluster cluster(2, primitive("a"));
  const takeover::CheckResult result{.coverage = {validated.made, takeover::check::ports}};
  const takeover::Listener own{"TCP", 80, "any", "a"}, other{"TCP", 80, "host", ""};
  cluster.publish(1, result, {{own}});
  cluster.publish(2, result, {{other}});
  CHECK(cluster.judgment().reason == msg::takeover::check_failed("takeover.ports", "n2"));
  CHECK(takeover::has_published_problem(cluster.document));
  cluster.publish(2, result, {{own, {"UDP", 80, "any", ""}, {"TCP", 81, "any", ""}}});
  CHECK(cluster.judgment().reason.find(msg::doctor::partly_checked).empty());
  cluster.publish(2, result, {{{"TCP", 80, "any", "b"}}});
  CHECK_FALSE(cluster.judgment().reason.find(msg::doctor::partly_checked).empty());
  cluster.publish(1, result, {{own, other}});
  cluster.publish(2, result, {{other}});
  CHECK(cluster.judgment().verdict == Verdict::ready);
}

TEST_CASE("an enabled resource that is stopped is a failure, unless it needs a disabled one") {
  Cluster cluster(2, R"(<group id="g">)" + primitive("a") + primitive("b") + "</group>");
  CHECK(cluster.grade("cluster") == Grade::pass);
  SECTION("disabled") {
    cluster.apply(forecast::EventKind::meta, "b:target-role=Stopped");
    CHECK(cluster.grade("cluster") == Grade::pass);
  }
  SECTION("needs a disabled resource") {
    cluster.apply(forecast::EventKind::meta, "a:target-role=Stopped");
    CHECK(cluster.grade("cluster.resources") == Grade::warn);
  }
  SECTION("failed starts") {
    attributes::set_transient(cluster.document, "1", "fail-count-b#start_0", "INFINITY");
    cluster.settle();
    CHECK(cluster.grade("cluster.resources") == Grade::pass);
    CHECK(cluster.grade("cluster.failures") == Grade::warn);
    attributes::set_transient(cluster.document, "2", "fail-count-b#start_0", "INFINITY");
    cluster.settle();
    CHECK(cluster.grade("cluster.resources") == Grade::fail);
  }
  SECTION("unmanaged") {
    cluster.apply(forecast::EventKind::unmanage, "a");
    CHECK(cluster.grade("cluster.resources") == Grade::warn);
  }
}

TEST_CASE("a clone fails the check without a promoted instance, or with an instance that cannot start") {
  Cluster cluster(
      2, R"(<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>)" +
             primitive("db") + "</clone>");
  CHECK(cluster.grade("cluster.resources") == Grade::fail);
  attributes::set_transient(cluster.document, "1", "master-db", "10");
  cluster.settle();
  CHECK(cluster.grade("cluster.resources") == Grade::pass);
  attributes::set_transient(cluster.document, "2", "fail-count-db#start_0", "INFINITY");
  cluster.settle();
  CHECK(cluster.grade("cluster.resources") == Grade::fail);
}

TEST_CASE("standby is a warning, and an unclean node, a lost SBD disk or an unwritable CIB is a failure") {
  Cluster cluster(3, primitive("a") + primitive("f", "fence_x"));
  cluster.apply(forecast::EventKind::standby, "n2");
  CHECK(cluster.grade("cluster.nodes") == Grade::warn);
  REQUIRE(forecast::inject_node_event(cluster.document, "n3", forecast::NodeEvent::fail, now.at));
  CHECK(cluster.grade("cluster.nodes") == Grade::fail);
  attributes::set_transient(cluster.document, "1", cib::watchdog_attribute::state, cib::watchdog_state::armed);
  attributes::set_transient(cluster.document, "1", cib::watchdog_attribute::disks, "3/3");
  CHECK(cluster.grade("cluster.watchdog") == Grade::pass);
  attributes::set_transient(cluster.document, "1", cib::watchdog_attribute::disks, "2/3");
  CHECK(cluster.grade("cluster.watchdog") == Grade::fail);
  const Input input{{},
                    cluster.document.clone(),
                    true,
                    {},
                    {},
                    now,
                    {msg::cib::cannot_save_configuration("n1", "full")},
                    forecast::Conditions::of_cluster(now, {}, nullptr, {}, {{"n3", verbatim("timeout")}})};
  CHECK(overall_grade(judge(input, "cluster.warnings")) == Grade::fail);
  CHECK(overall_grade(judge(input, "cluster.failures")) == Grade::warn);
}

TEST_CASE("validate-all gets level 10 and the variables of a clone") {
  const Cluster cluster(
      2, R"(<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>)" +
             primitive("db") + "</clone>");
  const auto variables = validation_parameters(cluster.checks(2).at(0));
  CHECK(variables.at("OCF_CHECK_LEVEL") == "10");
  CHECK(variables.at("CRM_meta_master_max") == "1");
  CHECK(variables.at("CRM_meta_clone_max") == "2");
}

TEST_CASE("standby, unmanaged resources, order constraints and a missing fence device block a failover") {
  Cluster cluster(2, primitive("a"));
  cluster.apply(forecast::EventKind::standby, "n2");
  CHECK(cluster.answer().reason.is(msg::takeover::no_target));
  cluster.apply(forecast::EventKind::unstandby, "n2");
  cluster.apply(forecast::EventKind::unmanage, "a");
  CHECK(cluster.answer().reason.is(msg::takeover::unmanaged));
  const Cluster ordered(
      2, primitive("a") + primitive("b"),
      location("a", "n2", "-INFINITY") + location("b", "n1", "5") + R"(<rsc_order id="ab" first="a" then="b"/>)");
  CHECK(ordered.answer(1).reason == msg::takeover::prerequisite_blocked("a"));
  const Cluster unfenced(2, primitive("a") + primitive("f", "fence_x", {{"pcmk_host_list", "n2"}}),
                         location("a", "n1", "5"));
  CHECK(unfenced.answer().reason.is(msg::takeover::cannot_fence));
  CHECK(unfenced.grade("configuration.node-loss") == Grade::fail);
}

TEST_CASE("the promoted role needs another instance with a promotion score") {
  Cluster cluster(
      2, R"(<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>)" +
             primitive("db") + "</clone>");
  CHECK(cluster.answer().verdict == Verdict::ready);
  attributes::set_transient(cluster.document, "1", "master-db", "10");
  cluster.settle();
  CHECK(cluster.answer().reason.is(msg::takeover::no_promotion_target));
  attributes::set_transient(cluster.document, "2", "master-db", "5");
  CHECK(cluster.answer().target == "n2");
}

TEST_CASE("one of two nodes keeps quorum only with two_node, an arbiter or the tie-breaker") {
  const Cluster cluster(2, primitive("a"));
  config::ClusterConfig config;
  config.nodes = {{NodeId(1), "n1", {}}, {NodeId(2), "n2", {}}};
  CHECK(cluster.answer(0, &config).reason.is(msg::takeover::quorum_lost));
  SECTION("two_node") { config.quorum.two_node = true; }
  SECTION("arbiter") { config.quorum.device.configured = true; }
  SECTION("tie-breaker") {
    config.quorum.auto_tie_breaker = true;
    CHECK(cluster.answer(0, &config).reason.is(msg::takeover::quorum_lost));
    config.quorum.auto_tie_breaker_node = "highest";
  }
  CHECK(cluster.answer(0, &config).target == "n2");
}

TEST_CASE("a missing arbiter blocks a failover only if its vote is needed") {
  const auto count = GENERATE(2U, 4U);
  Cluster cluster(static_cast<int>(count), primitive("a"));
  cluster.is_arbiter_missing = true;
  config::ClusterConfig config;
  config.quorum.device.configured = true;
  for (auto n = 1U; n <= count; ++n) config.nodes.push_back({NodeId(n), fmt::format("n{}", n), {}});
  const auto answer = cluster.answer(0, &config);
  CHECK(answer.reason == (count == 2 ? msg::takeover::arbiter_missing("n1") : msg::takeover::not_checked("n2")));
  CHECK(forecast::check_warnings({answer}).size() == (count == 2 ? 1 : 0));
}

TEST_CASE("a failover is blocked when every fence device has failed on all nodes") {
  Cluster cluster(2, primitive("a") + primitive("f", "fence_x") + primitive("g", "fence_x"), location("a", "n1", "5"));
  for (const std::string device : {"f", "g"})
    for (const auto* node : {"1", "2"}) {
      CHECK(cluster.answer().verdict == Verdict::unchecked);
      attributes::set_transient(cluster.document, node, "fail-count-" + device + "#start_0", "INFINITY");
      cluster.settle();
    }
  CHECK(cluster.answer().reason == msg::takeover::device_failed("g", "n1"));
}

TEST_CASE("watchdog fencing allows a failover only while the watchdog is armed") {
  Cluster cluster(3, primitive("a") + primitive("f", "fence_watchdog"), location("a", "n1", "5"));
  CHECK(cluster.answer().reason.is(msg::takeover::cannot_fence));
  const std::string_view pair = R"(<nvpair id="w" name="have-watchdog" value="true"/>)";
  REQUIRE(cluster.document.section("crm_config").first_child().append_buffer(pair.data(), pair.size()));
  for (const auto* node : {"1", "2", "3"})
    attributes::set_transient(cluster.document, node, cib::watchdog_attribute::state, cib::watchdog_state::armed);
  CHECK(cluster.answer().verdict == Verdict::unchecked);
  attributes::set_transient(cluster.document, "1", cib::watchdog_attribute::state, cib::watchdog_state::paused);
  CHECK(cluster.answer().reason == msg::takeover::watchdog_not_armed("n1"));
}

TEST_CASE("a standby node is not blamed for storage that is mounted elsewhere") {
  const Cluster cluster(
      2, R"(<group id="g">)" + primitive("fs", "Filesystem", {{"directory", "/srv"}}) +
             primitive("db", "pgsql", {{"pgdata", "/srv/db"}, {"config", "/etc/db"}, {"pidfile", "/opt/pid"}}) +
             "</group>");
  const auto check = cluster.checks(2).at(1);
  CHECK(check.lacks_storage);
  CHECK(check.file_parameters == std::vector<std::string>{"config"});
  CHECK_FALSE(cluster.checks(1).at(1).lacks_storage);
  Hosts hosts;
  auto& facts = hosts["n2"].resources["db"];
  facts.is_complete = facts.lacks_storage = true;
  facts.validation_error = verbatim("no data directory");
  CHECK(cluster.grade("takeover", hosts) == Grade::warn);
  CHECK(published_result(facts)->coverage.is_inconclusive);
  CHECK_FALSE(published_result(facts)->has_finding());
  facts.lacks_storage = false;
  CHECK(cluster.grade("takeover", hosts) == Grade::fail);
  CHECK(cluster.grade("fencing.storage") == Grade::fail);
  CHECK(Cluster(2, primitive("fs", "Filesystem", {{"fstype", "nfs"}})).grade("fencing.storage") == Grade::pass);
}

TEST_CASE("no agent is called for a resource that is disabled, unmanaged or exempt") {
  for (const std::string meta : {"target-role=Stopped", "is-managed=false", "relevo-takeover-check=false"}) {
    Cluster cluster(2, primitive("a"));
    cluster.apply(forecast::EventKind::meta, "a:" + meta);
    CHECK(cluster.checks(2).empty());
  }
}

TEST_CASE("a fence device is queried from another node, and not while a node is unclean") {
  Cluster cluster(2, primitive("f", "fence_x"));
  const auto queries = plan_fence_queries(cluster.document, cluster.state(), "n1");
  REQUIRE(queries.size() == 1);
  CHECK(queries[0].target == "n2");
  Hosts hosts;
  hosts["n1"].fences = {{"f", "n2", {}}, {"f", "n1", {}}};
  CHECK(cluster.grade("fencing.device", hosts) == Grade::fail);
  hosts["n2"].fences = {{"f", "n1", {}}};
  CHECK(cluster.grade("fencing.device", hosts) == Grade::pass);
  REQUIRE(forecast::inject_node_event(cluster.document, "n2", forecast::NodeEvent::fail, now.at));
  CHECK(plan_fence_queries(cluster.document, cluster.state(), "n1").empty());
}

TEST_CASE("two nodes need different or random fence delays") {
  const auto with = [](const Pairs& pairs) {
    return Cluster(2, primitive("f", "fence_x", pairs)).grade("fencing.two-node");
  };
  CHECK(with({}) == Grade::warn);
  CHECK(with({{"pcmk_delay_base", "5s"}}) == Grade::warn);
  CHECK(with({{"pcmk_delay_base", "n1:5s"}}) == Grade::pass);
  CHECK(with({{"pcmk_delay_max", "5s"}}) == Grade::pass);
}

TEST_CASE("the witness is judged by its last cycle and by its credentials") {
  const Cluster cluster(2, primitive("a"));
  config::ClusterConfig config;
  config.quorum.device.witness.emplace();
  const auto grade = [&](const WitnessFacts& facts) {
    Hosts hosts;
    hosts["n1"].witness = facts;
    return overall_grade(judge({hosts, cluster.document.clone(), true, config, {}, now}, "cluster.witness"));
  };
  constexpr std::int64_t day = 86'400;
  CHECK(grade({.state = "ready", .checked_ms_ago = 300'000, .token_expiry = now.at.seconds + 31 * day}) == Grade::pass);
  CHECK(grade({.state = "ready", .checked_ms_ago = 400'000}) == Grade::warn);
  CHECK(grade({.state = "ready", .token_expiry = now.at.seconds + 29 * day}) == Grade::warn);
  CHECK(grade({.state = "ready", .token_expiry = now.at.seconds}) == Grade::fail);
  CHECK(grade({"ready", "slow"}) == Grade::warn);
  CHECK(grade({"holding"}) == Grade::warn);
  CHECK(grade({"stale"}) == Grade::fail);
  CHECK(grade({"suspended", "ignored"}) == Grade::fail);
  CHECK(grade({.credentials_error = verbatim("missing")}) == Grade::fail);
}

TEST_CASE("missing facts never count as a pass") {
  const Cluster cluster(2, primitive("a"));
  Hosts hosts;
  hosts["n1"].resources["a"] = {};
  CHECK(cluster.grade("takeover.agent", hosts) == Grade::warn);
  hosts["n2"].error = verbatim("down");
  for (const auto& id : check_ids()) CHECK(cluster.grade(id.c_str(), hosts) == Grade::fail);
}

TEST_CASE("a host without storage facts causes a warning only if it has storage to check") {
  Hosts hosts;
  hosts["n1"].storage.emplace();
  hosts["n2"] = {};
  CHECK(Cluster(2, primitive("a")).grade("storage", hosts) == Grade::pass);
  const Cluster cluster(2, primitive("fs", "Filesystem"));
  CHECK(cluster.grade("storage.fstab", hosts) == Grade::warn);
  CHECK(cluster.grade("storage.drbd", hosts) == Grade::pass);
}

/// Returns two nodes with GFS2 on shared LVM, after replacing the text `from` in the configuration with `to`.
Cluster gfs2_cluster(const std::string& from = "", const std::string& to = "") {
  const auto changed = [&](std::string text) {
    if (const auto at = text.find(from); at != std::string::npos) text.replace(at, from.size(), to);
    return text;
  };
  const auto clone = [](const std::string& id, const std::string& members) {
    return fmt::format(R"(<clone id="{0}-clone"><meta_attributes id="{0}-m">)"
                       R"(<nvpair id="{0}-n" name="interleave" value="true"/></meta_attributes>)"
                       R"(<group id="{0}">{1}</group></clone>)",
                       id, members);
  };
  Cluster cluster(
      2,
      changed(clone("locking", primitive("dlm", "controld") + primitive("lockd", "lvmlockd")) +
              clone("shared", primitive("lv", "LVM-activate", {{"vgname", "vg"}, {"vg_access_mode", "lvmlockd"}}) +
                                  primitive("fs", "Filesystem", {{"device", "/dev/vg/lv"}, {"fstype", "gfs2"}})) +
              primitive("power", "fence_ipmilan", {{"pcmk_host_list", "n1 n2"}})),
      changed(R"(<rsc_order id="after" first="locking-clone" then="shared-clone"/>)"
              R"(<rsc_colocation id="with" rsc="shared-clone" with-rsc="locking-clone" score="INFINITY"/>)"));
  auto policy = cluster.document.section("crm_config").first_child().append_child("nvpair");
  policy.append_attribute("id") = "q";
  policy.append_attribute("name") = "no-quorum-policy";
  policy.append_attribute("value") = changed("freeze").c_str();
  return cluster;
}

TEST_CASE("each mistake in the configuration of a GFS2 cluster has its own finding") {
  const auto problems = [](const Cluster& cluster, const std::string& name = "web", const char* rrp_mode = "none") {
    config::ClusterConfig config;
    config.totem.cluster_name = name;
    config.raw["totem.rrp_mode"] = rrp_mode;
    std::string codes;
    for (const auto& one : judge({{}, cluster.document.clone(), true, config, {}, now}, "configuration.dlm"))
      if (one.grade != Grade::pass) codes += fmt::format("{}:{} ", one.resource, one.evidence.code());
    return codes;
  };
  CHECK(problems(gfs2_cluster()).empty());
  CHECK(problems(Cluster(2, primitive("a")), "my.cluster", "passive").empty());
  CHECK(problems(gfs2_cluster(), "my.cluster") == ":doctor.gfs2_cluster_name ");
  CHECK(problems(gfs2_cluster(), "web", "passive") == ":doctor.dlm_uses_sctp ");
  CHECK(problems(gfs2_cluster("freeze", "stop")) == ":doctor.dlm_needs_freeze ");
  CHECK(problems(gfs2_cluster("INFINITY", "100")) == "lv:doctor.dlm_not_constrained ");
  CHECK(problems(gfs2_cluster(" first=", R"( kind="Optional" first=)")) == "lv:doctor.dlm_not_constrained ");
  CHECK(problems(gfs2_cluster(R"(shared-n" name="interleave)", R"(shared-n" name="notify)")) ==
        "lv:doctor.dlm_not_interleaved ");
  CHECK(problems(Cluster(2, primitive("dlm", "controld"))) ==
        ":doctor.dlm_unfenced :doctor.dlm_needs_freeze dlm:doctor.dlm_not_cloned ");
}

TEST_CASE("a correct GFS2 cluster passes the other checks, even with a node in standby") {
  auto cluster = gfs2_cluster();
  for (const auto* id : {"configuration.verify", "configuration.node-loss", "fencing.storage", "cluster"})
    CHECK(cluster.grade(id) == Grade::pass);
  cluster.apply(forecast::EventKind::standby, "n2");
  for (const auto& check : cluster.checks(2)) CHECK(check.may_validate == (check.id != "lv"));
  std::string checked;
  for (const auto& resource : plan_storage_checks(cluster.state(), scheduler::NodeIndex(1)))
    if (checks_of(resource).contains("storage.dlm")) checked += resource.id + " ";
  CHECK(checked == "dlm fs ");
}

TEST_CASE("a stop releases only the lockspaces of managed resources that are active on the node") {
  const scheduler::NodeIndex node(0);
  auto cluster = gfs2_cluster();
  CHECK(takeover::unmanaged_dlm_resources(cluster.state(), node).empty());
  CHECK(takeover::resources_own_lockspaces(cluster.state(), node, {"data", "lvm_global", "lvm_vg"}));
  CHECK_FALSE(takeover::resources_own_lockspaces(cluster.state(), node, {"data", "manual"}));
  auto meta = cluster.document.root().select_node("//nvpair[@id='shared-n']").node();
  meta.attribute("name") = "maintenance";
  CHECK(takeover::unmanaged_dlm_resources(cluster.state(), node) == std::vector<std::string>{"lv", "fs"});
  meta.attribute("name") = "interleave";
  cluster.apply(forecast::EventKind::standby, "n1");
  CHECK_FALSE(takeover::resources_own_lockspaces(cluster.state(), node, {"data"}));
  CHECK_FALSE(takeover::resources_own_lockspaces(cluster.state(), node, {"lvm_global"}));
}

TEST_CASE("a cluster with a replicated PostgreSQL is not advised to start at boot") {
  Hosts hosts;
  hosts["n1"].is_configured = true;
  const auto promotable = [](const char* type) {
    return R"(<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>)" +
           primitive("db", type) + "</clone>";
  };
  CHECK(Cluster(2, promotable("pgsqlms")).grade("hosts.boot", hosts) == Grade::pass);
  CHECK(Cluster(2, promotable("pgsql")).grade("hosts.boot", hosts) == Grade::pass);
  CHECK(Cluster(2, promotable("redis")).grade("hosts.boot", hosts) == Grade::warn);
  CHECK(Cluster(2, primitive("db", "pgsql")).grade("hosts.boot", hosts) == Grade::warn);
}

TEST_CASE("a path that carries less than the MTU of its interfaces is reported") {
  const Cluster cluster(2, "");
  Hosts hosts;
  hosts["n1"].links = hosts["n2"].links = {{"", "eth0", 5405, 1500, false, {}}};
  auto& path = hosts["n1"].links[0].paths["n2"];
  path.max_payload = 1472;
  CHECK(cluster.grade("network.mtu", hosts) == Grade::pass);
  path.max_payload = 1372;
  CHECK(cluster.grade("network.mtu", hosts) == Grade::warn);
}

}  // namespace
}  // namespace relevo::doctor
