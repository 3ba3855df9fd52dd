// Separates the configuration from the state that resource agents and the cluster store in it, such as promotion
// scores. A manifest never contains this state, and no old configuration replaces it (present_state.hpp).
//
// The tools record each name that an agent writes, which covers any agent. The names of Debian's agents are also known
// in advance, which covers the values that Pacemaker or an earlier release has stored.
#pragma once

#include "resmgr/cib/edit.hpp"
#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// The ID of the property set that records the names which agents write.
inline constexpr std::string_view agent_record_id = "relevo-apply-agent-values";

/// Returns the operations which record that the agent of `resource` writes the value `name` of `owner`.
/// They are empty if that is already recorded, or if the value remains configuration, as a cluster option does.
[[nodiscard]] std::vector<cib::Operation> record_agent_value(const cib::Document& document,
                                                             const cib::edit::PairOwner& owner, std::string_view name,
                                                             std::string_view resource);

/// Returns whether a move, a ban or a drill created the constraint.
[[nodiscard]] bool is_temporary_constraint(const Key& key);
/// Returns whether the fence-peer handler of DRBD created the constraint.
[[nodiscard]] bool is_drbd_constraint(const Object& object);
/// Returns whether the whole object is state. Remove its state values first, because an empty property set counts.
[[nodiscard]] bool is_state_object(const Object& object);
/// Returns whether `--prune` removes the object if a manifest does not list it. Such an object counts as drift.
/// Remove its state values first.
[[nodiscard]] bool is_prunable(const Object& object);

/// Knows which nvpairs of a configuration are state.
class AgentState {
 public:
  /// `wanted` has the objects of a manifest. Its resources take precedence over those of `current`. A manifest takes
  /// over a recorded name if it sets that name after the resource that wrote it has been removed.
  explicit AgentState(const Objects& current, const Objects& wanted = {});

  /// Also considers the resources of another configuration.
  void add_resources(const Objects& objects);
  /// Also considers the names that another configuration has recorded.
  void add_recorded_names(const Objects& objects);

  /// Returns whether a name is state in a set of this type, such as `utilization`.
  [[nodiscard]] bool is_state(const Key& owner, std::string_view set_type, std::string_view name) const;
  /// Returns the nvpairs of the object that are state.
  [[nodiscard]] std::vector<pugi::xml_node> values_in(const Object& object) const;
  /// Removes these nvpairs from the object.
  void remove_values(const Object& object) const;
  /// Returns a copy of the objects without these nvpairs.
  [[nodiscard]] Objects without_values(const Objects& objects) const;
  /// Replaces the state of `target` by that of `source`, which is another version of the object.
  void copy_values(const Object& source, const Object& target) const;
  /// Removes the names that the manifest has taken over, if `object` is the record of the names.
  void update_record(const Object& object) const;

 private:
  void add_resource(const Object& resource, const Objects& objects);
  [[nodiscard]] bool is_known_node_attribute(std::string_view name) const;
  [[nodiscard]] bool is_known_property(std::string_view name) const;

  IdSet resources_;
  IdSet locations_;  ///< the values that agents write, each as `OWNER SET-TYPE NAME`
  bool has_azure_agent_ = false;
};

/// Returns the names of the node attributes and properties in which a known agent keeps the replication state of a
/// resource.
[[nodiscard]] std::vector<std::string> replication_state_names(const std::string& resource);

/// Returns whether two configurations differ at most in their state.
[[nodiscard]] bool has_same_configuration(const cib::Document& earlier, const cib::Document& later);

}  // namespace relevo::manifest
