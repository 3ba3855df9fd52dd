// The check `cluster.checks`: a health check that fails on every node protects nothing.
#include "common/message/codes/failing_check.hpp"
#include "resmgr/check_results/results.hpp"
#include "resmgr/doctor/areas.hpp"

namespace relevo::doctor {

void judge_health_checks(const scheduler::ClusterState& cluster, Findings& out) {
  const auto results = check_results::read_results(cluster);
  for (const auto& group : check_results::failing_everywhere(results))
    out.push_back(
        {"cluster.checks", Grade::warn, "", group.first->resource, group.warning(), msg::failing_check::remedy()});
}

}  // namespace relevo::doctor
