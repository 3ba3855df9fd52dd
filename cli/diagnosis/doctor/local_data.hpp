// Searches this host for data of a service that does not move with it. These functions need root.
#pragma once

#include <string>
#include <vector>

#include "common/io/root.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::doctor {

/// The data that the units of one service keep on the local storage of this host.
struct ServiceData {
  std::vector<std::string> paths{};  ///< those that relevo-local-files does not cover, in the form for messages
  std::vector<std::string> units{};  ///< the resource IDs of the units that have data, also if it is covered
};

/// Searches for the data of a service, and changes nothing. `cluster` may be a planned state, and the units may be
/// stopped. A search that fails or exceeds its time limit returns what it has found until then.
[[nodiscard]] ServiceData find_service_data(const scheduler::ClusterState& cluster, scheduler::NodeIndex node,
                                            const std::string& service);
/// Searches for the data of a configured service, and stores and publishes the result for the status.
[[nodiscard]] ServiceData record_service_data(const io::Root& root, const std::string& service);

}  // namespace relevo::cli::doctor
