// The state and the helpers that the CIB readers share while read_cluster_state() fills the tables.
// Internal to the scheduler.
#pragma once

#include <string>
#include <string_view>
#include <unordered_map>

#include "resmgr/model/clamp_timestamp.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// The primitive that a name in the history refers to, and the instance number if the name identifies one.
struct ResourceRef {
  ResourceIndex resource;
  std::optional<std::uint32_t> number{};
};

/// The context of one read_cluster_state() call: the tables under construction and lookup indexes for them.
struct ReadContext {
  ClusterState& cluster;
  AttributeSets& sets;
  pugi::xml_node root, configuration, status;
  std::unordered_map<std::string_view, ResourceIndex> resources{};  ///< Configured resources by ID.
  std::unordered_map<std::string_view, ResourceRef> parts{};        ///< Bundle parts and guest connections by name.
  std::unordered_map<std::string_view, NodeIndex> nodes{};          ///< Nodes by name and by ID.
  std::vector<pugi::xml_node> states{};                             ///< The `node_state` elements by NodeIndex.
  std::vector<NodeIndex> status_order{};                            ///< Nodes in the order of the status section.
  std::unordered_map<std::string_view, pugi::xml_node> templates{};
  ResourceOptions default_options{};           ///< The built-in defaults from `model::meta_attributes()`.
  CloneOptions default_clone_options{};        ///< The built-in defaults for clones.
  std::vector<Attribute> resource_defaults{};  ///< The cached rsc_defaults. Valid only if `defaults_vary` is false.
  bool defaults_vary = false;                  ///< rsc_defaults has rules, so it is evaluated for each resource.

  /// Stores a generated string, and returns a view that stays valid for the lifetime of the ClusterState.
  std::string_view store_string(std::string text) { return cluster.strings.emplace_back(std::move(text)); }
  void warn(UserMessage message) { cluster.notes.push_back({Level::warning, std::move(message)}); }
};

/// Marks a node as unclean. Placement decides later whether it can be fenced.
inline void mark_unclean(Node& node, FenceCause cause, std::optional<InstanceIndex> subject = std::nullopt) {
  node.unclean = true;
  node.fence_cause = cause;
  node.fence_subject = subject;
}

/// Reads the cluster options and the quorum state.
void read_options(ReadContext& in);
/// Reads the resources with their meta attributes and operations. It creates no instances.
void read_resources(ReadContext& in);
/// Reads nodes of all kinds with their attributes and membership state, and sorts them by name.
void read_nodes(ReadContext& in);
/// Sets the default clone-max, which is the number of nodes. Also disables globally-unique for agent classes that take
/// no parameters.
void apply_clone_defaults(ReadContext& in);
/// Reads the operation histories and fail counts, creates the instances, and applies the results to the nodes.
void read_histories(ReadContext& in);
/// Reads the constraints and the ticket states.
void read_constraints(ReadContext& in);
/// Generates the parameters of the implicit resources of bundles. The instances must exist.
void generate_bundle_parameters(ReadContext& in);
/// Returns the IP address `offset` addresses after `first`. Returns `first` unchanged if it is not an IP address.
[[nodiscard]] std::string address_after(std::string_view first, std::uint32_t offset);

/// Parses the attribute `name` as a boolean, score, duration or count. `into` keeps its value if the attribute is
/// absent or invalid. An invalid value also adds a warning that names `element_id`.
template <class Value>
void read_value(ReadContext& in, const std::vector<Attribute>& from, std::string_view name, Value& into,
                std::string_view element_id);
/// Parses a role, including the legacy names Master and Slave. Returns nothing for any other text.
[[nodiscard]] std::optional<Role> parse_role(std::string_view text);
/// Returns the task for an action name, or AgentTask::other for a custom action.
[[nodiscard]] AgentTask task_of(std::string_view operation);
/// Returns the response to a failure of the operation. `configured` is its on-fail setting, if any. The default applies
/// if that value is absent or does not apply to the operation.
[[nodiscard]] OnFail effective_on_fail(const ClusterState& cluster, const Resource& resource,
                                       const Operation& operation, std::optional<OnFail> configured);
/// Returns an operation that has no `op` element. It takes its timeout and on-fail from op_defaults.
[[nodiscard]] Operation implicit_operation(const ClusterState& cluster, const Resource& resource, std::string_view name,
                                           Milliseconds interval);
/// Returns the utilization attributes of the elements, sorted by name. A unit suffix is ignored, so `2G` is read as 2.
[[nodiscard]] std::vector<std::pair<std::string_view, int>> read_utilization(
    ReadContext& in, std::initializer_list<pugi::xml_node> owners, const RuleContext& subject);

}  // namespace relevo::scheduler
