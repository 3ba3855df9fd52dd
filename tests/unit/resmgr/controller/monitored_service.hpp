// Lets a test report the crash of a service through its recurring monitor.
#pragma once

#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/test_cluster.hpp"

namespace relevo::controller::testing {

/// Gives S2 a monitor and a meta attribute, and returns the result with which that monitor reports a crash.
inline executor::OperationResult monitor_s2(TestCluster& cluster, const std::string& name, const std::string& value,
                                            const std::string& on_fail = "restart") {
  using namespace std::chrono_literals;
  executor::OperationResult crash;
  cluster.adjust_result = [&crash](std::uint32_t, const executor::OperationResult& result) { crash = result; };
  cib::Change change;
  change.operations.push_back({cib::Verb::modify, "resources",
                               fmt::format(R"(<primitive id="S2">
    <operations><op id="op" name="monitor" interval="10s" on-fail="{}"/></operations>
    <meta_attributes id="m"><nvpair id="m1" name="{}" value="{}"/></meta_attributes></primitive>)",
                                           on_fail, name, value),
                               true, false, false});
  cluster.ask(2, ApplyRequest{std::move(change)});
  cluster.pass(1s);
  cluster.adjust_result = {};
  REQUIRE(crash.operation.interval == 10s);
  crash.rc = model::ocf_not_running;
  return crash;
}

}  // namespace relevo::controller::testing
