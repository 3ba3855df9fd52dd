// Decides which resources a host checks, and which fence devices it queries.
#pragma once

#include <set>

#include "resmgr/doctor/facts.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/takeover/record.hpp"

namespace relevo::doctor {

/// The takeover checks of one primitive on one host. It owns its strings, so that a worker thread can keep it.
struct ResourceCheck {
  std::string id, standard, provider, type;
  std::uint32_t key = 0;                          ///< see takeover::record_key()
  std::map<std::string, std::string> parameters;  ///< includes the meta attributes, as CRM_meta_*
  std::vector<std::string> file_parameters;       ///< those that name a file which every host needs
  bool is_active = false, lacks_storage = false;  ///< see ResourceFacts
  bool may_validate = false;                      ///< the agent's `validate-all` may run
  bool may_test_configuration = true;             ///< the configuration test or the check command may run
  bool is_invalid_elsewhere = false;              ///< another node has published a failure of one of those
  std::string command;                            ///< the value of relevo-check-command
  /// What the host lacks now, but gets from the cluster before the resource starts. No path ends with a slash.
  std::vector<std::string> later_mount_points, later_addresses, later_units;
  bool is_running = false;  ///< the resource is active on the host, has not failed, and has no pending operation
  std::string instance{};   ///< the name that the agent receives; that of a globally unique clone has a number
  std::map<std::string, std::string> agent_variables{};  ///< what the cluster would pass to `validate-all`

  /// Returns the value of a parameter, or an empty string.
  [[nodiscard]] std::string parameter(const std::string& name) const;
};
/// Returns the checks of the enabled resources that may run on the node.
[[nodiscard]] std::vector<ResourceCheck> plan_resource_checks(const scheduler::ClusterState& cluster,
                                                              scheduler::NodeIndex node);
/// Returns the mount points of all file systems that the cluster manages.
[[nodiscard]] std::vector<std::string> managed_mount_points(const scheduler::ClusterState& cluster,
                                                            scheduler::NodeIndex node);
/// Returns the addresses of all virtual IPs.
[[nodiscard]] std::set<std::string> virtual_addresses(const scheduler::ClusterState& cluster,
                                                      scheduler::NodeIndex node);
/// Returns the parameter that has the address of a virtual IP, or an empty string for any other agent.
[[nodiscard]] std::string address_parameter(std::string_view type);
/// Returns whether a parameter or an option probably names a file that every host needs. Metadata has no type for
/// files, so the name and the value decide. Files that a service creates do not count.
[[nodiscard]] bool names_input_file(std::string_view name, const std::string& value);
/// Returns the variables for `validate-all`.
[[nodiscard]] std::map<std::string, std::string> validation_parameters(const ResourceCheck& check);
/// Returns the form of the facts that the node publishes. Returns nothing if the checks did not end.
[[nodiscard]] std::optional<takeover::CheckResult> published_result(const ResourceFacts& facts);

/// Returns whether the resource is storage that two nodes would damage by using it without coordination.
[[nodiscard]] bool needs_exclusive_access(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource);

/// Returns the fencing levels of each cluster node. If no node is online, all nodes count as able to run a device.
[[nodiscard]] std::map<std::string, fencer::FencingLevels> levels_by_node(const cib::Document& document,
                                                                          const scheduler::ClusterState& cluster);

/// One status query to a fence device.
struct FenceQuery {
  std::string device, type, target, port;
  fencer::Parameters parameters;
  bool is_target_online = false;
  bool must_report_on = false;  ///< "off" is an error also for an agent whose `status` is unreliable
};
/// Returns the queries of the node. Each device is queried once for each target, by the node that would fence it.
/// There are none while a node is unclean, because a query could occupy a device that the cluster needs.
[[nodiscard]] std::vector<FenceQuery> plan_fence_queries(const cib::Document& document,
                                                         const scheduler::ClusterState& cluster,
                                                         const std::string& node);

}  // namespace relevo::doctor
