// Tests that a job ends at its first proof: before the power is back, and with the watchdog beside a silent device.
#include "cluster.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/fencer/delays.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/watchdog_agents.hpp"

using namespace relevo;
using namespace relevo::fencer;
using namespace relevo::fencer::testing;
using namespace std::chrono_literals;

namespace {

using Ids = std::vector<std::string>;

JobRequest restored_reboot() {
  auto request = reboot();
  request.owner_restores_power = true;
  return request;
}

/// Returns a cluster with watchdogs in which each entry of `levels` is one level of n2.
cib::Document with_levels(const std::string& devices, const Ids& levels, const std::string& more_levels = {}) {
  std::string text = more_levels;
  int index = 0;
  for (const auto& ids : levels) text += level(++index, "target='n2'", ids);
  const auto document = cluster(devices, topology(text));
  cib::Change change;
  change.operations = cib::edit::set_cluster_property(document, "have-watchdog", "true");
  return std::move(cib::apply(document, change).value().document);
}

End succeed(const Call& /*call*/) { return works; }

/// Answers no call, and returns when the job first calls the watchdog.
Duration time_of_watchdog_call(Carrier& carrier) {
  const auto began = carrier.now;
  const auto is_watchdog = [](const Call& call) { return call.operation.meta.contains(model::self_fencing_mark); };
  for (auto calls = carrier.job.start(carrier.now); std::ranges::none_of(calls, is_watchdog);) calls = carrier.wait();
  return carrier.now - began;
}

}  // namespace

TEST_CASE("first proof: a reboot succeeds when the node is off, and leaves the outlets to its owner") {
  Carrier one(with_levels(device("a"), {"a"}), restored_reboot());
  CHECK(one.run(succeed) == "a off on n1");
  CHECK(one.job.outcome()->outlets == Ids{"a"});
  Carrier two(with_levels(device("a") + device("b") + device("c", "", "provides=unfencing"), {"a,b,c"}),
              restored_reboot());
  CHECK(two.run(succeed) == "a off on n1, b off on n1, c off on n1");
  CHECK(two.job.outcome()->outlets == Ids{"a", "b"});
}

TEST_CASE("first proof: a device keeps its reboot if the administrator, the agent or the quorum needs that") {
  for (const auto* options : {"method=cycle", "pcmk_reboot_action=reboot", "pcmk_reboot_action=off", "action=off",
                              "pcmk_off_action=on pcmk_on_action=off"}) {
    Carrier carrier(with_levels(device("a", options), {"a"}), restored_reboot());
    CHECK(carrier.run(succeed) == "a reboot on n1");
    CHECK(carrier.job.outcome()->outlets.empty());
  }
  const auto document = with_levels(device("a"), {"a"});
  CHECK(Carrier(document, restored_reboot(), {"n2"}).run(succeed) == "a reboot on n2");
  auto request = restored_reboot();
  request.needs_target_back = true;
  CHECK(Carrier(document, request).run(succeed) == "a reboot on n1");
  Carrier refused(document, restored_reboot());
  CHECK(refused.run([](const Call& call) { return call.operation.task == "off" ? cannot : works; }) ==
        "a off on n1, a reboot on n1");
  CHECK(refused.made.front().operation.meta.at("purpose") == model::call_purpose::begin_reboot);
  CHECK(refused.job.outcome()->outlets.empty());
}

TEST_CASE("first proof: the outlet of the successful level is switched on before that of a failed one") {
  Carrier fence(with_levels(device("a", "pcmk_off_retries=1") + device("b"), {"a", "b"}), restored_reboot());
  fence.run([](const Call& call) { return call.operation.resource == "a" ? fails : works; });
  auto request = reboot();
  request.purpose = Purpose::restore_power;
  request.outlets = fence.job.outcome()->outlets;
  CHECK(Carrier(with_levels(device("a") + device("b"), {"a", "b"}), request).run(succeed) == "b on on n1, a on on n1");
}

TEST_CASE("first proof: the watchdog begins after all delays and one short try of the device") {
  const auto begins = [](const std::string& options, const JobRequest& request) {
    Carrier carrier(with_levels(device("a", options), {"a", "watchdog"}), request);
    return time_of_watchdog_call(carrier);
  };
  CHECK(begins("", restored_reboot()) == first_try);
  auto request = restored_reboot();
  request.delay = 7s;
  request.extra_delay = 20s;
  CHECK(begins("pcmk_delay_base=10s delay=5", request) == 42s + first_try);
  Carrier two_outlets(with_levels(device("a") + device("b", "pcmk_delay_base=10s"), {"a,b", "watchdog"}),
                      restored_reboot());
  CHECK(time_of_watchdog_call(two_outlets) == 10s + first_try);
}

TEST_CASE("first proof: crash dumps, storage levels and tests keep their order") {
  const auto devices =
      device("a") + device("kdump") + device("s", "", "provides=unfencing") + device("sbd", "crashdump=true");
  for (const auto& levels :
       {Ids{"a", "kdump", "watchdog"}, Ids{"kdump", "watchdog"}, Ids{"a", "s", "watchdog"}, Ids{"a", "sbd"}}) {
    Carrier carrier(with_levels(devices, levels), restored_reboot());
    CHECK(time_of_watchdog_call(carrier) >= 60s);
  }
  auto test = restored_reboot();
  test.tests_devices = true;
  for (const auto& request : {test, reboot()}) {
    Carrier carrier(with_levels(devices, {"a", "watchdog"}), request);
    CHECK(time_of_watchdog_call(carrier) >= 60s);
  }
}

TEST_CASE("first proof: either of two overlapping calls ends the job") {
  Carrier carrier(with_levels(device("a", "pcmk_off_retries=1"), {"a", "watchdog"}), restored_reboot());
  const auto power = carrier.job.start(carrier.now).at(0);
  const auto watchdog = carrier.wait().at(0);
  SECTION("the watchdog is first, and the outlet may be off") {
    carrier.give(watchdog, works);
    CHECK(carrier.job.outcome()->self_fenced);
    CHECK(carrier.job.outcome()->outlets == Ids{"a"});
    CHECK_FALSE(carrier.job.awaits(power));
  }
  SECTION("the device is first") {
    carrier.give(power, works);
    CHECK(carrier.job.outcome()->devices == "a");
    CHECK_FALSE(carrier.job.outcome()->self_fenced);
  }
  SECTION("a failed device leaves the running call to the next level") {
    CHECK(carrier.give(power, fails).empty());
    CHECK_FALSE(carrier.job.outcome());
    carrier.give(watchdog, works);
    CHECK(carrier.job.outcome()->self_fenced);
  }
  SECTION("a failed watchdog is called again in its turn") {
    CHECK(carrier.give(watchdog, fails).empty());
    CHECK(carrier.job.awaits(power));
    CHECK(carrier.give(power, fails).at(0).operation.resource == "watchdog");
  }
  SECTION("a forbidden overlap proves nothing") {
    carrier.job.forbid_overlap();
    carrier.give(watchdog, works);
    CHECK_FALSE(carrier.job.outcome());
  }
}

TEST_CASE("first proof: the takeover time includes the race delay and the try of a dead device") {
  const auto time = [](const std::string& options, bool has_disks, const std::vector<std::string>& online) {
    const auto document = with_levels(device("a", options) + device("b"), {"a", "watchdog"},
                                      level(1, "target='n1'", "b") + level(3, "target='n3'", "b"));
    return takeover_time(document, {"n2", false, online}, {4s, has_disks ? 11s : 6s, has_disks, 5s}, {}).value();
  };
  CHECK(time("", false, {"n1"}) == 4s + first_try);
  CHECK(time("", true, {"n1"}) == 15s + first_try);
  CHECK(time("", true, {"n3"}) == 20s + first_try);
  CHECK(time("pcmk_delay_base=10s", true, {"n3"}) == 25s + first_try);
  CHECK_FALSE(takeover_time(with_levels(device("a"), {"a"}), {"n2", false, {"n1"}}, {}, {}));
}

TEST_CASE("first proof: one more reason to yield outweighs all other delays by ten seconds") {
  const auto* options = GENERATE("", "pcmk_delay_base=10s", "pcmk_delay_max=30s", "delay=15");
  const auto disk_delay = GENERATE(0s, 5s, 15s);
  auto document = with_levels(device("a", options) + device("b"), {"a"}, level(1, "target='n1'", "b"));
  cib::Change change;
  change.operations = cib::edit::set_cluster_property(document, "priority-fencing-delay", "20s");
  document = std::move(cib::apply(document, change).value().document);
  const auto race = race_between(document, "n1", "n2", disk_delay, {});
  CHECK(race.yielding_delay == race_between(document, "n2", "n1", disk_delay, {}).yielding_delay);
  const auto parameters = fencing_levels_for(document, {"n2", false, {"n1"}}, {}).levels[0][0].runners[0].parameters;
  const auto slowest = delay_range(parameters, "n2").most + agent_delay(parameters) + 20s + disk_delay;
  CHECK(race.yielding_delay - slowest >= 10s);
}
