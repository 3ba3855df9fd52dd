// The cluster as the page shows it, in one JSON value (its form: docs/guide/page.md). Pure.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/page/forecast.hpp"
#include "cli/view/cluster_view.hpp"
#include "resmgr/journal/journal.hpp"

namespace relevo::cli::hostd::page {

/// What a state is made of.
struct Scene {
  const cib::Document& document;
  const resmgr::Snapshot& snapshot;
  const view::ClusterView& cluster;
  const std::vector<journal::Entry>& past;
  const std::vector<Successor>& successors;
  std::map<std::string, std::string> moves{};  ///< what the cluster is about to take elsewhere
  Duration notice{};                           ///< see moves_in()
  Duration grace{};                            ///< how long a failover waits after the loss of a node is noticed
};

[[nodiscard]] nlohmann::json state_of(const Scene& scene);
/// While the cluster does not run on this host, or none is configured there.
[[nodiscard]] nlohmann::json state_without_cluster(const std::string& host, WallTime now, bool has_cluster);

}  // namespace relevo::cli::hostd::page
