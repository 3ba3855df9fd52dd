// Moves primitives into, within and out of groups, and deletes groups that become empty.
#include "resmgr/edit/groups.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/references.hpp"

namespace relevo::edit {
namespace {

bool is_group(const pugi::xml_node& node) { return std::string_view(node.name()) == "group"; }

std::string element_id(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// Checks that each resource can be added to the group. A current member is accepted only with a new position.
void check_members(const cib::Document& document, const std::string& group, const std::vector<std::string>& resources,
                   const GroupPosition& position, EditResult& change) {
  std::set<std::string> seen, duplicates;
  for (const auto& id : resources) {
    if (!seen.insert(id).second) {
      duplicates.insert(id);
      continue;
    }
    const auto found = find_resource(document, id);
    if (!found) {
      change.add_error(msg::edit::id_missing(id));
      continue;
    }
    const auto parent = parent_resource(*found);
    if (std::string_view(found->name()) != "primitive")
      change.add_error(msg::edit::group_member_not_primitive(id, found->name()));
    else if (parent && !is_group(parent))
      change.add_error(msg::edit::group_member_has_parent(id, element_id(parent), parent.name()));
    else if (id == position.member)
      change.add_error(msg::edit::group_position_is_self(id));
    else if (element_id(parent) == group && position.member.empty())
      change.add_error(msg::edit::already_in_group(id, group));
  }
  if (!duplicates.empty())
    change.add_error(msg::edit::duplicate_group_members(join({duplicates.begin(), duplicates.end()}, "', '")));
}

/// Returns the IDs that are deleted with an empty group: its own, and that of its clone.
Ids ids_removed_with(const pugi::xml_node& group) {
  Ids ids{element_id(group)};
  if (const auto outer = parent_resource(group)) ids.insert(element_id(outer));
  return ids;
}

/// Deletes an empty group, together with its clone if it has one.
void remove_empty_group(pugi::xml_node group) {
  const auto outer = parent_resource(group);
  auto top = outer ? outer : group;
  top.parent().remove_child(top);
}

}  // namespace

pugi::xml_node find_or_create_group(Draft& draft, const std::string& id, const GroupPosition& position,
                                    EditResult& change) {
  auto found = find_resource(draft.document(), id);
  if (found && !is_group(*found)) change.add_error(msg::edit::not_a_group(id), "group");
  if (!found && id_exists(draft.document(), id)) change.add_error(msg::edit::id_exists(id), "group");
  if (const auto bad = invalid_name_message(msg::edit::kind_group(), id); !found && !bad.empty())
    change.add_error(bad, "group");
  if (!position.member.empty() && !find_resource(draft.document(), position.member))
    change.add_error(msg::edit::id_missing(position.member));
  else if (!position.member.empty() && (!found || !xml::child(*found, "primitive", position.member)))
    change.add_error(msg::edit::group_position_missing(position.member, id));
  if (!change.errors.empty()) return {};
  if (found) return *found;
  auto group = draft.section("resources").append_child("group");
  xml::set_attribute(group, "id", id);
  return group;
}

void insert_members(pugi::xml_node group, const std::vector<pugi::xml_node>& members, const GroupPosition& position) {
  auto neighbour = position.member.empty() ? pugi::xml_node() : xml::child(group, "primitive", position.member);
  for (const auto& member : members) {
    if (!neighbour) {
      group.append_move(member);
    } else if (position.before) {
      group.insert_move_before(member, neighbour);
    } else {
      neighbour = group.insert_move_after(member, neighbour);
    }
  }
}

EditResult add_to_group(const EditContext& context, const std::string& id, const std::vector<std::string>& resources,
                        const GroupPosition& position) {
  EditResult change;
  Draft draft(context.document);
  check_members(context.document, id, resources, position, change);
  auto group = find_or_create_group(draft, id, position, change);
  if (!group) return change;
  std::vector<pugi::xml_node> members;
  members.reserve(resources.size());
  for (const auto& resource : resources) members.push_back(*find_resource(draft.document(), resource));
  // Record the former groups before the move, so that those that become empty can be deleted.
  std::vector<pugi::xml_node> former_groups;
  for (const auto& member : members)
    if (const auto old = parent_resource(member);
        old && old != group && std::find(former_groups.begin(), former_groups.end(), old) == former_groups.end())
      former_groups.push_back(old);
  insert_members(group, members, position);
  for (const auto& old : former_groups) {
    if (old.child("primitive")) continue;
    const auto constraints = constraints_of(context.document, ids_removed_with(old));
    if (!constraints.empty())
      change.add_error(msg::edit::emptied_group_has_constraints(element_id(old), join(constraints, "', '")));
    else
      remove_references(draft, ids_removed_with(old), change);
    remove_empty_group(old);
  }
  change.operations = draft.operations();
  return change;
}

pugi::xml_node move_to_top_level(Draft& draft, pugi::xml_node primitive, EditResult& change) {
  auto old = parent_resource(primitive);
  auto moved = draft.section("resources").append_move(primitive);
  if (old && primitives_in(old).empty()) {
    remove_references(draft, ids_removed_with(old), change);
    remove_empty_group(old);
  }
  return moved;
}

EditResult ungroup(const EditContext& context, const std::string& id, const std::vector<std::string>& resources) {
  EditResult change;
  Draft draft(context.document);
  const auto group = find_resource(draft.document(), id);
  if (!group || !is_group(*group)) {
    change.add_error(msg::edit::group_missing(id));
    return change;
  }
  std::vector<pugi::xml_node> members;
  for (const auto& resource : without_duplicates(resources)) {
    members.push_back(xml::child(*group, "primitive", resource));
    if (!members.back()) change.add_error(msg::edit::not_in_group(resource, id));
  }
  if (resources.empty()) members = primitives_in(*group);
  if (!change.errors.empty()) return change;
  auto clone = parent_resource(*group);
  if (!clone || members.size() < primitives_in(*group).size()) {
    for (const auto& member : members) move_to_top_level(draft, member, change);
  } else if (members.size() == 1) {
    // The only member replaces the group, so it stays cloned.
    clone.insert_move_before(members.front(), *group);
    clone.remove_child(*group);
    remove_references(draft, {id}, change);
  } else {
    change.add_error(msg::edit::cloned_group_would_be_empty());
  }
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::edit
