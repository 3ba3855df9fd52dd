// The table of Relevo's own attributes and agent parameters, with the effect of each. The ACL check reads it.
#pragma once

#include <cstdint>
#include <string_view>

namespace relevo::model {

/// The kind of set that contains a name.
enum class AttributeKind : std::uint8_t {
  meta,               ///< a meta attribute of a resource or of an operation
  property,           ///< a cluster property
  node,               ///< a permanent, transient or private node attribute
  address_parameter,  ///< a parameter of IPaddr2
  check_parameter,    ///< a parameter of ocf:relevo:healthcheck
  tracker_parameter,  ///< a parameter of ocf:relevo:tracker
  mount_parameter,    ///< a parameter of ocf:relevo:mirror-mount
  other_parameter,    ///< a parameter of any other agent
};

/// What a user can achieve by setting, changing or deleting an attribute.
enum class AttributeEffect : std::uint8_t {
  /// It affects only the resource, node or cluster that has it, as Pacemaker's attributes in the same set do.
  own_object,
  other_resources,  ///< it changes what the cluster or a command of root does to other resources
  root,             ///< it selects a program, unit, file or server that root uses, or starts work that needs root
  unlisted,         ///< the name is reserved for Relevo, but the table lacks it, so any effect is possible
};

/// Returns the kind of the parameters of an agent.
[[nodiscard]] AttributeKind parameter_kind(std::string_view standard, std::string_view provider, std::string_view type);

/// Returns the effect of a name, in any spelling that reaches the same code. A name that is not Relevo's has
/// `own_object`.
[[nodiscard]] AttributeEffect attribute_effect(AttributeKind kind, std::string_view name);

}  // namespace relevo::model
