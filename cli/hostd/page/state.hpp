// Builds the cluster state that the web UI displays, as one JSON object. docs/guide/page.md describes the format. Pure.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/page/forecast.hpp"
#include "cli/view/cluster_view.hpp"
#include "resmgr/journal/journal.hpp"

namespace relevo::cli::hostd::page {

/// The inputs of state_of().
struct Scene {
  const cib::Document& document;
  const resmgr::Snapshot& snapshot;
  const view::ClusterView& cluster;
  const std::vector<journal::Entry>& past;     ///< the event history
  const std::vector<Successor>& successors;    ///< the failover forecast
  std::map<std::string, std::string> moves{};  ///< the target node of each resource that will start or move
  Duration notice{};                           ///< see moves_in()
  Duration grace{};                            ///< how long a failover waits after the loss of a node is noticed
};

/// Returns the state of a running cluster.
[[nodiscard]] nlohmann::json state_of(const Scene& scene);
/// Returns the state for a host on which the cluster is not running. `has_cluster` is false if none is configured.
[[nodiscard]] nlohmann::json state_without_cluster(const std::string& host, WallTime now, bool has_cluster);

}  // namespace relevo::cli::hostd::page
