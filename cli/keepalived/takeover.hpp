// Converts an import plan to cluster configuration: the address resources, their constraints and the tracker clone.
// The functions that build the tracker's parameters are defined in tracker_words.cpp.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/keepalived/plan.hpp"
#include "cli/verbs/pairs.hpp"
#include "cli/vip/elements.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::keepalived {

/// The CIB change that implements a plan.
struct Takeover {
  std::vector<cib::Operation> operations;  ///< empty if the CIB already matches the plan
  std::vector<std::string> refusals;       ///< conflicts; if there is any, nothing may be applied
  std::vector<std::string> resources;      ///< the ID of each service's primitive or group
};

/// The part of the configuration that take_over() writes.
enum class Extent {
  all,
  checks,         ///< only the tracker, so that the nodes publish their scores
  silent_checks,  ///< only the tracker, without notifications, because keepalived is still running
};
/// The nodes on which keepalived held the addresses. Until the addresses start in the cluster, they are treated as if
/// they were active there. Otherwise an address with nopreempt would fail back, and a tie could move an address.
struct Holders {
  std::map<std::string, std::string> nodes;  ///< node names by instance
  WallTime now;                              ///< the start of the lifetime of the temporary constraints
};
/// Returns the change that makes the CIB match the plan. The resources of earlier imports are updated or removed.
/// A resource from `relevo vip add` with one of the plan's addresses is replaced. Other resources are not changed.
[[nodiscard]] Takeover take_over(const cib::Document& document, const Plan& plan, Extent extent = Extent::all,
                                 const Holders& holders = {});
/// Returns the change that reverts a complete or partial import of `plan`. `original` is the CIB before that import.
/// The resources and constraints of earlier imports get their original definitions. Unrelated changes are preserved.
[[nodiscard]] std::vector<cib::Operation> undo_operations(const cib::Document& current, const cib::Document& original,
                                                          const Plan& plan);

/// Returns the cluster node name for a Server::name of the plan.
[[nodiscard]] std::string node_of(const Plan& plan, const std::string& server);
/// Returns the tracker's parameters for one node, sorted by name. See docs/internals/agents.md, "The tracker".
[[nodiscard]] verbs::Pairs tracker_parameters(const Plan& plan, const std::string& server);
/// Returns the name under which the tracker calls an instance's notify scripts.
/// This is the service name, or the instance name if the node has a sync group or several instances for the service.
[[nodiscard]] std::string listener_of(const Service& service, std::size_t candidate, const Instance& instance);
/// Returns the name of a check in the tracker's parameters, such as `chk_http` or `interface-eth0`.
[[nodiscard]] std::string tracker_name(const CheckId& check);
/// Returns whether a service of the plan has no resource in the CIB yet.
[[nodiscard]] bool has_new_address(const cib::Document& document, const Plan& plan);
/// Returns whether the service is imported. It must have addresses, or notify scripts that may move an address.
[[nodiscard]] bool is_carried(const Service& service);
using vip::plain_name;

}  // namespace relevo::cli::keepalived
