// Removes the denied elements from a copy of the CIB, and makes the rest valid again.
#include "resmgr/access/view.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "common/xml/tree.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/sections.hpp"
#include "resmgr/cib/unit_notices.hpp"
#include "resmgr/cib/validate.hpp"
#include "resmgr/file_sync/reports.hpp"
#include "resmgr/model/comparison_attributes.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/model/takeover_attribute.hpp"
#include "resmgr/temporary/record.hpp"

namespace relevo::acls {
namespace {

using IdSet = std::set<std::string, std::less<>>;

/// Adds placeholders for the required attributes of the denied elements that enclose readable ones.
void add_placeholders(const cib::Document& view) {
  for (const auto& found : view.section("resources").select_nodes(".//primitive | template")) {
    if (found.node().attribute("type") || found.node().attribute("template")) continue;
    xml::set_attribute(found.node(), "class", "ocf");
    xml::set_attribute(found.node(), "provider", "hidden");
    xml::set_attribute(found.node(), "type", "hidden");
  }
  for (const auto& node : view.section("nodes").children())
    if (!node.attribute("uname")) xml::set_attribute(node, "uname", xml::attribute_or(node, "id"));
}

void collect_ids(const pugi::xml_node& element, const cib::ElementType& type, IdSet& ids) {
  if (const auto* rule = type.attribute("id"); rule != nullptr && rule->kind == cib::ValueKind::id)
    ids.emplace(xml::attribute_or(element, "id"));
  for (const auto& child : element.children())
    if (const auto* rule = type.child(child.name())) collect_ids(child, *rule->rules, ids);
}

/// Returns whether the element still has all attributes, children and referenced elements that the schema requires.
bool is_complete(const pugi::xml_node& element, const cib::ElementType& type, const IdSet& ids) {
  using enum cib::ValueKind;
  for (const auto& rule : type.attributes) {
    const auto value = xml::attribute(element, rule.name);
    const bool refers =
        rule.kind == resource || rule.kind == rsc_template || rule.kind == acl_role || rule.kind == object;
    if (value ? refers && !ids.contains(*value) : rule.required) return false;
  }
  const auto is_missing = [&](const auto& rule) { return rule.least > 0 && !element.child(rule.name.c_str()); };
  return std::ranges::none_of(type.children, is_missing) && cib::choice_fault(type.name, element).empty();
}

/// Returns whether it has removed anything.
bool remove_incomplete(pugi::xml_node parent, const cib::ElementType& type, const IdSet& ids) {
  bool has_removed = false;
  for (auto child = parent.first_child(); child;) {
    const auto next = child.next_sibling();
    const auto* rule = type.child(child.name());
    if (rule != nullptr && remove_incomplete(child, *rule->rules, ids)) has_removed = true;
    if (rule == nullptr || !is_complete(child, *rule->rules, ids)) has_removed = parent.remove_child(child);
    child = next;
  }
  return has_removed;
}

/// Returns the IDs that remain. One removal can break a reference elsewhere, so this repeats until nothing changes.
IdSet make_valid(const cib::Document& view) {
  const auto& type = cib::type_named("configuration");
  for (;;) {
    IdSet ids;
    collect_ids(view.configuration(), type, ids);
    if (!remove_incomplete(view.configuration(), type, ids)) return ids;
  }
}

/// Maps each primitive to whether the view certainly has all its parameters, including the inherited ones.
std::map<std::string_view, bool> parameter_visibility(const cib::Document& document, const cib::Document& view) {
  std::map<std::string_view, pugi::xml_node> shown;
  for (const auto& top : view.section("resources").children()) shown[xml::attribute_or(top, "id")] = top;
  const bool hides_resources = !xml::equal(document.section("resources"), view.section("resources"));
  const auto refers = [](const pugi::xml_node& node) { return node.attribute("template") || node.attribute("id-ref"); };
  std::map<std::string_view, bool> visibility;
  for (const auto& top : document.section("resources").children()) {
    const bool inherits = refers(top) || top.find_node(refers);
    const bool is_whole = !hides_resources || (!inherits && xml::equal(top, shown[xml::attribute_or(top, "id")]));
    for (const auto& found : top.select_nodes("descendant-or-self::primitive"))
      visibility[xml::attribute_or(found.node(), "id")] = is_whole;
  }
  return visibility;
}

/// An exit reason can quote a parameter, and a digest lets a user test guesses of a parameter.
void mask_operation(const pugi::xml_node& operation) {
  for (const auto* name : {"exit-reason", "op-digest", "op-restart-digest", "op-secure-digest"})
    if (!xml::attribute_or(operation, name).empty()) xml::set_attribute(operation, name, model::hidden_secret);
}

void mask_status(const cib::Document& document, const cib::Document& view, const IdSet& visible_ids) {
  const auto visibility = parameter_visibility(document, view);
  for (const auto& found : view.section("status").select_nodes(".//lrm_resource")) {
    const auto instance = xml::attribute_or(found.node(), "id");
    const auto known = visibility.find(model::primitive_id(instance));
    // The commands would take the history of a hidden resource for that of a removed one, and predict a stop.
    if (known != visibility.end() && !visible_ids.contains(known->first))
      found.parent().remove_child(found.node());
    else if (known == visibility.end() || !known->second)
      for (const auto& operation : found.node().children()) mask_operation(operation);
  }
  const bool hides_alerts = !xml::equal(document.section("alerts"), view.section("alerts"));
  const bool hides_parameters = std::ranges::any_of(visibility, [](const auto& one) { return !one.second; });
  for (const auto& found : view.section("status").select_nodes("node_state/transient_attributes/*/nvpair")) {
    const auto name = xml::attribute_or(found.node(), "name");
    if (hides_alerts && name == cib::alert_notice)
      xml::set_attribute(found.node(), "value", model::hidden_secret);
    else if (name == model::revisions_attribute)
      xml::set_attribute(found.node(), "value",
                         file_sync::visible_reports(view, xml::attribute_or(found.node(), "value")));
    else if (hides_parameters &&
             (name == model::takeover_attribute || name == cib::unit_notice || name == model::comparison_attribute ||
              name == model::certificate_alert_attribute || name == model::renewal_alert_attribute ||
              name == model::mirror_states_attribute || name == model::mirror_alert_attribute))
      found.parent().remove_child(found.node());
  }
}

}  // namespace

cib::Document view_of(const cib::Document& document, const Policy& policy) {
  auto view = document.clone();
  if (policy.hides_nothing(document.root())) return view;
  if (!policy.remove_unreadable(view.root())) view = cib::Document();
  // Commands need these attributes to guard a change against lost updates, and to evaluate the status.
  for (const auto* name :
       {"admin_epoch", "epoch", "num_updates", "validate-with", "crm_feature_set", "have-quorum", "dc-uuid"})
    if (const auto value = xml::attribute(document.root(), name)) xml::set_attribute(view.root(), name, *value);
  if (!view.configuration()) view.root().prepend_child("configuration");
  cib::complete(view.root());
  add_placeholders(view);
  mask_status(document, view, make_valid(view));
  temporary::mark_temporary_settings(document, view);
  return view;
}

}  // namespace relevo::acls
