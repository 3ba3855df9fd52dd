// Builds the cluster state that the web UI displays, as one JSON object. Pure.
// docs/internals/api-clients.md describes the format.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/downtime.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/forecast/readiness.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::hostd::api {

/// The inputs of state_of().
struct StateInputs {
  const cib::Document& document;
  const resmgr::Snapshot& snapshot;
  const status::ClusterView& cluster;
  const std::vector<events::Entry>& history;          ///< the event history
  const std::vector<forecast::Readiness>& failovers;  ///< from the last time that the cluster was idle
  std::map<std::string, std::string> moves{};         ///< the target node of each resource that will start or move
  Duration detection_delay{};                         ///< see moves_in()
  Downtimes downtimes{};                              ///< for the resources in `failovers`
};

/// Returns the final node of each resource that will start or move.
[[nodiscard]] std::map<std::string, std::string> planned_moves(const cib::Document& document,
                                                               const forecast::Conditions& conditions);

/// Returns the state of a running cluster.
[[nodiscard]] nlohmann::json state_of(const StateInputs& inputs);
/// Returns the state for a host on which the cluster is not running. `has_cluster` is false if none is configured.
[[nodiscard]] nlohmann::json state_without_cluster(const std::string& host, WallTime now, bool has_cluster);

}  // namespace relevo::cli::hostd::api
