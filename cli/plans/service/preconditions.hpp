// Decides whether a service can be added or changed, from the state of the cluster and from the reports of its nodes.
#pragma once

#include <string>
#include <vector>

#include "cli/plans/service/configuration.hpp"
#include "cli/plans/service/node_protocol.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/procedure/observation.hpp"

namespace relevo::cli::service {

/// What is known about a service before any node is asked.
struct Prediction {
  std::vector<std::string> nodes;       ///< all cluster nodes
  std::vector<std::string> unit_nodes;  ///< the nodes on which the cluster would run the unit
  std::string address_node;             ///< the node that would hold the addresses
  std::string stopped_resource;         ///< the first resource that would not run
  bool lacks_fencing = false;           ///< the cluster has several nodes, and fencing is disabled
};

/// Checks that all nodes are online and that the fencing suffices, and predicts where the service would run.
/// `operations` is the result of add_service().
Result<Prediction> check_cluster(const cib::Document& document, const Definition& wanted,
                                 const std::vector<cib::Operation>& operations, const forecast::Conditions& conditions);
/// Checks that the cluster manages the `current` service, and would run a new or running one after the change.
Status check_change(const procedure::Observation& state, const Service& current, const Prediction& prediction);

/// Removes the bans of `relevo resource move` and `relevo vip release` from a planned configuration. They are
/// temporary, so their nodes must be prepared too.
void remove_temporary_bans(const cib::Document& document);

/// Returns the units and timeouts that cover all nodes.
[[nodiscard]] UnitSets merged_unit_sets(const NodeReports& reports);
/// Gives a node a problem for each option of the request that its release would ignore, but must not.
void refuse_unknown_options(const Request& request, NodeReports& reports);
/// Returns a problem for each unit that would start too late for a unit that requires it, or stop while that one runs.
[[nodiscard]] std::vector<UserMessage> required_unit_problems(const procedure::Observation& state,
                                                              const Service& current, const Definition& wanted,
                                                              const UnitSets& sets);
/// Returns the problems that the nodes have reported, each with the name of its node.
[[nodiscard]] std::vector<UserMessage> reported_problems(const NodeReports& reports);
/// Returns the problems that only a comparison of the nodes shows: a missing file, another disk, or a port in use.
[[nodiscard]] std::vector<UserMessage> compare_nodes(const Definition& wanted, const NodeReports& reports);
/// Returns the advice to set ip_nonlocal_bind. It is empty unless the unit runs everywhere and a node lacks the
/// setting.
[[nodiscard]] UserMessage nonlocal_bind_advice(const Definition& wanted, const NodeReports& reports);
/// Returns the names of that setting for the address families of the service.
[[nodiscard]] Names nonlocal_bind_settings(const Definition& wanted);

}  // namespace relevo::cli::service
