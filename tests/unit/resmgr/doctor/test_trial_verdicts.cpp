// Tests for the verdict of a whole service, and for the note about a service without a schedule of trials.
#include <catch2/catch.hpp>

#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/takeover/published_checks.hpp"

namespace relevo::doctor {
namespace {

using takeover::StartEvidence;
using takeover::StartState;
using takeover::Verdict;

constexpr WallTime test_time{1'800'000'000};

/// Returns a cluster whose service `web` has a unit and a health check. `meta` has further pairs for the group.
cib::Document cluster_with_service(const std::string& meta = {}) {
  return cib::Document::parse(
             R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration>
      <crm_config/><nodes><node id="1" uname="n1"/></nodes><resources><group id="web-service">
      <meta_attributes id="m"><nvpair id="m-s" name="relevo-service" value="web"/>)" +
             meta + R"(</meta_attributes><primitive id="web" class="systemd" type="web"/>
      <primitive id="web-check" class="ocf" provider="relevo" type="healthcheck"/></group></resources><constraints/>
      </configuration><status>
      <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>)")
      .value();
}

Verdict verdict_of_unit(const StartEvidence& unit, const StartEvidence& check) {
  auto document = cluster_with_service();
  const scheduler::NodeIndex node(0);
  takeover::Record record;
  takeover::Observations observations;
  const auto configured = scheduler::read_cluster_state(document, test_time);
  for (const auto& [id, start] : {std::pair("web", unit), std::pair("web-check", check)}) {
    const auto key = takeover::record_key(configured, find_resource(configured, id).value(), node);
    record[key].coverage.made = takeover::check::installation;
    observations.starts[key] = start;
  }
  attributes::set_transient(document, "1", takeover::record_attribute,
                            takeover::encode_record(record, {}, observations));
  const auto cluster = scheduler::read_cluster_state(document, test_time);
  return takeover::PublishedChecks(cluster).judge_with_service(find_resource(cluster, "web").value(), {}, node).verdict;
}

TEST_CASE("the unit of a service has the verdict of its failed health check") {
  const StartEvidence passed{.state = StartState::trial_passed, .has_passed = true};
  const StartEvidence started_after_failure{.state = StartState::started, .has_failed = true};
  CHECK(verdict_of_unit(passed, passed) == Verdict::ready);
  CHECK(verdict_of_unit(passed, {.state = StartState::trial_failed, .has_passed = true}) == Verdict::blocked);
  CHECK(verdict_of_unit(passed, {.state = StartState::trial_failed}) == Verdict::unchecked);
  CHECK(verdict_of_unit(passed, {.state = StartState::start_failed}) == Verdict::unchecked);
  CHECK(verdict_of_unit({.state = StartState::started}, started_after_failure) == Verdict::ready);
  // Release 0.4.0 publishes this after a trial whose health check has failed.
  CHECK(verdict_of_unit(passed, started_after_failure) == Verdict::unchecked);
}

TEST_CASE("doctor has a note for a service whose trial could be repeated, but has no schedule") {
  const auto notes = [](const std::string& meta, const StartEvidence& check) {
    const auto document = cluster_with_service(meta);
    Hosts hosts;
    hosts["n1"].resources["web"].is_complete = true;
    hosts["n1"].resources["web-check"].start.evidence = check;
    Findings findings;
    judge_trial_schedules(hosts, scheduler::read_cluster_state(document, test_time), findings);
    return findings;
  };
  const auto found = notes("", {});
  REQUIRE(found.size() == 1);
  CHECK((found[0].is_note && found[0].grade == Grade::pass));
  CHECK_THAT(found[0].remedy.text(), Catch::Contains("relevo resource meta web relevo-trial-interval=24h"));
  CHECK(notes(R"(<nvpair id="m-i" name="relevo-trial-interval" value="0"/>)", {}).empty());
  CHECK(notes("", {.has_failed = true}).empty());
}

}  // namespace
}  // namespace relevo::doctor
