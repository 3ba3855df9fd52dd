// Edits resource groups. The members of a group run on the same node and start in order.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::edit {

/// A position in a group: before or after `member`, or at the end if `member` is empty.
struct GroupPosition {
  std::string member{};
  bool before = false;
};

/// Returns the group with this ID in the draft, and creates it if it does not exist.
/// Adds an error if the ID is invalid or belongs to another element, or if `position.member` is not in the group.
/// Returns an empty node if `change` has any error, including an earlier one.
pugi::xml_node find_or_create_group(Draft& draft, const std::string& group, const GroupPosition& position,
                                    EditResult& change);
/// Moves `members`, which are elements of the same draft, into the group. They keep the given order.
void insert_members(pugi::xml_node group, const std::vector<pugi::xml_node>& members, const GroupPosition& position);

/// Moves primitives into a group, and creates the group if necessary. A former group that becomes empty is deleted,
/// together with its clone. It is an error if a constraint refers to that group or clone.
[[nodiscard]] EditResult add_to_group(const EditContext& context, const std::string& group,
                                      const std::vector<std::string>& resources, const GroupPosition& position);
/// Takes the given primitives, or all if `resources` is empty, out of a group. They remain configured.
[[nodiscard]] EditResult ungroup(const EditContext& context, const std::string& group,
                                 const std::vector<std::string>& resources);

/// Moves a primitive out of its parent to the end of the resources section, and returns it.
/// A parent that becomes empty is deleted, together with the constraints that refer to it.
pugi::xml_node move_to_top_level(Draft& draft, pugi::xml_node primitive, EditResult& change);

}  // namespace relevo::edit
