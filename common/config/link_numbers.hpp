// Link numbers may have gaps. NodeConfig::addresses is indexed by link number, and has an empty string for each gap.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "common/config/cluster_config.hpp"

namespace relevo::config {

/// Returns the numbers of the node's links, in ascending order. All nodes of a parsed configuration have the same.
[[nodiscard]] std::vector<std::size_t> link_numbers(const NodeConfig& node);
/// Returns the node's addresses without the gaps, in the order of link_numbers().
[[nodiscard]] std::vector<std::string> link_addresses(const NodeConfig& node);
/// Returns the node's address on the link with the lowest number.
[[nodiscard]] std::string first_address(const NodeConfig& node);
/// Returns whether the cluster has a link with this number.
[[nodiscard]] bool has_link(const ClusterConfig& config, std::size_t number);

}  // namespace relevo::config
