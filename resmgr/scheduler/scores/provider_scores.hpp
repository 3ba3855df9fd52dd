// Keeps a virtual IP that a provider routes away from the nodes that get no confirmation for it.
#pragma once

#include <optional>
#include <vector>

#include "resmgr/scheduler/scores/base_scores.hpp"

namespace relevo::scheduler {

/// It exceeds the preferences and the stickiness that Relevo's commands write, but not the INFINITY of a move.
inline constexpr Score provider_score(500'000);

/// A node on which an address gets its traffic, while another node gets no confirmation.
struct ProviderPreference {
  ResourceIndex address;
  NodeIndex node;
  bool is_routed = false;  ///< The provider routes to the node. Otherwise, the node reaches the provider.
};

/// Returns the nodes that get `provider_score`. `scores` are the base scores from all other sources.
///
/// A node with a negative score or a failing health check never gets it.
[[nodiscard]] std::vector<ProviderPreference> provider_preferences(const ClusterState& cluster,
                                                                   const Table<ResourceIndex, NodeScores>& scores);

/// Returns the addresses for which an online node gets no confirmation.
[[nodiscard]] std::vector<ResourceIndex> addresses_with_provider_failure(const ClusterState& cluster);

}  // namespace relevo::scheduler
