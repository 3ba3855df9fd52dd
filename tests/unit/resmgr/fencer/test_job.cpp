// Tests for a fencing job: the order of its agent calls, retries, delays and timeouts.
#include "cluster.hpp"

#include "common/message/codes/controller.hpp"
#include "resmgr/model/ocf.hpp"

using namespace relevo::fencer::testing;
using namespace std::chrono_literals;
using relevo::fencer::Call;
using relevo::fencer::JobRequest;

namespace {

relevo::cib::Document two_levels() {
  return cluster(device("a") + device("b") + device("c"),
                 topology(level(1, "target='n2'", "a") + level(2, "target='n2'", "b,c")));
}

}  // namespace

TEST_CASE("job: retries a failed device from another node, then tries the next level") {
  Carrier it(two_levels(), reboot());
  CHECK(it.run([](const Call& call) { return call.operation.resource == "a" ? fails : works; }) ==
        "a reboot on n1, a reboot on n3, b off on n1, c off on n1, b on on n1, c on on n1");
  REQUIRE(it.job.outcome());
  CHECK(it.job.outcome()->success);
  CHECK(it.job.outcome()->devices == "b,c");
  CHECK(it.job.outcome()->node == "n1");
  CHECK(it.job.outcome()->reason.text() == "a: 'reboot' on n3: no answer");
}

TEST_CASE("job: repeats a refused call on the next node without counting an attempt") {
  Carrier it(two_levels(), reboot());
  auto calls = it.job.start(it.now);
  const auto timeout = calls.at(0).operation.timeout;
  for (const auto* node : {"n1", "n3", "n1"}) {
    REQUIRE(calls.size() == 1);
    CHECK(calls.front().node == node);
    CHECK(calls.front().operation.timeout == timeout);
    it.now += 10s;
    relevo::executor::OperationResult refusal;
    refusal.operation = calls.front().operation;
    refusal.status = relevo::model::OpStatus::cancelled;
    refusal.exit_reason = relevo::msg::controller::fence_call_stale();
    REQUIRE(it.job.on_result(calls.front().node, refusal, it.now).empty());
    calls = it.wait();
  }
  it.give(calls.at(0), works);
  REQUIRE(it.job.outcome());
  CHECK(it.job.outcome()->devices == "a");
}

TEST_CASE("job: fails without powering the target on if one device of a level cannot power it off") {
  Carrier it(two_levels(), reboot());
  CHECK(it.run([](const Call& call) {
    return call.operation.resource == "a" || call.operation.resource == "c" ? fails : works;
  }) == "a reboot on n1, a reboot on n3, b off on n1, c off on n1, c off on n3");
  CHECK_FALSE(it.job.outcome()->success);
  CHECK(it.job.outcome()->reason.text() == "a: 'reboot' on n3: no answer; c: 'off' on n3: no answer");
}

TEST_CASE("job: a withdrawn job sends 'on' to the devices that completed 'off', and fails") {
  Carrier it(cluster(device("b") + device("c"), topology(level(1, "target='n2'", "b,c"))), reboot());
  const auto second = it.give(it.job.start(it.now).front(), works);
  REQUIRE(second.front().operation.resource == "c");
  REQUIRE(it.job.can_withdraw());
  const auto restore = it.job.withdraw(it.now);
  REQUIRE(restore.size() == 1);
  CHECK(restore.front().operation.resource == "b");
  CHECK(restore.front().operation.task == "on");
  CHECK(it.give(restore.front(), works).empty());
  REQUIRE(it.job.outcome());
  CHECK_FALSE(it.job.outcome()->success);
}

TEST_CASE("job: a reboot succeeds if 'off' succeeds and 'on' fails") {
  Carrier it(two_levels(), reboot());
  it.run(
      [](const Call& call) { return call.operation.resource == "a" || call.operation.task == "on" ? fails : works; });
  CHECK(it.job.outcome()->success);
}

TEST_CASE("job: falls back to 'off' without 'on' if the agent does not support 'reboot'") {
  Carrier it(cluster(device("a", "pcmk_host_check=none")), reboot());
  CHECK(it.run([](const Call& call) { return call.operation.task == "reboot" ? cannot : works; }) ==
        "a reboot on n1, a off on n1");
  CHECK(it.job.outcome()->success);
}

TEST_CASE("job: tries another node without counting an attempt if the agent is not installed") {
  Carrier it(cluster(device("a", "pcmk_host_check=none pcmk_reboot_retries=1")), reboot());
  CHECK(it.run([](const Call& call) { return call.node == "n1" ? missing : works; }) ==
        "a reboot on n1, a reboot on n3");
  CHECK(it.job.outcome()->success);
}

TEST_CASE("job: fails immediately with a reason if no device can fence the target") {
  Carrier none(cluster(""), reboot());
  CHECK(none.run([](const Call&) { return works; }) == "");
  CHECK(none.job.outcome()->reason.text() == "no fence device is configured");
  Carrier other(cluster(device("a", "pcmk_host_list=n1") + device("b", "", "target-role=Stopped")), reboot());
  other.run([](const Call&) { return works; });
  CHECK(other.job.outcome()->reason.text() == "the node is not in pcmk_host_list or pcmk_host_map of a; b is disabled");
}

TEST_CASE("job: moves to another node if the executing node is lost, and fails if none remains") {
  Carrier it(cluster(device("a", "pcmk_host_check=none")), reboot());
  REQUIRE(it.job.start(it.now).front().node == "n1");
  const auto next = it.job.on_node_lost("n1", it.now);
  REQUIRE(next.size() == 1);
  CHECK(next.front().node == "n3");
  CHECK(it.job.on_node_lost("n1", it.now).empty());
  CHECK(it.job.on_node_lost("n3", it.now).empty());
  CHECK_FALSE(it.job.outcome()->success);
}

TEST_CASE("job: ignores a late result of an earlier call") {
  Carrier it(cluster(device("a", "pcmk_host_check=none")), reboot());
  const auto first = it.job.start(it.now).front();
  CHECK(it.give(first, fails).empty());
  const auto second = it.wait().front();
  CHECK(it.give(first, works).empty());
  CHECK_FALSE(it.job.outcome());
  CHECK(it.give(second, works).empty());
  CHECK(it.job.outcome()->success);
}

TEST_CASE("job: does not take the result of a dropped job's call for that of another device") {
  Carrier dropped(cluster(device("a", "pcmk_host_check=none")), reboot());
  Carrier it(cluster(device("b", "pcmk_host_check=none")), reboot());
  const auto old_call = dropped.job.start(dropped.now).front();
  REQUIRE(it.job.start(it.now).size() == 1);
  CHECK(it.give(old_call, works).empty());
  CHECK_FALSE(it.job.outcome());
}

TEST_CASE("job: does not retry if its own call succeeds after that of a dropped job has failed") {
  Carrier it(cluster(device("a", "pcmk_host_check=none")), reboot());
  const auto call = it.job.start(it.now).front();
  CHECK(it.give(call, fails).empty());
  CHECK(it.give(call, works).empty());
  REQUIRE(it.job.outcome());
  CHECK(it.job.outcome()->success);
}

TEST_CASE("job: fails at the deadline if the executing node does not respond") {
  Carrier it(cluster(device("a", "pcmk_host_check=none")), reboot());
  REQUIRE(it.job.start(it.now).size() == 1);
  const auto end = it.job.next_deadline();
  REQUIRE(end);
  CHECK(it.job.on_time(*end - 1ms).empty());
  CHECK_FALSE(it.job.outcome());
  CHECK(it.job.on_time(*end).empty());
  CHECK(it.job.outcome()->reason.text() == "a: timed out waiting for n1 to report the fence agent's result");
  CHECK_FALSE(it.job.next_deadline());
}

TEST_CASE("job: takes the agent timeout from the device, then the request, then the cluster default") {
  const auto time_of = [](const char* options, JobRequest order) {
    return Carrier(cluster(device("a", options)), std::move(order)).job.start({}).front().operation.timeout;
  };
  CHECK(time_of("pcmk_host_check=none", reboot()) == 60s);
  CHECK(time_of("pcmk_host_check=none", {"n2", "reboot", 0ms, 25s}) == 25s);
  CHECK(time_of("pcmk_host_check=none pcmk_reboot_timeout=90s", {"n2", "reboot", 0ms, 25s}) == 90s);
}

TEST_CASE("job: applies the configured delays to the first attempt and a one-second delay to the retry") {
  const auto delays = [](const std::string& options, JobRequest order) {
    Carrier it(cluster(device("a", "pcmk_host_check=none " + options)), std::move(order));
    it.run([](const Call&) { return fails; });
    for (const auto& call : it.made) CHECK(call.operation.start_delay == 0ms);
    return it.waits;
  };
  using Delays = std::vector<std::int64_t>;
  CHECK(delays("pcmk_delay_base=2s", reboot()) == Delays{2000, 1000});
  CHECK(delays("pcmk_delay_base=2s", {"n2", "off", 1s}) == Delays{3000, 1000});
  CHECK(delays("pcmk_delay_base=n1:2s;n2:5s", reboot()) == Delays{5000, 1000});
  CHECK(delays("pcmk_delay_base=n1:2s", reboot()) == Delays{0, 1000});
  CHECK(delays("pcmk_delay_base=2s", {"n2", "off", -1ms}) == Delays{0, 1000});
  CHECK(delays("pcmk_delay_base=2s", {"n2", "on", 1s}) == Delays{0, 1000});
  const auto random = delays("pcmk_delay_base=2s pcmk_delay_max=9s", reboot()).front();
  CHECK(random >= 2000);
  CHECK(random <= 9000);
}

TEST_CASE("job: passes the mapped name or the node name as the port, unless only a fixed port is configured") {
  const auto port_of = [](const char* options) {
    return Carrier(cluster(device("a", options)), reboot()).job.start({}).front().operation.meta.at("port");
  };
  CHECK(port_of("pcmk_host_check=none") == "n2");
  CHECK(port_of("pcmk_host_map=n1:4;n2:5,6") == "5,6");
  CHECK(port_of("pcmk_host_list=n2 port=3") == "");
  CHECK(port_of("pcmk_host_map=n2:5 port=3") == "5");
}

TEST_CASE("job: the delay postpones the fence call but not the 'list' call") {
  Carrier it(cluster(device("a", "pcmk_delay_base=5s")), reboot());
  const auto started = it.now;
  const auto list = it.job.start(it.now).front();
  CHECK(list.operation.task == "list");
  CHECK(it.give(list, works).empty());
  CHECK(it.job.next_deadline() == started + 5s);
  CHECK(it.job.on_time(started + 5s - 1ms).empty());
  CHECK_FALSE(it.job.has_sent_fence_call());
  const auto calls = it.wait();
  REQUIRE(calls.size() == 1);
  CHECK(calls.front().operation.timeout == 60s);
  CHECK(it.job.has_sent_fence_call());
}

TEST_CASE("job: does not send the call to a node that is lost during the delay") {
  Carrier it(cluster(device("a", "pcmk_host_check=none pcmk_delay_base=5s")), reboot());
  CHECK(it.job.start(it.now).empty());
  CHECK(it.job.on_node_lost("n1", it.now).empty());
  CHECK(it.wait().at(0).node == "n3");

  Carrier alone(cluster(device("a", "pcmk_host_check=none pcmk_delay_base=5s")), reboot(), {"n1"});
  CHECK(alone.job.start(alone.now).empty());
  CHECK(alone.job.on_node_lost("n1", alone.now).empty());
  CHECK(alone.wait().empty());
  REQUIRE(alone.job.outcome());
  CHECK_FALSE(alone.job.outcome()->success);
}

TEST_CASE("job: applies the device delay at a later level, and the request delay only once") {
  Carrier it(cluster(device("a", "pcmk_reboot_retries=1") + device("b", "pcmk_delay_base=4s"),
                     topology(level(1, "target='n2'", "a") + level(2, "target='n2'", "b"))),
             {"n2", "reboot", 2s});
  it.run([](const Call& call) { return call.operation.resource == "a" ? fails : works; });
  CHECK(it.waits == std::vector<std::int64_t>{2000, 4000});
}

TEST_CASE("job: the deadline allows for calls of other targets that are ahead in the device's queue") {
  const auto patience = [](const std::string& options) {
    Carrier it(cluster(device("a", "pcmk_reboot_timeout=300s " + options)), reboot());
    REQUIRE(it.job.start(it.now).size() == 1);
    return *it.job.next_deadline() - it.now;
  };
  CHECK(patience("pcmk_host_list=n2") == 330s);
  CHECK(patience("pcmk_host_list=n1,n2,n3") == 930s);
  CHECK(patience("pcmk_host_check=none pcmk_action_limit=2") == 630s);
  CHECK(patience("pcmk_host_check=none pcmk_action_limit=-1") == 330s);
}

TEST_CASE("job: time in the device's queue does not reduce the timeout of the second attempt") {
  Carrier it(cluster(device("a", "pcmk_host_check=none")), reboot());
  const auto first = it.job.start(it.now).front();
  relevo::executor::OperationResult result;
  result.operation = first.operation;
  result.rc = 1;
  result.status = relevo::model::OpStatus::done;
  result.queue_time = 100s;
  it.now += 110s;
  CHECK(it.job.on_result(first.node, result, it.now).empty());
  CHECK(it.wait().at(0).operation.timeout == 49s);
}
