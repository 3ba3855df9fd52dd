// crm_mon runs its external agent once for each new result.
#include <sys/stat.h>

#include <fstream>

#include <catch2/catch.hpp>

#include "cli/compat/pacemaker/crm_mon/external_agent.hpp"
#include "common/io/file.hpp"
#include "tests/unit/common/io/scratch.hpp"

using namespace relevo;

TEST_CASE("crm_mon: the external agent gets each new operation result and fencing result once", "[mon]") {
  const Scratch directory;
  cli::crm_mon::Options options;
  options.external_agent = directory.path() + "/agent";
  options.external_recipient = "ops";
  options.watch_fencing = true;
  std::ofstream(options.external_agent)
      << "#!/bin/sh\necho $CRM_notify_recipient $CRM_notify_node $CRM_notify_task $CRM_notify_rc >> $0.log\n";
  REQUIRE(::chmod(options.external_agent.c_str(), 0700) == 0);
  cli::crm_mon::ExternalAgent agent(options);
  status::ClusterView cluster;
  auto& history = cluster.history.emplace_back();
  history.node = "n1";
  history.operations.push_back({.task = "start", .call = 1});
  agent.report_new_results(cluster);

  history.operations.insert(history.operations.end(), 2, {.task = "monitor", .call = 2, .rc = 7});
  history.operations.push_back({.task = "stop", .call = -1, .status = -1});
  cluster.fences.push_back({"n2", "reboot", resmgr::FenceState::success, "test", "n1", "n1", WallTime{5}});
  agent.report_new_results(cluster);
  agent.report_new_results(cluster);
  CHECK(io::read_file(options.external_agent + ".log").value() == "ops n1 monitor 7\nops n2 st_notify_fence 0\n");
}
