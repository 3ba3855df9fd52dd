// Rewords the report of remove_references() as warnings that give the reason.
#include "resmgr/edit/lost_references.hpp"

#include <algorithm>
#include <iterator>
#include <map>

#include "common/message/codes/edit.hpp"
#include "common/message/codes/lost_references.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"

namespace relevo::edit {
namespace {

namespace say = msg::lost_references;

/// Returns the warning for a line of remove_references(). The deletion of a set needs none.
UserMessage loss_warning(const UserMessage& line, const std::string& deleted) {
  if (line.is_any_of({msg::edit::removing_constraint, msg::edit::removing_set_constraint}))
    return say::constraint_deleted(line.argument("constraint"), deleted);
  if (line.is(msg::edit::removing_from_set))
    return say::removed_from_set(line.argument("resource"), line.argument("set"));
  if (line.is(msg::resource_edit::removing_from_tag))
    return say::removed_from_tag(line.argument("resource"), line.argument("tag"));
  if (line.is(msg::resource_edit::removing_tag)) return say::tag_deleted(line.argument("tag"));
  if (line.is(msg::resource_edit::removing_permission))
    return say::permission_deleted(line.argument("permission"), deleted);
  return line.is(msg::edit::removing_set) ? UserMessage() : line;
}

std::string id_of(const pugi::xml_node& element) { return std::string(xml::attribute_or(element, "id")); }

/// Returns the elements inside the resources section that have an ID.
std::vector<pugi::xml_node> resource_elements(const cib::Document& document) {
  std::vector<pugi::xml_node> elements;
  if (const auto resources = document.section("resources"))
    for (const auto& found : resources.select_nodes("descendant::*[@id]")) elements.push_back(found.node());
  return elements;
}

/// Removes what a move or a ban of these resources has left, which is not worth a warning.
void remove_move_constraints(const Draft& draft, const Ids& ids) {
  auto constraints = draft.document().section("constraints");
  std::vector<pugi::xml_node> obsolete;
  for (const auto& location : constraints.children("rsc_location"))
    if (id_of(location).starts_with("cli-") && refers_to_any(location, ids)) obsolete.push_back(location);
  for (const auto& location : obsolete) constraints.remove_child(location);
}

}  // namespace

std::vector<pugi::xml_node> permissions_with_xpath_to(const cib::Document& document, const Ids& ids) {
  std::vector<pugi::xml_node> permissions;
  for (const auto& role : document.section("acls").children("acl_role"))
    for (const auto& permission : role.children("acl_permission")) {
      const auto xpath = xml::attribute_or(permission, "xpath");
      const auto is_quoted = [&](const std::string& id) {
        return xpath.find('"' + id + '"') != std::string::npos || xpath.find('\'' + id + '\'') != std::string::npos;
      };
      if (std::ranges::any_of(ids, is_quoted)) permissions.push_back(permission);
    }
  return permissions;
}

std::vector<UserMessage> remove_lost_references(Draft& draft, const Ids& ids, const std::string& deleted) {
  EditResult report;
  remove_references(draft, ids, report);
  std::vector<UserMessage> warnings;
  for (const auto& line : report.info)
    if (auto warning = loss_warning(line, deleted); !warning.empty()) warnings.push_back(std::move(warning));
  for (const auto& permission : permissions_with_xpath_to(draft.document(), ids))
    warnings.push_back(say::xpath_names_deleted(id_of(permission), deleted));
  return warnings;
}

std::vector<UserMessage> remove_lost_references(Draft& draft) {
  Ids present;
  for (const auto& element : resource_elements(draft.document())) present.insert(id_of(element));
  const auto is_deleted = [&](const pugi::xml_node& element) {
    return !id_of(element).empty() && !present.contains(id_of(element));
  };
  // A warning names the outermost deleted element, because the user may not know the IDs inside it.
  std::map<std::string, Ids> by_outermost;
  for (const auto& element : resource_elements(draft.original())) {
    if (!is_deleted(element)) continue;
    auto outermost = element;
    for (auto ancestor = element; ancestor; ancestor = ancestor.parent())
      if (is_deleted(ancestor)) outermost = ancestor;
    by_outermost[id_of(outermost)].insert(id_of(element));
  }
  std::vector<UserMessage> warnings;
  for (const auto& [deleted, ids] : by_outermost) {
    remove_move_constraints(draft, ids);
    std::ranges::move(remove_lost_references(draft, ids, deleted), std::back_inserter(warnings));
  }
  return warnings;
}

}  // namespace relevo::edit
