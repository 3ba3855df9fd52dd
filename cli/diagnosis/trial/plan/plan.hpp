// Decides what a trial start covers on a node.
#pragma once

#include "cli/diagnosis/trial/plan/order.hpp"
#include "common/base/result.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::trial {

/// A service, or another resource, with its primitives.
struct Subject {
  std::string name;
  std::set<scheduler::ResourceIndex> primitives;
};

/// Returns the service or resource with this name. A part of a service selects the whole service. Errors: not_found.
Result<Subject> find_subject(const cib::Document& document, const scheduler::ClusterState& cluster,
                             const std::string& name);
/// Returns all services and other top-level resources. One without a trial still gets its static checks.
[[nodiscard]] std::vector<Subject> all_subjects(const cib::Document& document, const scheduler::ClusterState& cluster);

/// Returns the start of one primitive on the node. A health check then needs to pass only once.
[[nodiscard]] Step step_of(const scheduler::ClusterState& cluster, scheduler::ResourceIndex index,
                           scheduler::NodeIndex node, const relevo::doctor::ResourceCheck& check);

/// The work of one node. It is empty if the subject runs there, is disabled, or may not run there.
struct Plan {
  Order order;                              ///< without the limits
  std::map<std::string, Obstacle> omitted;  ///< the resources that a trial cannot start
};
/// `resources` is the result of doctor::plan_resource_checks() for that node.
[[nodiscard]] Plan plan_trial(const scheduler::ClusterState& cluster, scheduler::NodeIndex node, const Subject& subject,
                              const std::vector<relevo::doctor::ResourceCheck>& resources);

}  // namespace relevo::cli::trial
