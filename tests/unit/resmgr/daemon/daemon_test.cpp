// The shell's part of a restart, with real processes and signals: orphaned agents, crash records and the state file.
#include <catch2/catch.hpp>

#include <sys/resource.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <set>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "resmgr/daemon/crash_count.hpp"
#include "resmgr/daemon/crash_recorder.hpp"
#include "resmgr/daemon/killed_agents.hpp"
#include "resmgr/daemon/restart_files.hpp"

using namespace relevo;
using namespace relevo::resmgr;
namespace fs = std::filesystem;

namespace {

struct Directory {
  std::string path = (fs::temp_directory_path() / fmt::format("relevo-restart-{}", ::getpid())).string();
  std::string agents = path + "/agents";
  Directory() { fs::create_directories(agents); }
  ~Directory() { fs::remove_all(path); }
};

/// Runs `work` in a child process without core dumps and returns the wait status.
int in_process(const std::function<void()>& work) {
  const auto pid = ::fork();
  if (pid == 0) {
    const rlimit none{0, 0};
    ::setrlimit(RLIMIT_CORE, &none);
    for (const int signal : {SIGSEGV, SIGABRT, SIGILL, SIGFPE}) (void)std::signal(signal, SIG_DFL);  // not Catch's
    work();
    ::_exit(0);
  }
  int status = 0;
  ::waitpid(pid, &status, 0);
  return status;
}

bool is_running(pid_t pid) {
  const auto process = read_process(pid);
  return process && !process->has_exited;
}

pid_t wait_for_pid(const std::string& path) {
  for (int attempt = 0; attempt < 2000; ++attempt, ::usleep(10'000))
    if (const auto text = io::read_file(path); text && text->ends_with('\n'))
      return static_cast<pid_t>(parse_uint(trim(*text)).value());
  return 0;
}

io::ChildSpec shell(const std::string& script) {
  io::ChildSpec spec;
  spec.program = "/bin/sh";
  spec.arguments = {"-c", script};
  spec.environment = {{"PATH", "/usr/bin:/bin"}, {"OCF_RESOURCE_INSTANCE", "db"}};
  return spec;
}

void ignore_killed(const std::string&, const AgentRecord&) {}

controller::Execute stop_of(const std::string& resource) {
  controller::Execute stop;
  stop.operation.resource = resource;
  stop.operation.task = "stop";
  return stop;
}

// NOLINTNEXTLINE(misc-no-recursion)
int overflow_stack(const volatile char* outer) {
  volatile char frame[4096] = {*outer};
  return frame[0] == 0 ? overflow_stack(frame) + frame[1] : 0;
}

}  // namespace

TEST_CASE("restart: an orphaned agent and its descendants are gone before the next operation runs", "[restart]") {
  const Directory directory;
  in_process([&] {
    io::Loop loop;
    AgentRecords records(directory.agents, ignore_killed);
    const auto script = fmt::format(
        "cd {}; sleep 60 & echo $! >member; setsid sh -c 'echo $$ >escaped; exec sleep 60' & echo $$ >agent; "
        "exec env -i /bin/sleep 60",
        directory.path);
    const auto child = records.run(loop, shell(script), [](const io::ChildResult&) {});
    (void)::raise(SIGKILL);
  });
  std::vector<pid_t> pids;
  for (const auto* name : {"/agent", "/member", "/escaped"}) pids.push_back(wait_for_pid(directory.path + name));
  REQUIRE(std::ranges::all_of(pids, is_running));
  CHECK(read_lock_limit(pids[0]) == read_lock_limit(::getpid()));

  io::Loop loop;
  KilledAgents orphans(loop, directory.agents);
  orphans.on_gone([&] { loop.stop(); });
  CHECK_FALSE(orphans.has_processes("web"));
  REQUIRE(orphans.has_processes("db"));
  loop.run();
  CHECK_FALSE(orphans.has_processes("db"));
  CHECK(std::ranges::none_of(pids, is_running));
  CHECK(fs::is_empty(directory.agents));
}

TEST_CASE("restart: an agent is found although its pid was never recorded", "[restart]") {
  const Directory directory;
  in_process([&] {
    // Limit the file size, so that the process dies of SIGXFSZ between the spawn and the second line of the record.
    const auto first_line = fmt::format("{} {} db\n", 1ULL << 60U, ::getsid(0));
    const rlimit size{first_line.size(), RLIM_INFINITY};
    ::setrlimit(RLIMIT_FSIZE, &size);
    (void)std::signal(SIGXFSZ, SIG_DFL);
    io::Loop loop;
    AgentRecords records(directory.agents, ignore_killed);
    const auto script = fmt::format("echo $$ >{}/agent; exec env -i /bin/sleep 60", directory.path);
    const auto child = records.run(loop, shell(script), [](const io::ChildResult&) {});
  });
  const auto agent = wait_for_pid(directory.path + "/agent");
  REQUIRE(is_running(agent));
  const auto record = parse_agent_record(io::read_file(fs::directory_iterator(directory.agents)->path()).value());
  REQUIRE(record.value().pid == 0);

  io::Loop loop;
  KilledAgents orphans(loop, directory.agents);
  orphans.on_gone([&] { loop.stop(); });
  REQUIRE(orphans.has_processes("db"));
  loop.run();
  CHECK_FALSE(is_running(agent));
}

TEST_CASE("restart: an agent that has exited leaves no record, so its service is not killed later", "[restart]") {
  const Directory directory;
  io::Loop loop;
  AgentRecords records(directory.agents, ignore_killed);
  const auto child = records.run(loop, shell("true"), [&](const io::ChildResult&) { loop.stop(); });
  CHECK_FALSE(fs::is_empty(directory.agents));
  loop.run();
  CHECK(fs::is_empty(directory.agents));
}

TEST_CASE("restart: the record of a killed agent stays until its process group is empty", "[restart]") {
  const Directory directory;
  io::Loop loop;
  KilledAgents killed(loop, directory.agents);
  AgentRecords records(directory.agents,
                       [&](std::string path, AgentRecord record) { killed.add(std::move(path), std::move(record)); });
  auto spec = shell("exec sleep 60");
  spec.timeout = std::chrono::milliseconds(1);
  const auto child = records.run(loop, spec, [&](const io::ChildResult&) { loop.stop(); });
  // Under QEMU, posix_spawn() returns before the child has created its group.
  for (int attempt = 0; attempt < 2000 && ::getpgid(child->pid()) != child->pid(); ++attempt) ::usleep(10'000);
  // This member of the group stays there after SIGKILL, until the test reaps it.
  const auto member = ::fork();
  if (member == 0) ::_exit(static_cast<int>(::sleep(60)));
  REQUIRE(::setpgid(member, child->pid()) == 0);
  loop.run();
  CHECK(killed.has_processes("db"));
  CHECK_FALSE(fs::is_empty(directory.agents));
  int status = 0;
  ::waitpid(member, &status, 0);
  CHECK(WIFSIGNALED(status));
  REQUIRE(killed.has_processes("db"));
  killed.on_gone([&] { loop.stop(); });
  loop.run();
  CHECK_FALSE(killed.has_processes("db"));
  CHECK(fs::is_empty(directory.agents));
}

TEST_CASE("restart: a process that has reused the pid of an agent is left alone", "[restart]") {
  const AgentRecord record{1, 10, "db", 500, 1000};
  const ProcessInfo member{501, 1, 500, 10, 1001};
  CHECK(AgentProcesses(record).find({member}).size() == 1);
  CHECK(AgentProcesses(record).find({{500, 1, 500, 10, 2000}, {502, 500, 500, 10, 2001}}).empty());
  CHECK(AgentProcesses(record).find({{502, 1, 500, 500, 2001}}).empty());  // a daemon that forked after setsid()
}

TEST_CASE("restart: the saved state survives a crash, but not a clean stop or a reboot", "[restart]") {
  const Directory directory;
  const RestartFiles files(io::Root{directory.path});
  CHECK_FALSE(files.open(false));
  const controller::RestartState state{{stop_of("db").operation}, controller::AttributeMap{{"a", "1"}}, {"web"}};
  REQUIRE(files.save(state));
  CHECK(files.open(true));
  CHECK(encode(files.load().value()) == encode(state));
  SECTION("a clean stop") { files.clear(); }
  SECTION("a clean stop of an older release") { CHECK_FALSE(files.open(false)); }
  SECTION("a reboot") {
    std::ofstream(directory.path + "/run/relevo/resmgr-state/boot") << "another boot";
    CHECK_FALSE(files.open(true));
  }
  CHECK(encode(files.load().value()) == encode(controller::RestartState{}));
}

TEST_CASE("restart: a truncated state file is an error, and appended fields are ignored", "[restart]") {
  auto bytes = encode(controller::RestartState{{stop_of("db").operation}, controller::AttributeMap{{"a", "1"}}, {}});
  // Earlier versions end the file before the departures, before their last field, or before the unfencing calls.
  const std::set<std::size_t> earlier_sizes{bytes.size() - 21, bytes.size() - 5, bytes.size() - 4};
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK(decode_restart_state(BytesView(bytes).first(size)).has_value() == earlier_sizes.contains(size));
  bytes.push_back(1);
  CHECK(decode_restart_state(bytes));
}

TEST_CASE("restart: a truncated record of a lone node proves nothing", "[restart]") {
  const controller::LoneRecord record{7, NodeId(2), "<node_state/>", cib::Version{1, 5, 0}, true};
  const auto bytes = encode(record);
  CHECK(decode_lone_record(bytes) == record);
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK(decode_lone_record(BytesView(bytes).first(size)).tenure == 0);
}

TEST_CASE("restart: the state file keeps running and interrupted unfencing calls", "[restart]") {
  const controller::UnfencingCall call{"n3", "n2", "fabric", "key", std::chrono::seconds(60)};
  controller::RestartState state;
  state.unfencing_calls = {{call}, {call, std::chrono::seconds(7)}};
  const auto calls = decode_restart_state(encode(state)).value().unfencing_calls;
  REQUIRE(calls.size() == 2);
  CHECK(calls[0].call == call);
  CHECK_FALSE(calls[0].age.has_value());
  CHECK(calls[1].age == std::chrono::seconds(7));
}

TEST_CASE("safe mode: crashes count only on one configuration and close together", "[restart]") {
  const cib::Version older{0, 4, 0}, version{0, 5, 0}, newer{0, 6, 0};
  const auto twice = CrashCount{}.after_crash(version, SIGSEGV, 100).after_crash(version, SIGABRT, 101);
  CHECK_FALSE(twice.crash_loop());
  CHECK(twice.after_crash(version, SIGSEGV, 102).crash_loop().value().cause.text() ==
        "the daemon crashed 3 times on configuration version 0.5 (signal 11)");
  CHECK(twice.after_crash(older, SIGSEGV, 102).crash_loop().value().configuration == version);
  CHECK_FALSE(twice.after_crash(newer, SIGSEGV, 102).crash_loop());
  CHECK_FALSE(twice.after_crash(version, SIGSEGV, 1000).crash_loop());
}

TEST_CASE("safe mode: crash signals and stack overflows are counted, and SIGKILL is not", "[restart]") {
  const Directory directory;
  const controller::Controller controller;
  const auto path = directory.path + "/crashes";
  const auto die = [&](const std::function<void()>& how) {
    return in_process([&] {
      const CrashRecorder recorder(path, controller);
      const CrashRecorder::Step step;
      how();
    });
  };
  const auto has_loop = [&] {
    return in_process([&] { ::_exit(CrashRecorder(path, controller).crash_loop() ? 1 : 0); }) != 0;
  };
  for (int round = 0; round < 5; ++round) die([] { (void)::raise(SIGKILL); });
  CHECK(WTERMSIG(die([] { std::abort(); })) == SIGABRT);
  CHECK(WTERMSIG(die([] { (void)::raise(SIGFPE); })) == SIGFPE);
  CHECK_FALSE(has_loop());
  CHECK(WTERMSIG(die([] { overflow_stack(""); })) == SIGSEGV);
  CHECK(has_loop());
}

TEST_CASE("safe mode: a step that hangs is counted, and a slow step that ends is not", "[restart]") {
  const Directory directory;
  const controller::Controller controller;
  const auto path = directory.path + "/crashes";
  const auto stored = [&] {
    CrashCount count;
    std::ifstream(path).read(reinterpret_cast<char*>(&count), sizeof count);
    return count;
  };
  const auto compute = [&](bool ends) {
    return in_process([&] {
      const CrashRecorder recorder(path, controller);
      const CrashRecorder::Step step;
      while (!ends || stored().crashes == 0) (void)stored();
    });
  };
  CHECK(compute(true) == 0);
  CHECK(stored().crashes == 0);
  CHECK(WEXITSTATUS(compute(false)) == EX_SOFTWARE);
  CHECK(stored().last_cause == CrashCount::hang);
  CHECK(stored().crashes == 1);
}
