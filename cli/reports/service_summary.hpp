// The lines with which `relevo status` begins on a terminal.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "cli/reports/vip_status.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::reports {

/// Where each service runs, whether it can fail over, and what is wrong with it.
struct ServiceSummary {
  std::vector<std::string> lines;
  std::set<std::string> resources;  ///< the primitives that the lines cover
};

/// Summarizes each service, and each virtual IP that has no service. The result is empty if there are none.
[[nodiscard]] ServiceSummary summarize_services(const cib::Document& document, const status::ClusterView& cluster,
                                                const std::vector<VipStatus>& addresses,
                                                const std::vector<forecast::Readiness>& failover, LocalTime now);

}  // namespace relevo::cli::reports
