// Chooses the node on which a new service starts. If a unit already runs beside local data, a start on another node
// would give the clients that node's data instead.
#pragma once

#include <string>
#include <vector>

#include "cli/plans/service/preconditions.hpp"

namespace relevo::cli::service {

/// Returns the nodes on which a unit that the change adds runs beside local data. The node whose data the clients
/// should see is first: `local_node`, or else `predicted_node`.
[[nodiscard]] Names nodes_running_beside_data(const Service& current, const Service& wanted, const NodeReports& reports,
                                              const std::string& local_node, const std::string& predicted_node);

/// Returns whether a new service should start on `local_node` although it has no data there. If it already runs there
/// and brings a new virtual IP, its clients still use the address of that node. `holder` has the virtual IP now.
[[nodiscard]] bool has_clients_on(const std::string& local_node, const Service& current, const Service& wanted,
                                  const NodeReports& reports, const std::string& holder);

/// Where a service runs after a change, and what the user must know about it.
struct Placement {
  Prediction prediction;
  std::string start_node{};  ///< set if the first start needs a constraint; see prefer_start_node()
  UserMessage obstacle{};    ///< why the service cannot run on the first of the nodes with data; empty if it can
};

/// Places the service on the first of `data_nodes` where it can start and remain without moving another resource.
/// An existing service is not moved. `target` is the configuration with the change, and `prediction` is its forecast.
[[nodiscard]] Placement place_beside_data(const Service& current, const Service& wanted, const cib::Document& target,
                                          const Prediction& prediction, const Names& data_nodes,
                                          const forecast::Conditions& conditions);

/// Adds the temporary constraint that starts the service on `node`, or with an empty `node` removes it.
void prefer_start_node(const cib::Document& copy, const Service& service, const std::string& node);

}  // namespace relevo::cli::service
