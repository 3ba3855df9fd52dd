// Converts an import plan to cluster configuration: the address resources, their constraints and the tracker clone.
// The functions that build the tracker's parameters are defined in tracker_parameters.cpp.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/import/keepalived/plan.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/vip/elements.hpp"

namespace relevo::cli::keepalived {

/// The CIB change that implements a plan.
struct ImportChange {
  std::vector<cib::Operation> operations;  ///< empty if the CIB already matches the plan
  std::vector<UserMessage> conflicts;      ///< conflicts; if there is any, nothing may be applied
  std::vector<std::string> resources;      ///< the ID of each service's primitive or group
  std::set<UserMessage> warnings;          ///< about the addresses that ARP may not move, and deleted references
};

/// The part of the configuration that build_import_change() writes.
enum class ImportScope {
  all,
  checks,                 ///< only the tracker, so that the nodes publish their scores
  checks_without_notify,  ///< only the tracker, without notifications, because keepalived is still running
};
/// The nodes on which keepalived held the addresses. Until the addresses start in the cluster, they are treated as if
/// they were active there. Otherwise an address with nopreempt would fail back, and a tie could move an address.
struct Holders {
  std::map<std::string, std::string> nodes;  ///< node names by instance
  WallTime now;                              ///< the start of the lifetime of the temporary constraints
};
/// Returns the change that makes the CIB match the plan. The resources of earlier imports are updated or removed.
/// A resource from `relevo vip add` with one of the plan's addresses is replaced. Other resources are not changed.
[[nodiscard]] ImportChange build_import_change(const cib::Document& document, const ImportPlan& plan,
                                               ImportScope scope = ImportScope::all, const Holders& holders = {});
/// Returns the change that reverts a complete or partial import of `plan`. `original` is the CIB before that import.
/// The resources and constraints of earlier imports get their original definitions. Unrelated changes are preserved.
[[nodiscard]] std::vector<cib::Operation> undo_operations(const cib::Document& current, const cib::Document& original,
                                                          const ImportPlan& plan);

/// Returns the cluster node name for a NodeFile::name of the plan.
[[nodiscard]] std::string node_of(const ImportPlan& plan, const std::string& server);
/// Returns the tracker's parameters for one node, sorted by name. See docs/internals/tracker.md, "The tracker".
[[nodiscard]] edit::Pairs tracker_parameters(const ImportPlan& plan, const std::string& server);
/// Returns the name under which the tracker calls an instance's notify scripts.
/// This is the service name, or the instance name if the node has a sync group or several instances for the service.
[[nodiscard]] std::string notify_name(const Service& service, std::size_t candidate, const Instance& instance);
/// Returns the name of a check in the tracker's parameters, such as `chk_http` or `interface-eth0`.
[[nodiscard]] std::string tracker_name(const CheckId& check);
/// Returns whether a service of the plan has no resource in the CIB yet.
[[nodiscard]] bool has_new_address(const cib::Document& document, const ImportPlan& plan);
/// Returns whether the service is imported. It must have addresses, or notify scripts that may move an address.
[[nodiscard]] bool is_importable(const Service& service);
using edit::vip::sanitize_id;

}  // namespace relevo::cli::keepalived
