// Stops and deletes what `relevo service add` has created, and nothing else.
#include "cli/service/removal.hpp"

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
std::string other_user_of_address(const cib::Document& document, const Service& service) {
  for (const auto& other : find_services(document))
    if (other.address_id == service.address_id && other.unit_id != service.unit_id) return other.definition.name;
  return {};
}

/// Deletes an element with all references to it and to its descendants.
void delete_element(edit::Draft& draft, pugi::xml_node element) {
  edit::Ids ids;
  for (const auto& one : element.select_nodes("descendant-or-self::*[@id]")) ids.insert(edit::vip::id_of(one.node()));
  edit::EditResult ignored;
  edit::remove_references(draft, ids, ignored);
  element.parent().remove_child(element);
}

void delete_gateway_rule(edit::Draft& draft, const pugi::xml_node& ping) {
  const auto attribute = cib::ResourceView(ping).parameter("name");
  const auto tests_gateway = [&](const pugi::xml_node& location) {
    return !location.child("rule").find_child_by_attribute("expression", "attribute", attribute.c_str()).empty();
  };
  while (const auto location = draft.section("constraints").find_child(tests_gateway)) delete_element(draft, location);
}

/// Deletes the group, unless the administrator has added resources to it. A remaining address takes its position.
void dissolve_group(edit::Draft& draft, pugi::xml_node group, const std::string& address_id) {
  const auto members = edit::primitives_in(group);
  if (std::ranges::any_of(members, [&](const auto& member) { return edit::vip::id_of(member) != address_id; }))
    return edit::update_block(draft, group, "meta_attributes", {{model::service_attribute, ""}});
  for (const auto& member : members) group.parent().insert_move_before(member, group);
  delete_element(draft, group);
}

}  // namespace

std::vector<std::string> primitives_to_delete(const cib::Document& document, const Service& service) {
  auto ids = service.primitives;
  if (!other_user_of_address(document, service).empty()) std::erase(ids, service.address_id);
  return ids;
}

std::vector<cib::Operation> stop_service(const cib::Document& document, const Service& service) {
  edit::Draft draft(document);
  for (const auto& id : primitives_to_delete(document, service))
    edit::update_block(draft, *edit::find_resource(draft.document(), id), "meta_attributes",
                       {{"target-role", "Stopped"}});
  // The address would stop with the clone. The constraint itself remains, because it identifies the address.
  for (const auto& colocation : draft.section("constraints").children("rsc_colocation"))
    if (xml::attribute(colocation, "rsc") == service.address_id &&
        xml::attribute(colocation, "with-rsc") == service.clone_id)
      xml::set_attribute(colocation, "score", "0");
  return draft.operations();
}

std::vector<cib::Operation> delete_service(const cib::Document& document, const Service& service) {
  edit::Draft draft(document);
  const auto element = [&](const std::string& id) { return *edit::find_resource(draft.document(), id); };
  const auto deleted = primitives_to_delete(document, service);
  if (!service.gateway_id.empty()) delete_gateway_rule(draft, element(service.gateway_id));
  if (std::ranges::count(deleted, service.address_id) != 0) {
    if (!edit::vip::checks_of(document, service.address_id).empty())
      edit::vip::set_checks(draft, service.address_id, {});
  } else if (std::ranges::count(service.primitives, service.address_id) != 0) {
    // The last service on the address will delete it.
    edit::update_block(draft, element(service.address_id), "meta_attributes",
                       {{model::service_attribute, other_user_of_address(document, service)}});
  }
  for (const auto& id : deleted) {
    auto top = element(id);
    for (auto parent = edit::parent_resource(top);
         parent && edit::vip::id_of(parent) != service.group_id && edit::primitives_in(parent).size() == 1;
         parent = edit::parent_resource(top))
      top = parent;
    delete_element(draft, top);
  }
  if (!service.group_id.empty()) dissolve_group(draft, element(service.group_id), service.address_id);
  return draft.operations();
}

}  // namespace relevo::cli::service
