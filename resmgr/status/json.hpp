// The cluster as JSON: the same facts as the text, for programs.
#pragma once

#include <string>

#include "resmgr/status/cluster_view.hpp"
#include "resmgr/forecast/readiness.hpp"

namespace relevo::status {

/// `{"format": 1, "cluster": ..., "nodes": [...], "resources": [...], "failures": [...]}`, indented.
[[nodiscard]] std::string to_json(const ClusterView& cluster, const std::vector<forecast::Readiness>* failover = nullptr);
/// Returns only the member `failover`.
[[nodiscard]] std::string failover_json(const std::vector<forecast::Readiness>& failover);
/// Returns only the member `nodes`.
[[nodiscard]] std::string nodes_json(const ClusterView& cluster);
/// Only the list of resources.
[[nodiscard]] std::string resources_json(const ClusterView& cluster);

}  // namespace relevo::status
