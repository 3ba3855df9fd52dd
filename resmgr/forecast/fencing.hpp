// Judges from the status whether a fence would succeed, and whether a node would reset itself.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::config {
struct ClusterConfig;
}

namespace relevo::forecast {

/// The IDs of fence devices.
using DeviceIds = std::set<std::string>;

/// Returns why the other online nodes could not fence `target`, or an empty message.
/// `cluster` must have been read from `document`. A lost node has no fail counts, so `failed_earlier` lists the
/// devices that had failed before its loss.
[[nodiscard]] UserMessage fencing_problem(const cib::Document& document, const scheduler::ClusterState& cluster,
                                          const std::string& target, const DeviceIds& failed_earlier);

/// Returns the fence devices that run nowhere, and whose start has failed on an online node.
[[nodiscard]] DeviceIds failed_devices(const scheduler::ClusterState& cluster);

/// Gives each member without a watchdog state the one that it would publish. It sees the same disks as the others.
/// `config` is null if cluster.conf is not known.
void arm_watchdogs_of_new_members(cib::Document& document, const config::ClusterConfig* config, WallTime now);

/// Returns why watchdog fencing of `target` would fail, or an empty message.
[[nodiscard]] UserMessage watchdog_problem(const cib::Document& document, const std::string& target);

/// Returns the nodes whose watchdog would expire, because they run resources and nothing vouches for them.
/// `has_voters` means that the members can vouch for each other.
[[nodiscard]] std::vector<std::string> resetting_nodes(const cib::Document& document,
                                                       const scheduler::ClusterState& cluster, bool has_voters);

}  // namespace relevo::forecast
