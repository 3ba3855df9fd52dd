// Tests the reports of ProcessExits for a real process, with a pidfd and by polling.
#include "resmgr/daemon/process_exits.hpp"

#include <sys/wait.h>

#include <catch2/catch.hpp>
#include <vector>

#include "common/io/program.hpp"
#include "resmgr/daemon/process_table.hpp"

TEST_CASE("a process is reported as a zombie and then as gone, with or without a pidfd") {
  using namespace relevo;
  const std::size_t max_pidfds = GENERATE(0U, 1U);
  const auto pid = io::start_program({.path = "/bin/sleep", .arguments = {"0.05"}}, {});
  REQUIRE(pid);
  io::Loop loop;
  std::vector<bool> reports;
  resmgr::ProcessExits exits(loop, max_pidfds, [&](executor::ProcessId process, bool is_zombie) {
    reports.push_back(is_zombie);
    if (!is_zombie) return loop.stop();
    ::waitpid(process.pid, nullptr, 0);
  });
  CHECK(exits.add({*pid, resmgr::read_process(*pid).value().start}) == (max_pidfds > 0));
  CHECK(exits.pidfd_count() == max_pidfds);
  io::Timer timeout(loop);
  timeout.after(std::chrono::seconds(30), [&] { loop.stop(); });
  loop.run();
  CHECK(reports == std::vector{true, false});
  CHECK(exits.pidfd_count() == 0);
}
