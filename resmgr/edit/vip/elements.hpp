// Helpers that write the CIB elements for `relevo vip` and the keepalived import. They update an existing element and
// create a missing one, so repeating a call changes nothing.
#pragma once

#include <map>
#include <string>

#include "resmgr/edit/pairs.hpp"

namespace relevo::edit::vip {

[[nodiscard]] std::string id_of(const pugi::xml_node& element);
/// Returns the child with this ID, and appends it if it is missing. A child with this ID but another tag is replaced.
pugi::xml_node element(pugi::xml_node parent, const char* tag, const std::string& id);
/// Removes the direct child with this ID, if there is one.
void remove_by_id(pugi::xml_node parent, const std::string& id);

/// Converts a name to a valid ID or parameter name. Invalid characters become `-`.
/// A name that does not start with a letter or `_` gets the prefix `vip-`.
[[nodiscard]] std::string sanitize_id(const std::string& name);
/// Creates or updates a clone of ocf:relevo:tracker, with the given parameters for each node. Returns its primitive.
pugi::xml_node set_tracker(Draft& draft, const std::string& id, const std::map<std::string, Pairs>& by_node);
/// Lets a clone run only on the nodes in `by_node`, with the location constraints `CLONE-on-NODE`.
/// With `resource-discovery=exclusive`, other nodes are not probed. An identical route or service that exists there
/// for another reason is therefore not stopped. An empty map removes those constraints.
void restrict_clone_to_nodes(Draft& draft, const std::string& clone, const std::map<std::string, Pairs>& by_node);
/// Returns the ID of the clone that contains the primitive with this ID.
[[nodiscard]] std::string clone_of(const std::string& tracker);
/// Returns the group ID for an instance that was first imported with a single address.
/// The primitive of that address keeps the instance name as its ID, because renaming it would restart it.
[[nodiscard]] std::string converted_group_id(const std::string& instance);
/// Returns the ID of the constraint that orders an imported instance and the import's tracker.
[[nodiscard]] std::string tracker_order_id(const std::string& instance);

/// Sets the OCF agent of a primitive. Adds a monitor with an interval of 10 s if the primitive has no operations.
void set_primitive(pugi::xml_node primitive, const char* provider, const char* type);
/// Sets a rule expression to match only `node`.
void set_node_expression(pugi::xml_node expression, const std::string& node);
/// Replaces the instance attributes of a primitive by the given parameters for each node.
/// Parameters that are equal on all nodes go into one set. The others go into one set for each node, with a rule.
void set_parameters(Draft& draft, pugi::xml_node primitive, const std::map<std::string, Pairs>& by_node);

}  // namespace relevo::edit::vip
