// Tests when a job uses watchdog fencing, and how it combines the watchdog with devices and levels.
#include "cluster.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/model/watchdog_agents.hpp"

using namespace relevo;
using namespace relevo::fencer;
using namespace relevo::fencer::testing;

namespace {

cib::Document with_property(const cib::Document& document, const std::string& name, const std::string& value) {
  cib::Change change;
  change.operations = cib::edit::set_cluster_property(document, name, value);
  return std::move(cib::apply(document, change).value().document);
}

cib::Document watchdog_cluster(const std::string& devices, const std::string& rest = "<constraints/>") {
  return with_property(cluster(devices, rest), "have-watchdog", "true");
}

End all_work(const Call&) { return works; }
End only_watchdog_works(const Call& call) {
  return call.operation.meta.contains(model::self_fencing_mark) ? works : fails;
}

}  // namespace

TEST_CASE("watchdog: it fences the nodes that no device can fence") {
  for (const auto& devices : {std::string(), device("a", "pcmk_host_list=n1")}) {
    Carrier carrier(watchdog_cluster(devices), reboot());
    CHECK(carrier.run(only_watchdog_works) == "watchdog reboot on n1");
    CHECK(carrier.job.outcome()->self_fenced);
  }
  CHECK(Carrier(watchdog_cluster(device("a")), reboot()).run([](const Call& call) {
    return call.operation.task == "list" ? is_no : works;
  }) == "a list on n1, watchdog reboot on n1");
}

TEST_CASE("watchdog: it replaces a failed device only if the configuration says so") {
  const auto power = device("a", "pcmk_host_list=n2 pcmk_reboot_retries=1");
  const auto calls = [](const cib::Document& document) { return Carrier(document, reboot()).run(only_watchdog_works); };
  CHECK(calls(watchdog_cluster(power)) == "a reboot on n1");
  CHECK(calls(watchdog_cluster(device("watchdog") + power)) == "a reboot on n1, watchdog reboot on n1");
  CHECK(calls(watchdog_cluster(power, topology(level(1, "target='n2'", "a") + level(2, "target='n2'", "watchdog")))) ==
        "a reboot on n1, watchdog reboot on n1");
}

TEST_CASE("watchdog: a host list, a disabled device and a timeout of 0 restrict it") {
  CHECK(can_fence(watchdog_cluster(device("watchdog", "pcmk_host_list=n1")), "n1"));
  CHECK_FALSE(can_fence(watchdog_cluster(device("watchdog", "pcmk_host_list=n1")), "n2"));
  CHECK_FALSE(can_fence(watchdog_cluster(device("watchdog", "", "target-role=Stopped")), "n2"));
  CHECK_FALSE(can_fence(cluster(device("watchdog")), "n2"));
  for (const auto* name : {"stonith-watchdog-timeout", "fencing-watchdog-timeout"}) {
    CHECK_FALSE(can_fence(with_property(watchdog_cluster(""), name, "0"), "n2"));
    CHECK(can_fence(with_property(watchdog_cluster(""), name, "-1"), "n2"));
    CHECK(can_fence(with_property(watchdog_cluster(device("sbd")), name, "0"), "n2"));
  }
}

TEST_CASE("watchdog: a reboot in a level with another device does not switch the node off") {
  Carrier carrier(watchdog_cluster(device("a"), topology(level(1, "target='n2'", "a,watchdog"))), reboot());
  CHECK(carrier.run(all_work) == "a off on n1, watchdog reboot on n1, a on on n1");
  CHECK_FALSE(carrier.job.outcome()->self_fenced);
}

TEST_CASE("watchdog: it reports no power status, powers nothing on, and never runs on the target") {
  auto check = reboot();
  check.purpose = Purpose::check_power;
  CHECK(Carrier(watchdog_cluster(device("sbd")), check).run(all_work).empty());
  CHECK(Carrier(watchdog_cluster(""), {"n2", "on"}).run(all_work).empty());
  CHECK(Carrier(watchdog_cluster(""), reboot(), {"n2"}).run(all_work).empty());
}

TEST_CASE("watchdog: a call for fence_sbd gets the raised timeout, and shows whether a delay decides a race") {
  auto request = reboot();
  request.self_fencing_timeout = std::chrono::seconds(200);
  for (const std::string delay : {"pcmk_delay_base=5s", "pcmk_delay_base=n1:5s", "pcmk_delay_max=5s"}) {
    Carrier carrier(watchdog_cluster(device("sbd", delay)), request);
    REQUIRE(carrier.run(only_watchdog_works) == "sbd reboot on n1");
    const auto& call = carrier.made.front().operation;
    CHECK(call.timeout == request.self_fencing_timeout);
    CHECK((call.meta.at(model::self_fencing_mark) == model::self_fencing_delayed) == (delay != "pcmk_delay_base=5s"));
  }
}
