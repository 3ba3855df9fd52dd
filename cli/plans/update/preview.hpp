// Forecasts a whole update before it starts.
#pragma once

#include "cli/plans/update/cluster_facts.hpp"

namespace relevo::cli::update {

/// The forecast for the update of one node.
struct NodePreview {
  std::string node;
  Strings moves{};    ///< when the node enters standby, such as `web to node2`
  Strings returns{};  ///< the moves when it leaves standby
  bool stays_in_standby = false;
  std::vector<UserMessage> warnings{};
};

/// Returns the nodes in the order in which the run updates them. Each step begins with the result of the one before.
/// Fails with the reason if a node cannot be drained.
Result<std::vector<NodePreview>> preview_update(const cib::Document& document, const forecast::Conditions& conditions,
                                                Run run);

}  // namespace relevo::cli::update
