// Compares the facts of a host with those of the hosts that run its resources.
#pragma once

#include <map>
#include <set>
#include <string>

#include "resmgr/doctor/facts.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::doctor {

/// Returns the node with which the others are compared, for each active primitive. That is the first node on which the
/// primitive is promoted or, if there is none, the first one on which it is active.
[[nodiscard]] std::map<std::string, std::string> reference_nodes(const scheduler::ClusterState& cluster);
/// Returns the nodes whose facts compare_host() needs. `resources` are the primitives that the node checks.
[[nodiscard]] std::set<std::string> nodes_to_compare(const scheduler::ClusterState& cluster, scheduler::NodeIndex node,
                                                     const std::set<std::string>& resources);

/// Returns how each file differs. With `may_generate_files`, a start may create files, so a missing one does not count.
[[nodiscard]] std::map<std::string, takeover::DifferenceKind> file_differences(const FileDigests& own,
                                                                               const FileDigests& reference,
                                                                               bool may_generate_files);
/// Returns the differences of those `accounts` that both hosts have. The members `resource` and `reference` are empty.
[[nodiscard]] std::vector<takeover::Difference> owner_differences(const std::set<std::string>& accounts,
                                                                  const AccountIds& own, const AccountIds& reference);

/// Returns what the node publishes next. A published result stays if the facts that could replace it are missing.
[[nodiscard]] takeover::Comparison compare_host(const Hosts& hosts, const scheduler::ClusterState& cluster,
                                                scheduler::NodeIndex node);

}  // namespace relevo::doctor
