// Stops and deletes what `relevo service add` has created, and nothing else.
#include "cli/plans/service/removal.hpp"

#include <algorithm>

#include "cli/plans/service/carry_over.hpp"
#include "cli/plans/service/ownership.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/lost_references.hpp"
#include "common/message/codes/service_ownership.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/lost_references.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/model/service_attribute.hpp"

namespace relevo::cli::service {
namespace {

using edit::vip::id_of;

pugi::xml_node constraint_element(const cib::Document& document, const std::string& id) {
  return document.section("constraints").find_child_by_attribute("id", id.c_str());
}

/// Deletes the colocations and orders that the service has written for the resource.
void delete_dependencies(edit::Draft& draft, const Service& service, const std::string& resource,
                         edit::EditResult& result) {
  for (const auto& id : service.constraint_ids)
    if (const auto constraint = constraint_element(draft.document(), id);
        edit::refers_to_any(constraint, {resource}) && std::string_view(constraint.name()) != "rsc_location")
      delete_element(draft, service, constraint, result);
}

/// Deletes the service's rule for the gateway check. A rule of the administrator stays, unless the missing result
/// would make it true on every node. Such a rule is usually a ban, which would then stop its resource.
void delete_gateway_rules(edit::Draft& draft, const Service& service, edit::EditResult& result) {
  const auto all = draft.section("constraints").children("rsc_location");
  for (const auto& location : std::vector(all.begin(), all.end())) {
    const auto expressions = gateway_expressions(draft.document(), service, location);
    if (expressions.empty()) continue;
    const bool becomes_true = std::ranges::any_of(expressions, [](const auto& expression) {
      return is_listed({"not_defined", "ne"}, xml::attribute_or(expression, "operation"));
    });
    const bool is_own = !is_foreign(service, location);
    const auto message =
        becomes_true ? msg::lost_references::constraint_deleted : msg::service_ownership::gateway_rule_stays;
    if (!is_own) result.warnings.push_back(message(id_of(location), service.gateway_id));
    if (is_own || becomes_true) delete_element(draft, service, location, result);
  }
}

/// Lets the remaining addresses take the position of the group. They stay in it if the group is the administrator's or
/// has other members, or if another service may need them on one node.
void dissolve_group(const edit::Draft& draft, const cib::Document& original, const Service& service) {
  const auto group = resource_element(draft.document(), service.group_id);
  const auto members = edit::primitives_in(group);
  const auto needs_group = [&](const std::string& id) {
    return !is_listed(service.address_ids, id) ||
           (members.size() > 1 && !other_user_of_address(original, service, id).empty());
  };
  if (!service.owns_group || std::ranges::any_of(members, needs_group, id_of)) return;
  for (const auto& member : members) group.parent().insert_move_before(member, group);
}

}  // namespace

std::string other_user_of_address(const cib::Document& document, const Service& service, const std::string& id) {
  for (const auto& other : find_services(document))
    if (is_listed(other.address_ids, id) && other.unit_id != service.unit_id) return other.definition.name;
  return {};
}

void set_clone_colocations(const cib::Document& copy, const Service& service, const char* score) {
  for (const auto& id : service.constraint_ids)
    if (const auto colocation = constraint_element(copy, id);
        xml::attribute(colocation, "with-rsc") == service.clone_id &&
        is_listed({"0", "INFINITY"}, xml::attribute_or(colocation, "score")))
      xml::set_attribute(colocation, "score", score);
}

void remove_part(edit::Draft& draft, const cib::Document& original, const Service& service, const std::string& id,
                 edit::EditResult& result) {
  const auto primitive = resource_element(draft.document(), id);
  edit::vip::remove_by_id(primitive, id + temporary_set_suffix);
  delete_dependencies(draft, service, id, result);
  if (!is_listed(service.primitives, id)) return;
  // The last service on an address deletes it.
  if (const auto other = other_user_of_address(original, service, id); !other.empty())
    return edit::update_block(draft, primitive, "meta_attributes", {{model::service_attribute, other}});
  if (!edit::vip::checks_of(original, id).empty()) {
    edit::vip::set_checks(draft, id, {});
    result.warnings.push_back(msg::service_ownership::address_checks_deleted(id));
    // The tracker is deleted with its last check.
    for (auto& warning : edit::remove_lost_references(draft))
      if (std::ranges::count(result.warnings, warning) == 0) result.warnings.push_back(std::move(warning));
  }
  if (id == service.gateway_id) delete_gateway_rules(draft, service, result);
  const auto top_id = top_level_id(draft.document(), id);
  delete_element(draft, service, primitive, result);
  if (const auto top = resource_element(draft.document(), top_id);
      top && edit::primitives_in(top).empty() && !is_listed({service.group_id, service.clone_id}, top_id))
    delete_collection(draft, service, top, result);
}

void release_collection(edit::Draft& draft, const Service& service, const std::string& id, edit::EditResult& result) {
  const auto collection = resource_element(draft.document(), id);
  if (!collection) return;
  edit::vip::remove_by_id(collection, id + temporary_set_suffix);
  Names members;
  for (const auto& member : edit::primitives_in(collection)) members.push_back(id_of(member));
  if (members.empty()) return delete_collection(draft, service, collection, result);
  delete_dependencies(draft, service, id, result);
  for (const auto& one : {collection, collection.child("group")})
    edit::update_block(draft, one, "meta_attributes", {{model::service_attribute, ""}});
  result.info.push_back(msg::service_ownership::collection_stays(id, join(members, ", ")));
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
  const auto first_stopped = group.find_child([&](const auto& one) { return is_listed(stopped, id_of(one)); });
  bool is_behind = false;
  for (const auto& member : edit::primitives_in(group)) {
    is_behind = is_behind || member == first_stopped;
    if (is_behind && edit::has_address_agent(member) && !is_listed(stopped, id_of(member)))
      group.insert_move_before(member, first_stopped);
  }
  set_clone_colocations(draft.document(), service, "0");
  return draft.operations();
}

edit::EditResult deletion_of(const cib::Document& document, const Service& service) {
  edit::EditResult result;
  edit::Draft draft(document);
  for (const auto& id : service.address_ids) remove_part(draft, document, service, id, result);
  for (const auto& id : service.primitives)
    if (!is_listed(service.address_ids, id)) remove_part(draft, document, service, id, result);
  dissolve_group(draft, document, service);
  for (const auto& id : {service.clone_id, service.group_id}) release_collection(draft, service, id, result);
  result.operations = draft.operations();
  return result;
}

}  // namespace relevo::cli::service
