// Condenses the events of one or more incidents into what a message needs.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "resmgr/events/log/incidents.hpp"
#include "resmgr/notifier/state.hpp"

namespace relevo::notifier {

/// What the history says about a series of incidents.
struct IncidentSummary {
  Names lost_nodes;                     ///< the nodes that were lost or fenced
  Names unfenced_nodes;                 ///< the nodes whose last fence has failed
  Names interrupted;                    ///< the services that were interrupted and started again
  std::vector<UserMessage> faults;      ///< one line for each different fault, with its time
  std::vector<UserMessage> recoveries;  ///< one line for each failover and restart
  std::int64_t downtime_ms = 0;         ///< the total of the service that was down the longest
  bool is_cluster_wide = false;         ///< false if only a partition without quorum has seen the events
};

/// Summarizes the incidents, which must be part of `analysis`. Only the resources in `services` have a downtime.
[[nodiscard]] IncidentSummary summarize(const std::vector<const events::Incident*>& incidents,
                                        const events::HistoryAnalysis& analysis,
                                        const std::vector<events::Entry>& history, const Names& services);

}  // namespace relevo::notifier
