// Writes the series about health checks that fail on every node.
#include "cli/hostd/metrics/render/series.hpp"
#include "resmgr/check_results/results.hpp"
#include "resmgr/cib/properties.hpp"

namespace relevo::cli::hostd::metrics {

void write_check_series(Writer& out, const Scrape& scrape, const scheduler::ClusterState& cluster) {
  std::map<std::string, bool> is_failing;
  std::map<std::pair<std::string, std::string>, std::string> answers;
  for (const auto& result : check_results::read_results(cluster)) {
    is_failing[result.resource] |= result.fails_everywhere();
    if (result.fails_everywhere()) answers.emplace(std::pair(result.resource, result.check), result.last_answer());
  }
  out.gauge("resource_check_failing", "Whether a health check of the resource fails on every node.");
  for (const auto& [id, value] : is_failing) out.add({{"resource", id}}, value);
  // The text of a check is part of the configuration, which an ACL may hide.
  if (!scrape.cib || cib::bool_option(*scrape.cib, "enable-acl")) return;
  out.gauge("resource_check_failure_info", "A health check that fails on every node, with its last answer.");
  for (const auto& [key, answer] : answers)
    out.add({{"resource", key.first}, {"check", key.second}, {"answer", answer}}, 1);
}

}  // namespace relevo::cli::hostd::metrics
