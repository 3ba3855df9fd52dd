// Checks that every parameter in the table of fence device options has its documented effect. A parameter that is added
// to the table without a check here fails the test.
#include <algorithm>

#include "executors.hpp"
#include "resmgr/model/cluster_options.hpp"

using namespace relevo;
using namespace relevo::fencer;
using namespace relevo::fencer::testing;
using namespace std::chrono_literals;

namespace {

std::vector<AgentRun> runs_of(const std::string& options, const std::string& action = "reboot", int exit_code = 0) {
  Executors nodes;
  nodes.behaviour = [&](const AgentRun&) { return Exit{exit_code, "n2\n"}; };
  nodes.run(cluster(device("a", options)), {"n2", action});
  return nodes.runs;
}

executor::Operation operation_of(const std::string& task, const std::string& name, const std::string& value) {
  executor::Operation op;
  op.resource = "a";
  op.klass = "stonith";
  op.type = "fence_a";
  op.task = task;
  op.parameters[name] = value;
  return op;
}

/// Returns all attempts of one action, which always fails, on a device that has one parameter set.
std::vector<AgentRun> attempts_of(const std::string& action, const std::string& name, const std::string& value) {
  const auto setting = name + "=" + value;
  if (action == "list") return runs_of("pcmk_host_check=dynamic-list " + setting, "reboot", 1);
  if (action == "status") return runs_of("pcmk_host_check=status " + setting, "reboot", 1);
  if (action != "monitor") return runs_of("pcmk_host_check=none " + setting, action, 1);
  Executors nodes;
  nodes.behaviour = [](const AgentRun&) { return Exit{1}; };
  nodes.execute({"n1", operation_of("start", name, value)});
  return nodes.runs;
}

/// Returns how many of five simultaneous calls the executor starts.
std::size_t concurrent_calls(const std::string& limit) {
  executor::Core core({"n1", "1", {}});
  std::size_t started = 0;
  for (int i = 0; i < 5; ++i)
    started += core.step(executor::Execute{operation_of("off", "pcmk_action_limit", limit)}, {}, {}).effects.size();
  return started;
}

void check_action_parameter(const std::string& name) {
  const auto parts = split(name, '_');
  REQUIRE(parts.size() == 3);
  const auto& action = parts[1];
  if (parts[2] == "action") {
    CHECK(attempts_of(action, "unrelated", "1").at(0).get("action") == action);
    CHECK(attempts_of(action, name, "custom").at(0).get("action") == "custom");
  } else if (parts[2] == "timeout") {
    CHECK(attempts_of(action, name, "77s").at(0).timeout == 77s);
  } else {
    REQUIRE(parts[2] == "retries");
    CHECK(attempts_of(action, "unrelated", "1").size() == 2);
    CHECK(attempts_of(action, name, "4").size() == 4);
  }
}

}  // namespace

TEST_CASE("every pcmk_* parameter has its effect") {
  for (const auto& parameter : model::fence_device_options()) {
    const std::string name(parameter.name);
    INFO(name);
    if (name == "pcmk_host_argument") {
      CHECK(runs_of("pcmk_host_list=n2 pcmk_host_argument=vm").at(0).get("vm") == "n2");
      CHECK(runs_of("pcmk_host_list=n2 pcmk_host_argument=none").at(0).get("port").empty());
    } else if (name == "pcmk_host_map") {
      CHECK(runs_of("pcmk_host_map=n2:7").at(0).get("port") == "7");
      CHECK(runs_of("pcmk_host_map=n1:7").empty());
    } else if (name == "pcmk_host_list") {
      CHECK(runs_of("pcmk_host_list=n1;n2").at(0).get("action") == "reboot");
      CHECK(runs_of("pcmk_host_list=n1").empty());
      CHECK(runs_of("pcmk_host_list=").at(0).get("action") == "list");
    } else if (name == "pcmk_host_check") {
      CHECK(runs_of("pcmk_host_list=n1 pcmk_host_check=None").at(0).get("action") == "reboot");
      CHECK(runs_of("pcmk_host_list=n1 pcmk_host_check=status").at(0).get("action") == "status");
      CHECK(runs_of("pcmk_host_list=n1 pcmk_host_check=dynamic-list").at(0).get("action") == "list");
      CHECK(runs_of("pcmk_host_check=static-list").empty());
    } else if (name == "pcmk_delay_base") {
      for (const auto* value : {"3", "3s", "PT3S", "n1:9s;n2:3s", "n1=9_n2=3"})
        CHECK(runs_of(std::string("pcmk_host_list=n2 pcmk_delay_base=") + value).at(0).at == Instant{} + 3s);
    } else if (name == "pcmk_delay_max") {
      const auto at = runs_of("pcmk_host_list=n2 pcmk_delay_max=30s").at(0).at;
      CHECK(at > Instant{});
      CHECK(at <= Instant{} + 30s);
      CHECK(runs_of("pcmk_host_list=n2 pcmk_delay_base=9s pcmk_delay_max=2s").at(0).at == Instant{} + 2s);
    } else if (name == "pcmk_action_limit") {
      CHECK(concurrent_calls("") == 1);
      CHECK(concurrent_calls("3") == 3);
      CHECK(concurrent_calls("-1") == 5);
    } else {
      check_action_parameter(name);
    }
  }
}
