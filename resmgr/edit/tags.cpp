// Validates edits of tags and turns them into CIB operations.
#include "resmgr/edit/tags.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/constraints.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::edit {
namespace {

void check_members(const EditContext& context, EditResult& change, const std::vector<std::string>& members) {
  std::set<std::string> seen;
  for (const auto& id : members) {
    if (const auto found = find_resource(context.document, id); !found) change.add_error(found.error().reason);
    if (!seen.insert(id).second) change.add_error(msg::edit::tag_member_repeated(id));
  }
}

}  // namespace

EditResult create_tag(const EditContext& context, const std::string& id, const std::vector<std::string>& members) {
  EditResult change;
  Draft draft(context.document);
  check_new_id(draft, change, id);
  check_members(context, change, members);
  auto tag = draft.section("tags").append_child("tag");
  xml::set_attribute(tag, "id", id);
  for (const auto& member : members) xml::set_attribute(tag.append_child("obj_ref"), "id", member);
  change.operations = draft.operations();
  return change;
}

EditResult remove_tags(const EditContext& context, const std::vector<std::string>& ids) {
  EditResult change;
  Draft draft(context.document);
  auto tags = draft.section("tags");
  for (const auto& id : without_duplicates(ids)) {
    const auto tag = xml::child(tags, "tag", id);
    if (!tag) {
      change.add_error(msg::edit::tag_missing(id));
      continue;
    }
    if (const auto users = constraints_referring_to(context.document, id); !users.empty())
      change.add_error(msg::edit::tag_has_constraints(id, join(users, "', '")));
    for (const auto& role : context.document.section("acls").children("acl_role"))
      if (const auto permission = role.find_child_by_attribute("reference", id.c_str()))
        change.add_error(msg::pcs_config::used_by_acl(id, xml::attribute_or(permission, "id")));
    tags.remove_child(tag);
  }
  change.operations = draft.operations();
  return change;
}

EditResult update_tag(const EditContext& context, const std::string& id, const TagUpdate& request) {
  EditResult change;
  Draft draft(context.document);
  auto tag = xml::child(draft.section("tags"), "tag", id);
  if (!tag) {
    change.add_error(msg::edit::tag_missing(id));
    return change;
  }
  check_members(context, change, request.add);
  for (const auto& member : request.remove) {
    if (auto found = xml::child(tag, "obj_ref", member))
      tag.remove_child(found);
    else
      change.add_error(msg::edit::not_in_tag(id, member));
    if (std::find(request.add.begin(), request.add.end(), member) != request.add.end())
      change.add_error(msg::edit::tag_member_added_and_removed(member));
  }
  const auto& anchor_id = request.before.empty() ? request.after : request.before;
  const auto position = xml::child(tag, "obj_ref", anchor_id);
  if (!anchor_id.empty() && !position) change.add_error(msg::edit::not_in_tag(id, anchor_id));
  if (std::find(request.add.begin(), request.add.end(), anchor_id) != request.add.end())
    change.add_error(msg::edit::tag_position_is_self(anchor_id));
  if (!anchor_id.empty() && request.add.empty()) change.add_error(msg::pcs_config::position_needs_members());
  if (!change.errors.empty()) return change;
  auto last = position;
  for (const auto& member : request.add) {
    const auto old = xml::child(tag, "obj_ref", member);
    if (old && anchor_id.empty()) change.add_error(msg::pcs_config::already_in_tag(member, id));
    if (old) tag.remove_child(old);
    auto reference = anchor_id.empty()         ? tag.append_child("obj_ref")
                     : !request.before.empty() ? tag.insert_child_before("obj_ref", position)
                                               : tag.insert_child_after("obj_ref", last);
    xml::set_attribute(reference, "id", member);
    last = reference;
  }
  if (!tag.child("obj_ref")) change.add_error(msg::edit::tag_would_be_empty(id));
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::edit
