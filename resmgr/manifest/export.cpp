// Writes a manifest. Each object is read back, and is written as XML if its keys would not reproduce it.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/manifest/ids.hpp"
#include "resmgr/manifest/manifest.hpp"
#include "resmgr/manifest/merge.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/manifest/state/references.hpp"
#include "resmgr/manifest/writer.hpp"
#include "resmgr/temporary/owners.hpp"

namespace relevo::manifest {
namespace {

/// Returns the IDs that must stay the same. Any quoted text in the XPath of an ACL may be an ID.
IdSet referenced_ids(const cib::Document& document) {
  IdSet ids;
  for (auto& reference : references_in(document.configuration())) ids.insert(std::move(reference.id));
  for (const auto& element : subtree(document.section("acls")))
    for (const char quote : {'\'', '"'})
      for (auto& part : split(element.attribute("xpath").value(), quote)) ids.insert(std::move(part));
  return ids;
}

/// Returns whether the nvpair is an operational setting with its default value, such as `standby=off`.
bool is_operational_default(const pugi::xml_node& pair) {
  const std::string_view name = pair.attribute("name").value(), value = pair.attribute("value").value();
  if (name == "target-role") return equals_ignoring_case(value, "Started");
  return is_operational_setting(name) && parse_bool(value) == (name == "is-managed");
}

/// Returns whether the sets of `owner` may give the setting a value other than its default.
bool may_override(const pugi::xml_node& owner, const pugi::xml_node& setting) {
  const auto is_other_value = [&](const pugi::xml_node& pair) {
    return pair.attribute("id-ref") ||
           (xml::attribute(pair, "name") == xml::attribute(setting, "name") && !is_operational_default(pair));
  };
  const auto sets = owner.children(setting.parent().name());
  return owner.attribute("template") || std::any_of(sets.begin(), sets.end(), [&](const pugi::xml_node& set) {
           return set.attribute("id-ref") || set.find_child(is_other_value);
         });
}

/// Removes what remains when an operator ends standby or maintenance, or enables a resource. These values have no
/// effect, but a file that set them would end the next standby or maintenance.
void remove_operational_defaults(const cib::Document& document, const IdSet& kept_ids) {
  const Ownership ownership(document);
  const auto remove_from = [&](const Object& object) {
    for (const auto& [setting, pairs] : shared_settings(object)) {
      const auto pair = pairs.front();
      if (pairs.size() != 1 || !is_operational_default(pair) || ownership.lists(object.key, setting) ||
          kept_ids.contains(xml::attribute_or(pair, "id")) || kept_ids.contains(xml::attribute_or(pair.parent(), "id")))
        continue;
      bool has_effect = may_override(document.section("rsc_defaults"), pair);
      for (auto owner = pair.parent().parent(); owner && !has_effect; owner = owner.parent())
        has_effect = may_override(owner, pair);
      if (!has_effect) pair.parent().remove_child(pair);
    }
  };
  for (const auto& set : document.section("crm_config").children())
    if (key_of("crm_config", set) == Key{Kind::properties}) remove_from({{Kind::properties}, set});
  for (const auto& node : document.section("nodes").children("node"))
    remove_from({{Kind::node, node.attribute("uname").value()}, node});
  std::vector<Object> resources;
  for (const auto& element : subtree(document.section("resources")))
    if (has_tag(element, {"primitive", "group", "clone", "master", "bundle"}))
      resources.push_back({{Kind::resource, element.attribute("id").value()}, element});
  std::ranges::for_each(resources, remove_from);
}

/// Returns the kinds of set that must be written as XML, because a tool that sorts the keys of a map would change their
/// meaning. The main set of defaults is included, because its position identifies it.
std::set<Kind> kinds_to_keep_in_order(const Objects& objects) {
  std::set<Kind> kinds;
  for (const auto kind : extra_set_kinds) {
    std::vector<std::string> names;
    for (const auto& object : objects)
      if (object.key.kind == kind) names.push_back(object.key.name);
    if (std::ranges::is_sorted(names) || !has_significant_order(objects, kind)) continue;
    kinds.insert(kind);
    if (kind == Kind::resource_defaults_set) kinds.insert(Kind::resource_defaults);
    if (kind == Kind::operation_defaults_set) kinds.insert(Kind::operation_defaults);
  }
  return kinds;
}

Value xml_value(const Object& object) {
  Value members, map;
  auto element = object.element;
  while (const auto member = element.child(member_tag)) {
    members.append(Value::of(member.attribute("id").value()));
    element.remove_child(member);
  }
  map.add("xml", Value::of(xml::print(element)));
  map.add("members", std::move(members));
  return map;
}

Value exported_value(const Object& object, const cib::Document& document, const IdSet& kept_ids) {
  auto value = to_value(object, Layout::compact);
  value.key = object.key.name;
  Manifest read_back;
  Problems problems;
  read_object(section_for(object), value, document, read_back, problems);
  if (problems.error_count() != 0) return xml_value(object);
  const auto& copy = *read_back.objects.begin();
  IdSet taken;
  generate_ids(copy, taken);
  if (canonical_text(copy.element, kept_ids) != canonical_text(object.element, kept_ids)) return xml_value(object);
  return value;
}

}  // namespace

std::string export_manifest(const cib::Document& document) {
  // A file that had the stop of a running restart would stop that resource for good.
  const auto configuration = temporary::without_revertible_settings(document);
  const auto kept_ids = referenced_ids(configuration);
  remove_operational_defaults(configuration, kept_ids);
  const Objects objects(configuration);
  const AgentState state(objects);
  std::map<const Section*, Value> values;
  const auto ordered_kinds = kinds_to_keep_in_order(state.without_values(objects));
  pugi::xml_document ordered_sections;
  ExportList exported;
  Value repeated;
  for (const auto& object : objects) {
    const auto kind = object.key.kind;
    state.remove_values(object);
    if (kind == Kind::record || (is_state_object(object) && !kept_ids.contains(object.key.name))) continue;
    remove_shared_settings(
        object, [&](const std::string&, std::string_view name) { return is_maintained_by_cluster(kind, name); });
    exported.add(object);
    if (ordered_kinds.contains(kind)) {
      auto section = ordered_sections.child(section_of(kind));
      (section ? section : ordered_sections.append_child(section_of(kind))).append_copy(object.element);
      continue;
    }
    if (object.key.occurrence > 0 || objects.find({kind, object.key.name, 1}) != nullptr) {
      repeated.append(Value::of(xml::print(object.element)));  // a map cannot repeat a key
      continue;
    }
    auto value = exported_value(object, document, kept_ids);
    // Nodes without settings are omitted, so that the manifest also fits a cluster with other nodes.
    if (is_permanent(kind) && value.items.empty()) continue;
    auto& section = values[&section_for(object)];
    if (is_main_set(kind))
      section = std::move(value);
    else
      section.add(object.key.name, std::move(value));
  }
  for (const auto& section : ordered_sections.children()) repeated.append(Value::of(xml::print(section)));
  Value root;
  if (!exported.empty()) {
    repeated.type = Value::Type::list;
    repeated.items.insert(repeated.items.begin(), Value::of(exported.xml_text()));
  }
  root.add("xml", std::move(repeated));
  for (const auto& section : sections()) {
    if (!values.contains(&section)) continue;
    values[&section].is_multiline = true;
    if (!section.parent.empty() && (root.items.empty() || root.items.back().key != section.parent))
      root.add(section.parent, {Value::Type::map});
    (section.parent.empty() ? root : root.items.back()).add(section.key, std::move(values[&section]));
  }
  const auto* note = "# The attribute 'exported' identifies the objects of this export. Do not edit it.\n";
  return fmt::format("relevo: {}\n{}{}", format_version, exported.empty() ? "" : note,
                     root.items.empty() ? "" : format_yaml(root));
}

}  // namespace relevo::manifest
