// Decides whether a service can be added, from the state of the cluster and from the reports of its nodes.
#pragma once

#include <string>
#include <vector>

#include "cli/service/node_protocol.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::cli::service {

/// What is known about a service before any node is asked.
struct Prediction {
  std::vector<std::string> nodes;       ///< all cluster nodes
  std::vector<std::string> unit_nodes;  ///< the nodes on which the cluster would run the unit
  bool lacks_fencing = false;           ///< the cluster has several nodes, and fencing is disabled
};

/// Checks that all nodes are online, that the fencing suffices, and that the cluster would start the service.
/// `operations` is the result of add_service().
Result<Prediction> check_cluster(const cib::Document& document, const Definition& wanted,
                                 const std::vector<cib::Operation>& operations, const forecast::Conditions& conditions);

/// Returns the problems that the nodes have reported, each with the name of its node.
[[nodiscard]] std::vector<UserMessage> reported_problems(const NodeReports& reports);
/// Returns the problems that only a comparison of the nodes shows: a missing file, another disk, or a port in use.
[[nodiscard]] std::vector<UserMessage> compare_nodes(const Definition& wanted, const NodeReports& reports);
/// Returns the advice to set ip_nonlocal_bind. It is empty unless the unit runs everywhere and a node lacks the
/// setting.
[[nodiscard]] UserMessage nonlocal_bind_advice(const Definition& wanted, const NodeReports& reports);

}  // namespace relevo::cli::service
