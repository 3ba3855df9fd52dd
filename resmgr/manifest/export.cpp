// Writes a manifest. Each object is read back, and is written as XML if its keys would not reproduce it.
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/manifest/ids.hpp"
#include "resmgr/manifest/manifest.hpp"
#include "resmgr/manifest/merge.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/manifest/state/references.hpp"
#include "resmgr/manifest/writer.hpp"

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
  const auto kept_ids = referenced_ids(document);
  const Objects objects(document);
  std::map<const Section*, Value> values;
  Value repeated;
  for (const auto& object : objects) {
    const auto kind = object.key.kind;
    if (kind == Kind::record || (kind == Kind::constraint && object.key.name.starts_with("cli-drill-"))) continue;
    remove_shared_settings(
        object, [&](const std::string&, std::string_view name) { return is_maintained_by_cluster(kind, name); });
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
  Value root;
  root.add("relevo", Value::of(format_version));
  for (const auto& section : sections()) {
    if (!values.contains(&section)) continue;
    values[&section].is_multiline = true;
    if (!section.parent.empty() && root.items.back().key != section.parent)
      root.add(section.parent, {Value::Type::map});
    (section.parent.empty() ? root : root.items.back()).add(section.key, std::move(values[&section]));
  }
  root.add("xml", std::move(repeated));
  return format_yaml(root);
}

}  // namespace relevo::manifest
