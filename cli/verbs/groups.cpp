// Moves primitives into, within and out of groups, and deletes groups that become empty.
#include "cli/verbs/groups.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "cli/verbs/lookup.hpp"
#include "cli/verbs/pairs.hpp"
#include "cli/verbs/references.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

bool is_group(const pugi::xml_node& node) { return std::string_view(node.name()) == "group"; }

std::string id_in(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// Checks that each resource can be added to the group. A current member is accepted only with a new position.
void check_members(const cib::Document& document, const std::string& group, const std::vector<std::string>& resources,
                   const Beside& beside, Change& change) {
  std::set<std::string> seen, twice;
  for (const auto& id : resources) {
    if (!seen.insert(id).second) {
      twice.insert(id);
      continue;
    }
    const auto found = find_resource(document, id);
    if (!found) {
      change.refuse(fmt::format("'{}' does not exist", id));
      continue;
    }
    const auto parent = collection_of(*found);
    if (std::string_view(found->name()) != "primitive")
      change.refuse(fmt::format("'{}' is a {}: only single resources can be put into a group", id, found->name()));
    else if (parent && !is_group(parent))
      change.refuse(fmt::format("'{}' cannot be put into a group because its parent '{}' is a {} resource", id,
                                id_in(parent), parent.name()));
    else if (id == beside.member)
      change.refuse(fmt::format("Cannot put resource '{}' next to itself", id));
    else if (id_in(parent) == group && beside.member.empty())
      change.refuse(fmt::format("Cannot add resource '{}', it is already present in group '{}'", id, group));
  }
  if (!twice.empty())
    change.refuse(fmt::format("Resources to add or remove must be unique, duplicate resources: '{}'",
                              join({twice.begin(), twice.end()}, "', '")));
}

/// Returns the IDs that are deleted with an empty group: its own, and that of its clone.
Ids left_with(const pugi::xml_node& group) {
  Ids ids{id_in(group)};
  if (const auto around = collection_of(group)) ids.insert(id_in(around));
  return ids;
}

/// Deletes an empty group, together with its clone if it has one.
void drop_empty(pugi::xml_node collection) {
  const auto around = collection_of(collection);
  auto top = around ? around : collection;
  top.parent().remove_child(top);
}

}  // namespace

pugi::xml_node open_group(Draft& draft, const std::string& id, const Beside& beside, Change& change) {
  auto found = find_resource(draft.document(), id);
  if (found && !is_group(*found)) change.refuse(fmt::format("'{}' is not a group", id), "group");
  if (!found && id_exists(draft.document(), id)) change.refuse(fmt::format("'{}' already exists", id), "group");
  if (const auto bad = bad_name("group", id); !found && !bad.empty()) change.refuse(bad, "group");
  if (!beside.member.empty() && !find_resource(draft.document(), beside.member))
    change.refuse(fmt::format("'{}' does not exist", beside.member));
  else if (!beside.member.empty() && (!found || !xml::child(*found, "primitive", beside.member)))
    change.refuse(
        fmt::format("There is no resource '{}' in the group '{}', cannot add resources next to it", beside.member, id));
  if (!change.refusals.empty()) return {};
  if (found) return *found;
  auto group = draft.section("resources").append_child("group");
  xml::set_attribute(group, "id", id);
  return group;
}

void place(pugi::xml_node group, const std::vector<pugi::xml_node>& members, const Beside& beside) {
  auto neighbour = beside.member.empty() ? pugi::xml_node() : xml::child(group, "primitive", beside.member);
  for (const auto& member : members) {
    if (!neighbour) {
      group.append_move(member);
    } else if (beside.before) {
      group.insert_move_before(member, neighbour);
    } else {
      neighbour = group.insert_move_after(member, neighbour);
    }
  }
}

Change add_to_group(const Asked& asked, const std::string& id, const std::vector<std::string>& resources,
                    const Beside& beside) {
  Change change;
  Draft draft(asked.document);
  check_members(asked.document, id, resources, beside, change);
  auto group = open_group(draft, id, beside, change);
  if (!group) return change;
  std::vector<pugi::xml_node> members;
  members.reserve(resources.size());
  for (const auto& resource : resources) members.push_back(*find_resource(draft.document(), resource));
  // Record the former groups before the move, so that those that become empty can be deleted.
  std::vector<pugi::xml_node> left;
  for (const auto& member : members)
    if (const auto old = collection_of(member);
        old && old != group && std::find(left.begin(), left.end(), old) == left.end())
      left.push_back(old);
  place(group, members, beside);
  for (const auto& old : left) {
    if (old.child("primitive")) continue;
    const auto constraints = constraints_of(asked.document, left_with(old));
    if (!constraints.empty())
      change.refuse(
          fmt::format("group '{0}' would be left empty, and '{1}' names it: take it apart first, with 'pcs resource "
                      "ungroup {0}'",
                      id_in(old), join(constraints, "', '")));
    drop_empty(old);
  }
  change.operations = draft.operations();
  return change;
}

pugi::xml_node set_free(Draft& draft, pugi::xml_node primitive, Change& change) {
  auto old = collection_of(primitive);
  auto free = draft.section("resources").append_move(primitive);
  if (old && primitives_in(old).empty()) {
    forget(draft, left_with(old), change);
    drop_empty(old);
  }
  return free;
}

Change ungroup(const Asked& asked, const std::string& id, const std::vector<std::string>& resources) {
  Change change;
  Draft draft(asked.document);
  const auto group = find_resource(draft.document(), id);
  if (!group || !is_group(*group)) {
    change.refuse(fmt::format("Group '{}' does not exist", id));
    return change;
  }
  std::vector<pugi::xml_node> members;
  for (const auto& resource : each_once(resources)) {
    members.push_back(xml::child(*group, "primitive", resource));
    if (!members.back()) change.refuse(fmt::format("Resource '{}' does not exist in group '{}'", resource, id));
  }
  if (resources.empty()) members = primitives_in(*group);
  if (collection_of(*group) && members.size() == primitives_in(*group).size())
    change.refuse("Cannot remove all resources from a cloned group");
  if (!change.refusals.empty()) return change;
  for (const auto& member : members) set_free(draft, member, change);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
