// Tests for the forecast and the automatic rollback. A resource starts or stops only when a test calls run_actions().
#include "common/message/codes/manifest.hpp"
#include "common/message/codes/rollback.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/manifest/state/rollback.hpp"
#include "tests/unit/resmgr/manifest/cluster.hpp"

namespace relevo::manifest::test {
namespace {

constexpr int deadline = 60;
constexpr const char* new_parameter = "resources: {a: {agent: 'ocf:x:a', params: {p: 2}}}";
constexpr const char* new_monitor = "resources: {a: {agent: 'ocf:x:a', params: {p: 1}, monitor: 10s}}";
constexpr const char* new_resource = "resources: {a: {agent: 'ocf:x:a', params: {p: 1}}, b: {agent: 'lsb:b'}}";

/// A cluster in which the resource `a` runs.
struct RunningCluster : Cluster {
  RunningCluster() {
    apply("resources: {a: {agent: 'ocf:x:a', params: {p: 1}}}");
    run_actions();
    original = configuration();
  }

  void apply_with_rollback(const std::string& body) {
    auto planned = plan(body);
    store_rollback(planned.document,
                   {PendingRollback::Stage::applied,
                    {start_time.at.seconds + deadline},
                    "root",
                    next_version(cib),
                    next_version(cib),
                    value_of(expected_resources(cib, planned, forecast::Conditions::of_file(start_time))),
                    changed_objects(cib, planned.document),
                    failure_baseline(cib, planned.document, start_time)});
    change({replace_configuration(planned.document)});
  }

  /// Performs the step that is due after `seconds`, and returns its event.
  UserMessage step(int seconds, bool is_dc = true) {
    const LocalTime now({start_time.at.seconds + seconds}, {});
    failures = observe_failures(cib, failures, now);
    const auto next = next_rollback_step(cib, {now, is_dc, true, failures});
    if (!next) return {};
    change(next->change.operations);
    CHECK(!cib::apply(cib, next->change));  // another node cannot repeat the step
    return next->event.message;
  }

  /// Returns the history entry of the recurring monitor.
  [[nodiscard]] pugi::xml_node monitor_entry() const {
    const auto entry = cib.root().select_node("//lrm_rsc_op[@interval='10000']").node();
    REQUIRE(entry);
    return entry;
  }

  /// Counts a failure of `a` with the parameters of `digest`. The failure is older than the last start.
  void fail_with(const std::string& digest) {
    auto history = cib.root().select_node("//node_state[@uname='node1']//lrm_resource[@id='a']").node();
    const auto entry = history.append_child("lrm_rsc_op");
    for (const auto& [name, value] : cib::edit::Pairs{{"id", "a_last_failure_0"},
                                                      {"operation", "monitor"},
                                                      {"interval", "5000"},
                                                      {"call-id", "0"},
                                                      {"rc-code", "7"},
                                                      {"op-status", "0"},
                                                      {"op-digest", digest}})
      xml::set_attribute(entry, name.c_str(), value);
    fail("a", "node1");
  }

  [[nodiscard]] std::string current_digest() const {
    return cib.root()
        .select_node("//node_state[@uname='node1']//lrm_rsc_op[@operation='start']")
        .node()
        .attribute("op-digest")
        .value();
  }

  std::string original;
  ObservedFailures failures;
};

}  // namespace

TEST_CASE_METHOD(RunningCluster, "a change is kept once its resources run with the new parameters") {
  apply_with_rollback(new_parameter);
  CHECK(errors("relevo: 1").is(msg::manifest::rollback_pending));
  CHECK(step(1).empty());
  run_actions();
  CHECK(step(2).is(msg::rollback::not_needed));
  CHECK(!has_rollback(cib));
  CHECK(exports(R"(p: "2")"));
}

TEST_CASE_METHOD(RunningCluster, "a change is not kept before the first monitor has passed") {
  apply_with_rollback(new_monitor);
  CHECK(step(1).empty());
  run_actions();
  SECTION("the monitor passes") { CHECK(step(2).is(msg::rollback::not_needed)); }
  SECTION("the monitor is still pending at the deadline") {
    xml::set_attribute(monitor_entry(), "op-status", "-1");
    xml::set_attribute(monitor_entry(), "call-id", GENERATE("-1", "1000"));
    CHECK(step(2).empty());
    CHECK(step(deadline) == msg::rollback::reverted("a"));
  }
}

TEST_CASE_METHOD(RunningCluster, "a failure since the change causes a rollback, even after a recovery and a cleanup") {
  apply_with_rollback(new_parameter);
  run_actions();
  fail_with(current_digest());
  CHECK(step(1).empty());
  forecast::StatusWriter status(cib.root(), start_time.at);
  status.clear_failures("node1", "a");
  status.delete_failed_operations("node1", "a");
  CHECK(step(2).empty());
  CHECK(step(deadline) == msg::rollback::reverted("a"));
}

TEST_CASE_METHOD(RunningCluster, "a failure before the change causes no rollback, but a further one does") {
  fail("a", "node1");
  apply_with_rollback(new_resource);
  run_actions();
  const bool fails_again = GENERATE(false, true);
  if (fails_again) fail("a", "node1");
  CHECK(step(1).is(msg::rollback::not_needed) == !fails_again);
}

TEST_CASE_METHOD(RunningCluster, "a failure with the old parameters does not count against the new ones") {
  const auto old_digest = current_digest();
  apply_with_rollback(new_parameter);
  fail_with(old_digest);
  CHECK(step(1).empty());
  run_actions();
  CHECK(step(2).is(msg::rollback::not_needed));
}

TEST_CASE_METHOD(RunningCluster, "another node rolls back if the DC does not") {
  apply_with_rollback(new_parameter);
  CHECK(step(deadline, /*is_dc=*/false).empty());
  CHECK(step(deadline + 5, /*is_dc=*/false).is(msg::rollback::reverted));
  CHECK(configuration() == original);
}

TEST_CASE_METHOD(RunningCluster, "a rollback restores a removed resource only after the new ones have stopped") {
  apply_with_rollback(
      "resources: {b: {agent: 'lsb:b'}, c: {agent: 'lsb:c'}}\n"
      "constraints: {nowhere: {location: c, rule: 'defined #uname', score: -INFINITY}}");
  run_actions();
  CHECK(step(deadline).is(msg::rollback::stopping));
  CHECK(step(deadline + 1).empty());
  SECTION("the stop succeeds") {
    run_actions();
    CHECK(step(deadline + 2) == msg::rollback::reverted("c"));
    CHECK(configuration() == original);
  }
  SECTION("the stop does not happen") {
    CHECK(!step(deadline + 10).find(msg::rollback::not_stopped).empty());
    CHECK(!exports("ocf:x:a"));
  }
}

TEST_CASE_METHOD(RunningCluster, "a rollback keeps later changes of other objects and settings") {
  apply_with_rollback(std::string("properties: {batch-limit: 1, migration-limit: 1}\n") + new_parameter);
  create(R"(<primitive id="theirs" class="lsb" type="t"/>)");
  change(cib::edit::set_cluster_property(cib, "batch-limit", "7"));
  CHECK(step(deadline).is(msg::rollback::reverted));
  for (const auto* text : {"theirs", R"(batch-limit: "7")", R"(p: "1")"}) CHECK(exports(text));
  CHECK(!exports("migration-limit"));
}

TEST_CASE_METHOD(RunningCluster, "a rollback is abandoned if it would discard a later change") {
  apply_with_rollback(new_resource);
  SECTION("a parameter") { change(cib::edit::set_instance_attributes(cib, "b", {{"p", "3"}})); }
  SECTION("a constraint") { create(R"(<rsc_order id="o" first="a" then="b"/>)"); }
  SECTION("a tag") { create(R"(<tag id="t"><obj_ref id="b"/></tag>)"); }
  const auto theirs = export_manifest(cib);
  CHECK(step(deadline).is(msg::rollback::abandoned));
  CHECK(export_manifest(cib) == theirs);
  CHECK(!has_rollback(cib));
}

TEST_CASE_METHOD(RunningCluster, "a resource that waits for a disabled one is not expected to run") {
  apply_with_rollback(
      "resources: {a: {agent: 'ocf:x:a', meta: {target-role: Stopped}}, b: {agent: 'lsb:b'}}\n"
      "groups: {g: [a, b]}");
  run_actions();
  CHECK(step(deadline).is(msg::rollback::not_needed));
}

TEST_CASE_METHOD(RunningCluster, "the forecast has the downtime of a restart, and refuses a removal that cannot stop") {
  CHECK(!value_of(forecast(cib, plan(new_resource), forecast::Conditions::of_file(start_time))).is_disruptive);
  for (const auto& entry : cib.root().select_nodes("//lrm_rsc_op"))
    xml::set_attribute(entry.node(), "exec-time", "300");
  const auto restart = value_of(forecast(cib, plan(new_parameter), forecast::Conditions::of_file(start_time)));
  CHECK(restart.is_disruptive);
  CHECK(restart.downtimes.at("a").expected == 600ms);
  CHECK(restart.downtimes.at("a").longest == 40s);
  CHECK(value_of(forecast(cib, plan(""), forecast::Conditions::of_file(start_time))).disabled);
  change(cib::edit::set_cluster_property(cib, "maintenance-mode", "true"));
  CHECK(!forecast(cib, plan(""), forecast::Conditions::of_file(start_time)));
}

TEST_CASE_METHOD(RunningCluster, "a resource that waits for a failing fence need not start after an unrelated change") {
  create(R"(<resources><primitive id="power" class="stonith" type="fence_x"/></resources>)");
  xml::set_attribute(cib.root().select_node("//nvpair[@id='fencing']").node(), "value", "true");
  const auto host = cib.root().select_node("//node_state[.//lrm_rsc_op[@operation='start']]").node();
  for (const auto& [name, value] : {std::pair{"in_ccm", "false"}, {"crmd", "offline"}, {"join", "down"}})
    xml::set_attribute(host, name, value);
  const auto planned = plan("properties: {batch-limit: 20}\nresources: {a: {agent: 'ocf:x:a', params: {p: 1}}}");
  const auto is_expected = [&](std::map<std::string, UserMessage> failed_fences) {
    const auto conditions = forecast::Conditions::of_cluster(start_time, {}, nullptr, {}, std::move(failed_fences));
    return value_of(expected_resources(cib, planned, conditions)).resources.contains("a");
  };
  CHECK(is_expected({}));
  CHECK_FALSE(is_expected({{host.attribute("uname").value(), verbatim("refused")}}));
}

}  // namespace relevo::manifest::test
