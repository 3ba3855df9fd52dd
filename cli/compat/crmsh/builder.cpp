// The Builder methods that create or replace an element, and those for the property, defaults and xml statements.
#include "cli/compat/crmsh/builder.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Returns the section for a top-level element with this tag.
const char* section_for_tag(std::string_view tag) {
  if (tag == "node") return "nodes";
  if (tag == "tag") return "tags";
  if (tag == "cluster_property_set") return "crm_config";
  if (tag == "fencing-level") return "fencing-topology";
  if (tag == "alert") return "alerts";
  if (tag.starts_with("acl_")) return "acls";
  return tag.starts_with("rsc_") ? "constraints" : "resources";
}

bool is_empty_group_or_clone(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  return (name == "group" || name == "clone" || name == "master") && !element.child("primitive") &&
         !element.child("group");
}

/// Copies the attributes, rules and values of the nvpair set `from` into `set`. The other values of `set` are kept.
void merge_set(pugi::xml_node set, const pugi::xml_node& from) {
  for (const auto& attribute : from.attributes()) xml::set_attribute(set, attribute.name(), attribute.value());
  if (from.child("rule"))
    while (set.child("rule")) set.remove_child("rule");
  for (auto child = xml::first_element(from); child; child = xml::next_element(child)) {
    const char* const key = child.attribute("name") ? "name" : "id-ref";
    if (std::string_view(child.name()) == "rule") {
      set.prepend_copy(child);
    } else if (const auto old = set.find_child_by_attribute("nvpair", key, child.attribute(key).value())) {
      set.insert_copy_after(child, old);
      set.remove_child(old);
    } else {
      set.append_copy(child);
    }
  }
}

}  // namespace

bool is_reference(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  return name == "obj_ref" || name == "resource_ref" || name == "role";
}

pugi::xml_node Builder::create_element(const char* section, const char* tag, const std::string& id,
                                       pugi::xml_node old) {
  if (id.empty()) {
    change_.add_error(msg::crm::statement_id_missing(name_));
    return {};
  }
  auto parent = draft_.section(section);
  if (!old) old = parent.find_node([&](const auto& n) { return xml::attribute_or(n, "id") == id && !is_reference(n); });
  // A node statement may always replace its element, because the cluster creates node elements itself.
  if (old && existing_ == Existing::refuse && std::string_view(tag) != "node") {
    change_.add_error(msg::crm::statement_id_in_use(name_, id, old.name()));
    return {};
  }
  auto element = old ? old.parent().insert_child_after(tag, old) : parent.append_child(tag);
  xml::set_attribute(element, "id", id);
  if (old) {
    for (auto child = xml::first_element(old); child;) {  // keep the members; the caller decides where they go
      const auto next = xml::next_element(child);
      const std::string_view name = child.name();
      if (name == "primitive" || name == "group") element.append_move(child);
      child = next;
    }
    old.parent().remove_child(old);
  }
  return element;
}

void Builder::options(const char* section, const char* tag, const char* default_id) {
  std::string id = default_id;
  if (!tokens_.done() && tokens_.peek().starts_with("$id="))
    id = tokens_.take().substr(4);
  else if (!tokens_.done() && tokens_.peek().ends_with(':') && !pair_of(tokens_.peek()))
    id = tokens_.take(), id.pop_back();
  auto parent = draft_.section(section);
  auto set = xml::child(parent, tag, id);
  if (set && existing_ == Existing::replace) parent.remove_child(set), set = {};
  if (!set) {
    set = parent.append_child(tag);
    xml::set_attribute(set, "id", id);
  }
  for (const auto& word : tokens_.rest()) {
    const auto option = pair_of(word);
    if (!option) return change_.add_error(msg::crm::invalid_option_pair(name_, word));
    auto pair = set.find_child([&](const auto& p) { return xml::attribute_or(p, "name") == option->first; });
    if (!pair) {
      pair = set.append_child("nvpair");
      xml::set_attribute(pair, "id", fmt::format("{}-{}", id, option->first));
      xml::set_attribute(pair, "name", option->first);
    }
    xml::set_attribute(pair, "value", option->second);
  }
}

void Builder::raw_xml() {
  pugi::xml_document parsed;
  const auto text = tokens_.take();
  if (!parsed.load_string(text.c_str())) return change_.add_error(msg::crm::xml_malformed());
  const auto element = xml::first_element(parsed);
  const std::string_view name = element.name();
  const auto is_section = name == "fencing-topology" || name == "acls" || name == "alerts";
  if (is_section) {
    auto section = draft_.section(name);
    section.parent().insert_copy_after(element, section);
    section.parent().remove_child(section);
    return;
  }
  if (name == "meta_attributes") return change_.add_error(msg::crm::xml_section_unknown());
  if (name != "rsc_defaults" && name != "op_defaults") return insert(section_for_tag(name), element);
  for (auto set = xml::first_element(element); set; set = xml::next_element(set)) insert(element.name(), set);
}

void Builder::insert(const char* section, const pugi::xml_node& element) {
  auto parent = draft_.section(section);
  if (const auto reference = element.attribute("id-ref")) {  // such a set has no ID
    if (!parent.find_child_by_attribute("id-ref", reference.value())) parent.append_copy(element);
    return;
  }
  const std::string_view name = element.name();
  const std::string id(xml::attribute_or(element, "id"));
  if (const auto set = xml::child(parent, name, id);
      set && existing_ == Existing::update && (name == "cluster_property_set" || name == "meta_attributes"))
    return merge_set(set, element);
  if (existing_ != Existing::refuse) remove_definitions_of_members(element);
  // A node is identified by its name and keeps the ID that the cluster has assigned.
  const auto node = parent.find_child_by_attribute("node", "uname", element.attribute("uname").value());
  auto created = node ? create_element(section, "node", node.attribute("id").value(), node)
                      : create_element(section, element.name(), id, xml::child(parent, name, id));
  if (!created) return;
  if (existing_ == Existing::update && name != "bundle") release_members(created, {});
  // Delete the groups and clones whose last member has moved into the new element.
  while (const auto empty = parent.find_node([&](const auto& n) { return n != created && is_empty_group_or_clone(n); }))
    empty.parent().remove_child(empty);
  xml::set_attribute(created.parent().insert_copy_after(element, created), "id", xml::attribute_or(created, "id"));
  created.parent().remove_child(created);
}

void Builder::remove_definitions_of_members(const pugi::xml_node& element) {
  auto members = element.select_nodes(".//group | .//primitive");
  members.sort();  // a group must precede its members
  for (const auto& member : members) {
    const auto old = edit::find_resource(draft_.document(), member.node().attribute("id").value());
    if (!old) continue;
    if (existing_ == Existing::update)
      for (const auto& inner : old->select_nodes("primitive")) draft_.section("resources").append_move(inner.node());
    old->parent().remove_child(*old);
  }
}

}  // namespace relevo::cli::crmsh
