// Tests for the schedule of the periodic checks, the requests that the helper accepts, and the time limit.
#include <catch2/catch.hpp>

#include "cli/diagnosis/doctor/parallel.hpp"
#include "cli/hostd/helper/doctor_runner.hpp"
#include "cli/support/private_temp_dir.hpp"
#include "common/io/file.hpp"

namespace relevo::cli::hostd {
namespace {

TEST_CASE("every sixth periodic run is a full check, and a refused one is repeated") {
  const PrivateTempDir directory;
  const io::Root root{directory.path()};
  REQUIRE(io::make_directories(root.run_dir()));
  REQUIRE(io::write_file_durably(root.resmgr_socket(), "", 0600));
  io::Loop loop;
  std::string runs;
  const auto run = [&](const ChildRequest& request, const Responder& responder) {
    runs += decode<PeriodicChecks>(request.args).all ? 'F' : '.';
    responder.end({runs.size() == 1 ? 500U : 200U});
    if (runs.size() == 9) loop.stop();
  };
  DoctorRunner runner(loop, root, run, 1ms);
  CHECK(runs.empty());
  loop.run();
  CHECK(runs == "FF.....F.");
}

TEST_CASE("equal requests share a run, and a request can only select a check") {
  io::Loop loop;
  std::vector<std::pair<ChildRequest, Responder>> runs;
  DoctorRunner runner(loop, {},
                      [&](const ChildRequest& request, const Responder& to) { runs.emplace_back(request, to); });
  Handlers handlers;
  runner.add_handlers(handlers);
  std::vector<unsigned> statuses;
  const Responder responder{{}, [&](const Reply& reply) { statuses.push_back(reply.status); }};
  handlers.run(ops.doctor_facts, {{"only", "/etc/passwd"}}, responder);
  handlers.run(ops.doctor, {{"only", "hosts"}, {"record", true}}, responder);
  handlers.run(ops.doctor, {{"only", "hosts"}}, responder);
  REQUIRE(runs.size() == 1);
  CHECK(runs[0].first.operation.index == ops.run_checks.index);
  CHECK(runs[0].first.args == encode(CheckSelection{"hosts", false}));
  runs[0].second.end({200, {{"text", R"({"status": "WARN"})"}}});
  CHECK(statuses == std::vector<unsigned>{400, 200, 200});
  CHECK(runner.running_commands() == 0);
}

TEST_CASE("a job that hangs has no result at the deadline, and neither has the job behind it") {
  std::promise<int> release;
  const auto hang = [released = release.get_future().share()] { return released.get(); };
  doctor::Parallel<int> jobs({hang, [] { return 2; }}, 1, doctor::Clock::now() + 20ms);
  CHECK_FALSE(jobs.take(0));
  release.set_value(1);
  CHECK_FALSE(jobs.take(1));
}

}  // namespace
}  // namespace relevo::cli::hostd
