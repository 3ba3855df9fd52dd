// The lines with which `relevo status` begins on a terminal.
#pragma once

#include <vector>

#include "cli/reports/status_screen.hpp"
#include "cli/reports/vip_status.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::reports {

/// Says where each service, virtual IP and other resource runs, whether it can fail over, and what is wrong with it.
/// The summary has no warnings. A fence device gets an entry only if it has a problem.
[[nodiscard]] StatusSummary summarize_services(const cib::Document& document, const status::ClusterView& cluster,
                                               const std::vector<VipStatus>& addresses,
                                               const std::vector<forecast::Readiness>& failover, LocalTime now);

}  // namespace relevo::cli::reports
