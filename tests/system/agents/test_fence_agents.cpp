// Debian's unmodified fence agents and cluster-glue, run as real processes by the agent runner.
#include <sys/stat.h>

#include <catch2/catch.hpp>
#include <fstream>

#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "resmgr/daemon/agent_runner.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "tests/support/skip.hpp"
#include "tests/system/agents/hosts.hpp"

using namespace relevo;
using namespace std::chrono_literals;

namespace {

using Strings = std::map<std::string, std::string>;

/// Returns whether the packages under test are installed. If not, the program counts as skipped.
bool has_agents() {
  if (io::file_exists("/usr/sbin/fence_dummy") && io::file_exists(model::glue_program)) return true;
  test::report_skip("the packages fence-agents and cluster-glue are needed");
  return false;
}

/// Runs fence calls for the target n2 on the node n1.
class FenceCaller {
 public:
  FenceCaller() : runner_(loop_, options()) {}

  /// Writes a shell script into a folder that is searched for agents, and returns its path.
  std::string script(const std::string& name, const std::string& body) {
    auto path = folder.path() + "/" + name;
    std::ofstream(path) << "#!/bin/sh\n" << body << "\n";
    ::chmod(path.c_str(), 0755);
    return path;
  }

  executor::OperationResult call(const std::string& type, const std::string& task, Strings parameters,
                                 Strings meta = {}) {
    executor::Operation op;
    op.resource = "device";
    op.klass = "stonith";
    op.type = type;
    op.task = task;
    op.timeout = 60s;
    op.parameters = std::move(parameters);
    op.meta = std::move(meta);
    op.meta.emplace("target", "n2");
    executor::OperationResult result;
    runner_.on_result([&](const executor::OperationResult& ended) {
      result = ended;
      loop_.stop();
    });
    runner_.execute(std::move(op));
    loop_.run();
    return result;
  }

  bool proves_off(const std::string& type, Strings parameters) {
    return call(type, "status", std::move(parameters), {{"purpose", std::string(model::call_purpose::check_power)}})
        .operation.meta.contains(model::power_off_mark);
  }

  test::Folder folder;

 private:
  [[nodiscard]] resmgr::AgentRunnerOptions options() const {
    resmgr::AgentRunnerOptions options;
    options.root.prefix = folder.path();
    options.node_name = "n1";
    options.fence_folders = {folder.path(), "/usr/sbin"};
    return options;
  }

  io::Loop loop_;
  resmgr::AgentRunner runner_;
};

}  // namespace

TEST_CASE("fence_ipmilan proves a power loss only when the board reports off") {
  if (!has_agents()) return;
  FenceCaller caller;
  const auto proves = [&](const std::string& ipmitool) {
    return caller.proves_off("fence_ipmilan",
                             {{"ip", "127.0.0.1"}, {"ipmitool_path", caller.script("ipmitool", ipmitool)}});
  };
  CHECK(proves("echo 'Chassis Power is off'"));
  CHECK_FALSE(proves("echo 'Chassis Power is on'"));
  CHECK_FALSE(proves("echo 'Error: Unable to establish IPMI v2 / RMCP+ session' >&2; exit 1"));
}

TEST_CASE("fence_dummy without a status file reports off, which does not prove a power loss") {
  if (!has_agents()) return;
  FenceCaller caller;
  const Strings parameters{{"status_file", caller.folder.path() + "/missing"}};
  CHECK(caller.call("fence_dummy", "status", parameters).rc == 7);
  CHECK_FALSE(caller.proves_off("fence_dummy", parameters));
  caller.script("fence_renamed", "exec /usr/sbin/fence_dummy \"$@\"");
  CHECK_FALSE(caller.proves_off("fence_renamed", parameters));
}

TEST_CASE("an agent that fails with exit code 2 gives no proof") {
  if (!has_agents()) return;
  FenceCaller caller;
  caller.script("fence_broken", "[ $# = 0 ] || exec /usr/sbin/fence_ipmilan \"$@\"\nif (");
  CHECK_FALSE(caller.proves_off("fence_broken", {}));
}

TEST_CASE("a slow device is limited by the cluster's timeout and not by the agent's") {
  if (!has_agents()) return;
  FenceCaller caller;
  // The board reports off at the third query. The agent's own limit allows it two.
  const auto switch_off = [&](Strings parameters) {
    const auto count = caller.folder.path() + "/queries" + std::to_string(parameters.size());
    const auto ipmitool = fmt::format(
        "case \"$*\" in *status*) echo >> {0}; [ $(wc -l < {0}) -ge 3 ] && s=off || s=on; echo \"Chassis Power is "
        "$s\";; esac",
        count);
    parameters.insert({{"ip", "127.0.0.1"},
                       {"ipmitool_path", caller.script("ipmitool", ipmitool)},
                       {"power_timeout", "1"},
                       {"power_wait", "0"},
                       {"stonith_status_sleep", "0"}});
    return caller.call("fence_ipmilan", "off", parameters).rc;
  };
  CHECK(switch_off({}) == 0);
  CHECK(switch_off({{"disable_timeout", "false"}}) == 1);
}

TEST_CASE("the agents that are known to unfence declare it in their metadata") {
  if (!has_agents()) return;
  const std::string type = GENERATE("fence_scsi", "fence_mpath", "fence_brocade", "fence_cisco_mds", "fence_ifmib",
                                    "fence_sanbox2", "fence_ipmilan");
  INFO(type);
  const auto agent = executor::read_fence_agent(io::run_and_wait({"/usr/sbin/" + type, {"-o", "metadata"}, {}}).out);
  REQUIRE(agent);
  CHECK(agent->automatic == model::unfences_automatically(type));
  CHECK(agent->on_target == model::unfences_on_target(type));
  CHECK(agent->is_storage() == (type != "fence_ipmilan"));
}

TEST_CASE("a target at the end of a long list is found") {
  if (!has_agents()) return;
  FenceCaller caller;
  caller.script("fence_many", "[ $# = 0 ] || exit 1\nseq -f 'machine-%g,42000000-0000-4000-8000' 20000; echo n2,");
  CHECK(caller.call("fence_many", "list", {}).rc == 0);
  CHECK(caller.call("fence_many", "list", {}, {{"target", "n3"}}).rc == 7);
}

TEST_CASE("a plugin of cluster-glue gets its parameters and reports failures") {
  if (!has_agents()) return;
  FenceCaller caller;
  CHECK(caller.call("null", "start", {{"hostlist", "n1 n2"}}).rc == 0);
  CHECK(caller.call("null", "list", {{"hostlist", "n1 n2"}}).rc == 0);
  CHECK(caller.call("null", "list", {{"hostlist", "n1"}}).rc == 7);
  CHECK(caller.call("null", "reboot", {{"hostlist", "n1 n2"}}).rc == 0);
  CHECK(caller.call("null", "reboot", {}).rc == 1);
  CHECK(caller.call("external/missing", "reboot", {}).rc == 1);
}
