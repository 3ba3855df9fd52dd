// Builds the lists of the cluster state that do not affect the cluster health. Pure.
#pragma once

#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/said.hpp"
#include "resmgr/model/fence.hpp"
#include "resmgr/status/pacemaker/cluster_status.hpp"

namespace relevo::cli::hostd::api {

/// Returns the ID and the kind of each top-level group, clone and bundle.
[[nodiscard]] nlohmann::json collections_json(const status::ClusterStatus& cluster);
/// Returns the fence history with secrets hidden, and adds its messages to `index`.
[[nodiscard]] nlohmann::json fences_json(const std::vector<model::Fence>& fences, MessageIndex& index);

}  // namespace relevo::cli::hostd::api
