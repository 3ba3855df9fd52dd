// Tests for the cases of `relevo service move` and `logs` that a lab cannot produce quickly.
#include <catch2/catch.hpp>

#include "cli/hostd/protocol/messages.hpp"
#include "cli/plans/service/lifecycle.hpp"
#include "cli/plans/service/logs.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/service_lifecycle.hpp"
#include "resmgr/forecast/forecast.hpp"

namespace relevo::cli::service {
namespace {

constexpr LocalTime lifecycle_time{{1766000100}, std::chrono::seconds(0)};

/// Returns two nodes that run the service `db`, whose stop may take an hour.
cib::Document cluster_with_slow_service() {
  const auto document = cib::Document::parse(R"(
    <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"
         have-quorum="1" dc-uuid="1"><configuration>
      <crm_config><cluster_property_set id="o"><nvpair id="o-s" name="stonith-enabled" value="false"/>
      </cluster_property_set></crm_config>
      <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
      <resources><group id="db-service">
        <meta_attributes id="g"><nvpair id="g-s" name="relevo-service" value="db"/></meta_attributes>
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="i"><nvpair id="i-ip" name="ip" value="192.0.2.20"/></instance_attributes>
        </primitive>
        <primitive id="db" class="systemd" type="db">
          <meta_attributes id="m"><nvpair id="m-s" name="relevo-service" value="db"/>
            <nvpair id="m-u" name="relevo-units" value="db.service db.socket *.service"/></meta_attributes>
          <operations><op id="stop" name="stop" interval="0s" timeout="1h"/></operations>
        </primitive>
      </group></resources><constraints/></configuration>
      <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
        <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/></status>
    </cib>)");
  return forecast::predict(document.value(), forecast::Conditions::of_file(lifecycle_time)).value().document;
}

TEST_CASE("service move: the wait exceeds the stop timeout, and a timeout leaves no constraint") {
  auto document = cluster_with_slow_service();
  const auto move = lifecycle({Action::move, "db"}, [](const auto&...) { return Status(); }, Mode::apply);
  auto step = move->next(document, forecast::Conditions::of_file(lifecycle_time), {});
  REQUIRE(step.kind == Step::Kind::commit);
  while (!step.is_last()) {
    Outcome outcome;
    if (step.kind == Step::Kind::commit) {
      document = cib::apply(document, {step.edit.operations, "", "", "", lifecycle_time.at}).value().document;
    } else {
      CHECK(step.time > std::chrono::hours(1));
      outcome = Outcome::of(fail(ErrorKind::timeout, verbatim("busy")));
    }
    step = move->next(document, forecast::Conditions::of_file(lifecycle_time), outcome);
  }
  CHECK(step.kind == Step::Kind::failed);
  CHECK(document.section("constraints").first_child().empty());
}

TEST_CASE("service logs: a node reads only the members of a configured service") {
  const auto document = cluster_with_slow_service();
  const auto arguments = journal_arguments(document, {"db", 10}).value();
  CHECK(is_listed(arguments, "--unit=db.socket"));
  CHECK_FALSE(is_listed(arguments, "--unit=*.service"));
  CHECK_FALSE(journal_arguments(document, {"ssh", 10}));
  CHECK_FALSE(journal_arguments(document, {"db", 1'000'000}));
}

TEST_CASE("service logs: a truncated journal and a node of an earlier release are named") {
  const auto log = parse_journal("{\"__REALTIME_TIMESTAMP\":\"7\",\"MESSAGE\":[97,27,194,155,98]}\n{\"__REAL");
  const auto unknown = hostd::encode(hostd::HostResult<hostd::Nothing>{404, msg::hostd::unknown_request()});
  const auto merged = merge_logs({{"n1", {"db", 10}}, {"n2", {"db", 10}}},
                                 {{"n1", {{"status", 200}, {"text", hostd::encode(log).dump()}}}, {"n2", unknown}});
  REQUIRE(merged.entries.size() == 1);
  CHECK(merged.entries[0].message == "a   b");
  REQUIRE(merged.problems.size() == 2);
  CHECK(merged.problems[0].is(msg::service_lifecycle::log_truncated));
  CHECK(merged.problems[1].argument("cause").is(msg::service_lifecycle::logs_unsupported));
}

}  // namespace
}  // namespace relevo::cli::service
