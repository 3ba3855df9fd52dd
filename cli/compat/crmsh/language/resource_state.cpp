// Writes a meta attribute on a resource, and removes the values that would override it.
#include "cli/compat/crmsh/language/resource_state.hpp"

#include "cli/compat/crmsh/language/compare.hpp"
#include "cli/compat/crmsh/language/ids.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

void remove_state(const cib::Document& document, Element object, const std::string& name) {
  for (const auto pair : state_pairs(object, name)) {
    const auto set = pair.parent();
    erase_element(pair);
    if (is_unused_set(set, referenced_ids(document))) erase_element(set);
  }
}

void offer_removal(const cib::Document& document, Element object, const std::string& name, const Confirm& confirm) {
  if (!state_pairs(object, name).empty() && confirm(msg::crm::remove_attribute_prompt(name, name_of(object))))
    remove_state(document, object, name);
}

void resolve_conflicts(const cib::Document& document, Element resource, const StateRequest& request,
                       edit::EditResult& result) {
  if (request.name != "target-role")
    offer_removal(document, resource, request.name == "maintenance" ? "is-managed" : "maintenance",
                  request.removes_conflict);
  for (const auto member : members_of(resource)) {
    if (has_tag(resource, {"group"}))
      offer_removal(document, member, request.name, request.overrides_member);
    else
      remove_state(document, member, request.name);
    for (const auto pair : state_pairs(member, request.name))
      if (!equals_ignoring_case(attr(pair, "value"), request.value))
        result.warnings.push_back(msg::crm::member_keeps_value(name_of(member), request.name, attr(pair, "value")));
    resolve_conflicts(document, member, request, result);
  }
}

void set_in_all_sets(Element resource, const std::string& name, const std::string& value) {
  bool always_applies = false;
  for (const auto set : children_of(resource, "meta_attributes")) {
    if (set.attribute("id-ref")) continue;
    set_nvpair(set, name, value);
    always_applies = always_applies || !set.child("rule");
  }
  if (always_applies) return;
  // Among sets with equal scores, the first one takes precedence.
  const auto first = resource.child("meta_attributes");
  set_nvpair(first ? resource.insert_child_before("meta_attributes", first) : resource.append_child("meta_attributes"),
             name, value);
}

}  // namespace

Elements state_pairs(Element object, const std::string& name) {
  Elements pairs;
  for (const auto set : children_of(object, has_tag(object, {"node"}) ? "instance_attributes" : "meta_attributes"))
    for (const auto pair : children_of(set, "nvpair"))
      if (attr(pair, "name") == name) pairs.push_back(pair);
  return pairs;
}

bool is_promotable(Element resource) {
  if (is_container(resource.parent())) return is_promotable(resource.parent());
  const auto pairs = state_pairs(resource, "promotable");
  return has_tag(resource, {"master", "bundle"}) ||
         (!pairs.empty() && parse_bool(attr(pairs[0], "value")).value_or(false));
}

Result<Elements> find_resources(const cib::Document& document, const Words& ids) {
  Elements resources;
  for (const auto& id : ids) {
    const auto count = resources.size();
    for (const auto reference : children_of(xml::child(document.section("tags"), "tag", id)))
      if (const auto member = edit::find_resource(document, name_of(reference))) resources.push_back(*member);
    if (resources.size() > count) continue;
    const auto resource = edit::find_resource(document, id);
    if (!resource) return pass(resource.error());
    resources.push_back(*resource);
  }
  return resources;
}

void set_resource_state(edit::Draft& draft, const StateRequest& request, edit::EditResult& result) {
  const auto resources = find_resources(draft.document(), request.resources);
  if (!resources) return result.add_error(resources.error().reason);
  for (auto resource : *resources) {
    if (has_tag(resource.parent(), {"clone", "master"})) resource = resource.parent();
    set_in_all_sets(resource, request.name, request.value);
    resolve_conflicts(draft.document(), resource, request, result);
  }
  IdGenerator(draft.document()).assign(draft.section("resources"));
}

void remove_maintenance_overrides(const cib::Document& document, const Elements& objects, const Confirm& confirm) {
  for (const auto object : objects)
    for (const auto* name : {"maintenance", "is-managed"}) offer_removal(document, object, name, confirm);
}

}  // namespace relevo::cli::crmsh
