// Stops and deletes what `relevo service add` has created, and nothing else.
#include "cli/plans/service/removal.hpp"

#include <algorithm>

#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/model/service_attribute.hpp"

namespace relevo::cli::service {
namespace {

/// Returns the name of another service on the same address, or an empty string.
std::string other_user_of_address(const cib::Document& document, const Service& service, const std::string& id) {
  for (const auto& other : find_services(document))
    if (is_listed(other.address_ids, id) && other.unit_id != service.unit_id) return other.definition.name;
  return {};
}

/// Deletes the group. The remaining addresses take its position. The group stays if the administrator has added other
/// resources to it, or if another service may need its addresses on one node.
void dissolve_group(edit::Draft& draft, const cib::Document& original, const Service& service) {
  const auto group = resource_element(draft.document(), service.group_id);
  const auto members = edit::primitives_in(group);
  const auto needs_group = [&](const std::string& id) {
    return !is_listed(service.address_ids, id) ||
           (members.size() > 1 && !other_user_of_address(original, service, id).empty());
  };
  if (std::ranges::any_of(members, needs_group, edit::vip::id_of))
    return edit::update_block(draft, group, "meta_attributes", {{model::service_attribute, ""}});
  for (const auto& member : members) group.parent().insert_move_before(member, group);
  delete_element(draft, group);
}

}  // namespace

void delete_element(edit::Draft& draft, pugi::xml_node element) {
  edit::Ids ids;
  for (const auto& one : element.select_nodes("descendant-or-self::*[@id]")) ids.insert(edit::vip::id_of(one.node()));
  edit::EditResult ignored;
  edit::remove_references(draft, ids, ignored);
  element.parent().remove_child(element);
}

std::vector<pugi::xml_node> gateway_rules(const cib::Document& document, const Service& service) {
  const auto attribute = cib::ResourceView(resource_element(document, service.gateway_id)).parameter("name");
  std::vector<pugi::xml_node> rules;
  for (const auto& location : document.section("constraints").children("rsc_location"))
    if (location.child("rule").find_child_by_attribute("expression", "attribute", attribute.c_str()))
      rules.push_back(location);
  return rules;
}

void set_clone_colocations(const cib::Document& copy, const Service& service, const char* score) {
  for (const auto& colocation : copy.section("constraints").children("rsc_colocation"))
    if (is_listed(service.address_ids, xml::attribute_or(colocation, "rsc")) &&
        xml::attribute(colocation, "with-rsc") == service.clone_id &&
        is_listed({"0", "INFINITY"}, xml::attribute_or(colocation, "score")))
      xml::set_attribute(colocation, "score", score);
}

void remove_part(edit::Draft& draft, const cib::Document& original, const Service& service, const std::string& id) {
  auto top = resource_element(draft.document(), id);
  edit::vip::remove_by_id(top, id + temporary_set_suffix);
  if (!is_listed(service.primitives, id)) return;
  // The last service on an address deletes it.
  if (const auto other = other_user_of_address(original, service, id); !other.empty())
    return edit::update_block(draft, top, "meta_attributes", {{model::service_attribute, other}});
  if (!edit::vip::checks_of(original, id).empty()) edit::vip::set_checks(draft, id, {});
  if (id == service.gateway_id)
    for (const auto& rule : gateway_rules(draft.document(), service)) delete_element(draft, rule);
  for (auto parent = edit::parent_resource(top);
       parent && edit::vip::id_of(parent) != service.group_id && edit::primitives_in(parent).size() == 1;
       parent = edit::parent_resource(top))
    top = parent;
  delete_element(draft, top);
}

std::vector<std::string> primitives_to_delete(const cib::Document& document, const Service& service) {
  auto ids = service.primitives;
  std::erase_if(ids, [&](const auto& id) { return !other_user_of_address(document, service, id).empty(); });
  return ids;
}

std::vector<cib::Operation> stop_service(const cib::Document& document, const Service& service) {
  const edit::Draft draft(document);
  const auto stopped = primitives_to_delete(document, service);
  for (const auto& id : stopped)
    edit::update_block(draft, resource_element(draft.document(), id), "meta_attributes", {{"target-role", "Stopped"}});
  // A remaining address would stop behind a stopped member.
  auto group = resource_element(draft.document(), service.group_id);
  const auto first_stopped =
      group.find_child([&](const auto& one) { return is_listed(stopped, edit::vip::id_of(one)); });
  for (const auto& id : service.address_ids)
    if (const auto address = xml::child(group, "primitive", id); address && !is_listed(stopped, id))
      group.insert_move_before(address, first_stopped);
  set_clone_colocations(draft.document(), service, "0");
  return draft.operations();
}

std::vector<cib::Operation> delete_service(const cib::Document& document, const Service& service) {
  edit::Draft draft(document);
  for (const auto& id : service.address_ids) remove_part(draft, document, service, id);
  for (const auto& id : service.primitives)
    if (!is_listed(service.address_ids, id)) remove_part(draft, document, service, id);
  if (!service.group_id.empty()) dissolve_group(draft, document, service);
  return draft.operations();
}

}  // namespace relevo::cli::service
