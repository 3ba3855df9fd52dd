// Tests which operations wait for a stalled disk or a killed agent. A FIFO simulates a file whose I/O blocks.
#include <catch2/catch.hpp>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "common/io/file.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/daemon/actives_store.hpp"
#include "resmgr/daemon/agent_runner.hpp"

using namespace relevo;

namespace slow_disk {
namespace {

struct Folder {
  std::string path = (std::filesystem::temp_directory_path() / fmt::format("relevo-slow-{}", ::getpid())).string();
  Folder() { std::filesystem::create_directories(path); }
  ~Folder() { std::filesystem::remove_all(path); }
};

void run_for(io::Loop& loop, Duration time) {
  io::Timer timer(loop);
  timer.after(time, [&] { loop.stop(); });
  loop.run();
}

bool run_until(io::Loop& loop, const std::function<bool()>& condition) {
  for (const auto end = loop.now() + 20s; !condition() && loop.now() < end;) run_for(loop, 5ms);
  return condition();
}

executor::Operation operation(const std::string& resource, const std::string& task,
                              std::chrono::milliseconds timeout = 20s) {
  executor::Operation result;
  result.resource = resource;
  result.klass = "ocf";
  result.provider = "test";
  result.type = "Logger";
  result.task = task;
  result.timeout = timeout;
  return result;
}

/// A runner whose agent logs its calls. The test decides about the conditions of the resource `db`.
struct Runner {
  Runner() {
    std::filesystem::create_directories(folder.path + "/test");
    std::ofstream(folder.path + "/test/Logger")
        << "#!/bin/sh\n[ $1 = meta-data ] || echo $1 $OCF_RESOURCE_INSTANCE >>" << folder.path << "/calls\n";
    ::chmod((folder.path + "/test/Logger").c_str(), 0755);
    runner.on_result([this](const executor::OperationResult& result) { results.push_back(result); });
  }

  resmgr::AgentRunnerOptions options() {
    resmgr::AgentRunnerOptions result;
    result.root.prefix = folder.path;
    result.ocf_folders = {folder.path};
    result.conditions.has_killed_processes = [this](const std::string& id) { return has_killed && id == "db"; };
    result.conditions.is_being_recorded = [this](const std::string& id) { return is_stalled && id == "db"; };
    result.conditions.is_address_held = [this](const std::string& id) { return is_held && id == "db"; };
    result.conditions.longest_record_wait = [this] { return longest_wait; };
    result.conditions.on_record_timeout = [this](const std::string& id) { timed_out.push_back(id); };
    return result;
  }

  void wait_for_results(std::size_t count) {
    REQUIRE(run_until(loop, [&] { return results.size() >= count; }));
  }

  /// Ends all faults, and returns the calls of the agent once the runner is idle.
  std::string repair() {
    has_killed = is_stalled = is_held = false;
    runner.check_conditions();
    REQUIRE(run_until(loop, [&] { return runner.busy() == 0; }));
    run_for(loop, 50ms);
    return io::read_file(folder.path + "/calls").value_or("");
  }

  Folder folder;
  io::Loop loop;
  bool has_killed = false, is_stalled = false, is_held = false;
  Duration longest_wait = 30s;
  std::vector<std::string> timed_out;
  std::vector<executor::OperationResult> results;
  resmgr::AgentRunner runner{loop, options()};
};

}  // namespace

TEST_CASE("slow disk: a start waits for its record, and other resources do not", "[restart]") {
  Runner test;
  test.is_stalled = true;
  test.runner.execute(operation("db", "start"));
  test.runner.execute(operation("web", "stop"));
  test.wait_for_results(1);
  CHECK(test.repair() == "stop web\nstart db\n");
}

TEST_CASE("slow disk: a start that outlasts its timeout or the DC's patience fails and never runs", "[restart]") {
  Runner test;
  test.is_stalled = true;
  const bool has_short_timeout = GENERATE(true, false);
  if (!has_short_timeout) test.longest_wait = 50ms;
  test.runner.execute(operation("db", "start", has_short_timeout ? 50ms : 600'000ms));
  test.wait_for_results(1);
  CHECK(test.results[0].status == model::OpStatus::timeout);
  CHECK(test.results[0].exit_reason.is(msg::resmgrd::start_not_recorded));
  CHECK(test.timed_out == std::vector<std::string>{"db"});
  CHECK(test.repair().empty());
}

TEST_CASE("a start waits for a lost node's address beyond its timeout, unless a stop follows", "[restart]") {
  Runner test;
  test.is_held = true;
  test.runner.execute(operation("db", "start", 1000ms));
  run_for(test.loop, 1100ms);
  CHECK(test.results.empty());
  const bool is_stopped = GENERATE(false, true);
  if (is_stopped) test.runner.execute(operation("db", "stop"));
  CHECK(test.repair() == (is_stopped ? "stop db\n" : "start db\n"));
}

TEST_CASE("slow disk: a stop overtakes a waiting start and its repetition", "[restart]") {
  Runner test;
  test.is_stalled = true;
  test.runner.execute(operation("db", "start"));
  test.runner.execute(operation("db", "start"));
  test.runner.execute(operation("db", "stop"), /*urgent=*/GENERATE(true, false));
  test.wait_for_results(3);
  CHECK(test.results[0].status == model::OpStatus::cancelled);
  CHECK(test.results[1].status == model::OpStatus::cancelled);
  CHECK(test.results[2].status == model::OpStatus::done);
  CHECK(test.repair() == "stop db\n");
}

TEST_CASE("slow disk: a start that was cancelled for a loss of quorum never runs", "[restart]") {
  Runner test;
  test.is_stalled = true;
  test.runner.execute(operation("db", "start"));
  test.runner.execute(operation("db", "start"));
  test.runner.cancel_waiting_starts();
  CHECK(test.repair().empty());
  REQUIRE(test.results.size() == 2);
  CHECK(test.results[1].status == model::OpStatus::cancelled);
}

TEST_CASE("slow disk: a stop runs although the agents' environment file cannot be read", "[restart]") {
  Runner test;
  const auto path = test.folder.path + "/etc/relevo/agents.env";
  std::filesystem::create_directories(test.folder.path + "/etc/relevo");
  REQUIRE(::mkfifo(path.c_str(), 0600) == 0);
  const io::Fd silent_writer(::open(path.c_str(), O_RDWR | O_CLOEXEC));
  test.runner.execute(operation("db", "stop"));
  CHECK(test.repair() == "stop db\n");
}

TEST_CASE("killed agent: the stop waits for its processes, and fails after its own timeout", "[restart]") {
  Runner test;
  test.has_killed = true;
  SECTION("they exit in time") {
    test.runner.execute(operation("db", "stop"));
    run_for(test.loop, 100ms);
    CHECK(test.results.empty());
    CHECK(test.repair() == "stop db\n");
  }
  SECTION("they stay") {
    test.runner.execute(operation("db", "stop", 50ms), /*urgent=*/true);
    test.wait_for_results(1);
    CHECK(test.results[0].status == model::OpStatus::timeout);
    CHECK(test.results[0].exit_reason.is(msg::resmgrd::orphan_unkillable));
    CHECK(test.repair().empty());
  }
}

TEST_CASE("slow disk: the spare list is current while the state directory blocks or fails", "[restart]") {
  const Folder folder;
  const auto path = folder.path + "/executor-state", spare = folder.path + "/spare";
  const auto count = [](const std::string& file) { return resmgr::load_actives(file).value().operations.size(); };
  io::Loop loop;
  resmgr::ActivesStore store(loop, path, spare, [] {});
  SECTION("it blocks") {
    REQUIRE(::mkfifo((path + ".new").c_str(), 0600) == 0);
    store.save("nodo1", {{"db", operation("db", "start")}});
    store.save("nodo1", {{"web", operation("web", "start")}});
    run_for(loop, 50ms);
    CHECK(count(spare) == 2);
    CHECK(store.is_being_added("db"));
    const io::Fd reader(::open((path + ".new").c_str(), O_RDWR | O_CLOEXEC));
    REQUIRE(run_until(loop, [&] { return !store.is_being_added("web"); }));
  }
  SECTION("it fails") {
    std::filesystem::create_directory(path + ".new");
    store.save("nodo1", {{"db", operation("db", "start")}});
    REQUIRE(run_until(loop, [&] { return !store.is_being_added("db"); }));
    CHECK(count(spare) == 1);

    std::filesystem::create_directory(spare + ".new");  // Now the spare file cannot be replaced either.
    std::filesystem::remove(path + ".new");
    store.save("nodo1", {{"web", operation("web", "start")}});
    CHECK_FALSE(resmgr::load_actives(spare).has_value());
    REQUIRE(run_until(loop, [&] { return !store.is_being_added("web"); }));
  }
  CHECK(count(path) == 2);
  CHECK_FALSE(std::filesystem::exists(spare));
}

}  // namespace slow_disk
