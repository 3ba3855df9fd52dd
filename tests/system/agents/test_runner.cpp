// The runner with agents that behave badly, as real processes: every one becomes a result with a reason.
#include <catch2/catch.hpp>

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "resmgr/daemon/agent_runner.hpp"
#include "resmgr/model/ocf.hpp"
#include "tests/system/agents/hosts.hpp"

using namespace relevo;
using namespace relevo::test;
using executor::Operation;
using executor::OperationResult;
using model::OpStatus;

namespace {

/// A runner that finds its agents in a folder of the test.
struct Bench {
  Folder folder;
  io::Loop loop;
  resmgr::AgentRunner runner{loop, options()};
  std::vector<OperationResult> results;
  std::size_t wanted = 0;

  Bench() {
    runner.on_result([this](const OperationResult& result) {
      results.push_back(result);
      if (results.size() >= wanted) loop.stop();
    });
  }

  resmgr::AgentRunnerOptions options() {
    resmgr::AgentRunnerOptions o;
    o.root.prefix = folder.path();
    o.node_name = "n1";
    o.ocf_folders = {folder.path() + "/ocf", std::string(RELEVO_BUILD_DIR) + "/ocf/resource.d"};
    o.fence_folders = {folder.path()};
    return o;
  }

  void agent(const std::string& name, const std::string& body, mode_t mode = 0755) {
    const auto path = folder.path() + "/ocf/test/" + name;
    std::filesystem::create_directories(folder.path() + "/ocf/test");
    std::ofstream(path) << "#!/bin/sh\n" << body << "\n";
    ::chmod(path.c_str(), mode);
  }

  static Operation operation(const std::string& type, const std::string& task, const std::string& provider = "test") {
    Operation op;
    op.resource = "r-" + type;
    op.klass = "ocf";
    op.provider = provider;
    op.type = type;
    op.task = task;
    op.timeout = std::chrono::seconds(5);
    return op;
  }

  /// Waits until `n` results have come in all.
  void wait_for(std::size_t n) {
    wanted = n;
    if (results.size() >= n) return;
    io::Timer limit(loop);
    limit.after(std::chrono::seconds(10), [this] { loop.stop(); });
    loop.run();
    REQUIRE(results.size() >= n);
  }

  OperationResult run(const Operation& op) {
    runner.execute(op);
    wait_for(results.size() + 1);
    return results.back();
  }
};

}  // namespace

TEST_CASE("runner: our own agents are found and run, with their environment", "[agents]") {
  Bench b;
  auto start = Bench::operation("Dummy", "start", "pacemaker");
  start.parameters["envfile"] = b.folder.path() + "/env";
  CHECK(b.run(start).rc == 0);
  CHECK(b.runner.actives().size() == 1);
  CHECK(b.run(Bench::operation("Dummy", "monitor", "pacemaker")).rc == 0);
  std::ifstream file(b.folder.path() + "/env");
  const std::string env{std::istreambuf_iterator<char>(file), {}};
  CHECK(env.find("OCF_RESOURCE_INSTANCE=r-Dummy\n") != std::string::npos);
  CHECK(env.find("RELEVO_LEASE_SECONDS=2\n") != std::string::npos);
  CHECK(env.find("OCF_RESKEY_CRM_meta_on_node=n1\n") != std::string::npos);
  CHECK(env.find("HOME=") == std::string::npos);
  CHECK(b.run(Bench::operation("Dummy", "stop", "pacemaker")).rc == 0);
  CHECK(b.run(Bench::operation("Dummy", "monitor", "pacemaker")).rc == 7);
  CHECK(b.runner.actives().empty());
}

TEST_CASE("runner: an agent that hangs is ended at its time-out, with everything it started", "[agents]") {
  Bench b;
  b.agent("hang", "echo $$ > " + b.folder.path() + "/pid; trap '' TERM; sleep 300 & sleep 300; sleep 300");
  auto op = Bench::operation("hang", "start");
  op.timeout = std::chrono::milliseconds(200);
  const auto result = b.run(op);
  CHECK(result.status == OpStatus::timeout);
  CHECK(result.rc == 1);
  CHECK(result.exit_reason.text() == "resource agent did not finish within 200ms");
  CHECK(result.exec_time >= std::chrono::milliseconds(200));
  std::string pid;
  std::ifstream(b.folder.path() + "/pid") >> pid;
  REQUIRE(pid != "");
  CHECK(::access(("/proc/" + pid).c_str(), F_OK) != 0);
}

TEST_CASE(
    "runner: an agent that crashes, one that prints garbage and one with an unknown code are failures with a reason",
    "[agents]") {
  Bench b;
  b.agent("crash", "kill -SEGV $$");
  b.agent("garbage",
          "head -c 300000 /dev/urandom; head -c 300000 /dev/urandom >&2; echo >&2; "
          "echo 'ocf-exit-reason:the disk is on fire' >&2; exit 1");
  b.agent("early", "echo 'ocf-exit-reason:the disk is on fire' >&2; head -c 300000 /dev/urandom >&2; exit 1");
  b.agent("odd", "exit 77");
  const auto crash = b.run(Bench::operation("crash", "start"));
  CHECK(crash.status == OpStatus::error);
  CHECK(crash.exit_reason.text() == "resource agent was killed by signal 11");
  const auto garbage = b.run(Bench::operation("garbage", "start"));
  CHECK(garbage.status == OpStatus::done);
  CHECK(garbage.rc == 1);
  CHECK(b.run(Bench::operation("early", "start")).exit_reason.text() == "the disk is on fire");
  CHECK(b.run(Bench::operation("odd", "start")).exit_reason.text() ==
        "resource agent exited with status 77, which is not a valid OCF exit code");
}

TEST_CASE(
    "runner: an agent that is missing, cannot be executed or has a name that is a path is a failure with a reason",
    "[agents]") {
  Bench b;
  b.agent("plain", "exit 0", 0644);
  const auto missing = b.run(Bench::operation("nowhere", "start"));
  CHECK(missing.rc == 5);
  CHECK(missing.status == OpStatus::not_installed);
  CHECK(missing.exit_reason.text() == "resource agent ocf:test:nowhere is not installed on this node");
  CHECK(b.run(Bench::operation("plain", "start")).rc == 4);
  CHECK(b.run(Bench::operation("sh", "start", "../../../../../../bin")).rc == 5);
  b.agent("broken", "exit 0");
  std::ofstream(b.folder.path() + "/ocf/test/broken") << "#!/no/such/shell\n";
  const auto broken = b.run(Bench::operation("broken", "start"));
  CHECK(broken.rc == 5);
  CHECK(broken.status == OpStatus::not_installed);
  CHECK(broken.exit_reason.text().find("its interpreter /no/such/shell is missing") != std::string::npos);
}

TEST_CASE("runner: an urgent stop does not wait for a start that hangs", "[agents]") {
  Bench b;
  b.agent("slow", "[ \"$1\" = start ] && exec sleep 300; echo $1 >> " + b.folder.path() + "/done; exit 0");
  auto start = Bench::operation("slow", "start");
  start.timeout = std::chrono::seconds(300);
  b.runner.execute(start);
  b.runner.execute(Bench::operation("slow", "stop"), true);
  b.wait_for(2);
  CHECK(b.runner.actives().empty());
  CHECK(b.runner.busy() == 0);
  std::string done;
  std::ifstream(b.folder.path() + "/done") >> done;
  CHECK(done == "stop");
}

TEST_CASE("runner: agents find the cluster's tools first, by name and in HA_SBIN_DIR", "[agents]") {
  Bench b;
  b.agent("env", "echo \"$HA_SBIN_DIR|$PATH|$HA_LOGFACILITY|$HA_debug\" > " + b.folder.path() + "/said");
  REQUIRE(b.run(Bench::operation("env", "start")).rc == 0);
  std::ifstream file(b.folder.path() + "/said");
  std::string said;
  std::getline(file, said);
  const auto links = std::string(RELEVO_BUILD_DIR) + "/bin/compat";
  CHECK(said.starts_with(links + "|" + links + ":/usr/local/sbin:"));
  CHECK(said.ends_with("|none|0"));
}

TEST_CASE("runner: an agent whose interpreter is missing is not installed, one without the right to run says so",
          "[agents]") {
  Bench b;
  b.agent("script", "exit 0");
  const auto path = b.folder.path() + "/ocf/test/script";
  std::ofstream(path) << "#!/usr/bin/no-such-python\nexit(0)\n";
  const auto missing = b.run(Bench::operation("script", "start"));
  CHECK(missing.rc == 5);
  CHECK(missing.status == OpStatus::not_installed);
  CHECK(missing.exit_reason.text().find("its interpreter /usr/bin/no-such-python is missing") != std::string::npos);
  b.agent("closed", "exit 0", 0644);
  CHECK(b.run(Bench::operation("closed", "start")).rc == 4);
}

TEST_CASE("runner: what an agent says reaches the log under the resource's name", "[agents]") {
  Bench b;
  std::vector<std::string> notes;
  b.runner.on_note([&](const Note& note) { notes.push_back(note.message.text()); });
  b.agent("talks", "echo 'unknown directive rooot' >&2; exit 1");
  REQUIRE(b.run(Bench::operation("talks", "start")).rc == 1);
  CHECK(std::find(notes.begin(), notes.end(), "r-talks (start): unknown directive rooot") != notes.end());
}

TEST_CASE("runner: a fence agent is told everything on its standard input, and no secret of it gets into a log",
          "[agents]") {
  Bench b;
  const auto path = b.folder.path() + "/fence_test";
  std::ofstream(path)
      << "#!/bin/sh\n"
         "[ \"$1$2\" = -ometadata ] && { echo '<a><actions><action name=\"off\"/></actions></a>'; exit; }\n"
         "{ echo \"arguments=$*\"; env; cat; } >'"
      << b.folder.path()
      << "/told'\n"
         "echo 'ERROR: login with hunter2 failed' >&2\nexit 1\n";
  ::chmod(path.c_str(), 0755);
  std::vector<std::string> log;
  b.runner.on_note([&](const Note& note) { log.push_back(note.message.text()); });
  auto op = Bench::operation("fence_test", "off", "");
  op.klass = "stonith";
  op.parameters = {{"ip", "pdu1"}, {"passwd", "hunter2"}, {"pcmk_host_list", "n2"}};
  op.meta = {{"target", "n2"}, {"port", "7"}};
  const auto result = b.run(op);
  CHECK(result.rc == 1);
  CHECK(result.exit_reason.text() == "login with *** failed");
  for (const auto& line : log) CHECK(line.find("hunter2") == std::string::npos);

  std::ifstream file(b.folder.path() + "/told");
  std::vector<std::string> told;
  for (std::string line; std::getline(file, line);) told.push_back(line);
  const auto has = [&](const std::string& line) { return std::find(told.begin(), told.end(), line) != told.end(); };
  CHECK(has("arguments="));
  for (const auto* line : {"action=off", "ip=pdu1", "nodename=n2", "passwd=hunter2"}) CHECK(has(line));
  CHECK(std::none_of(told.begin(), told.end(), [](const auto& line) { return line.starts_with("OCF_"); }));
}

TEST_CASE("runner: a fence agent that is missing is not installed", "[agents]") {
  Bench b;
  auto op = Bench::operation("fence_nobody", "off", "");
  op.klass = "stonith";
  const auto result = b.run(op);
  CHECK(result.status == OpStatus::not_installed);
  CHECK(result.exit_reason.text() == "resource agent stonith:fence_nobody is not installed on this node");
}
