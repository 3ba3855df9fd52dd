// The Builder methods that create or replace an element, and those for the property, defaults and xml statements.
#include "cli/crm/builder.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/xml/tree.hpp"

namespace relevo::cli::crm {

bool is_reference(const pugi::xml_node& element) {
  const std::string_view name = element.name();
  return name == "obj_ref" || name == "resource_ref" || name == "role";
}

pugi::xml_node Builder::begin(const char* section, const char* tag, const std::string& id, pugi::xml_node old) {
  if (id.empty()) {
    change_.refuse(fmt::format("{}: its name is missing", name_));
    return {};
  }
  auto parent = draft_.section(section);
  if (!old) old = parent.find_node([&](const auto& n) { return xml::attribute_or(n, "id") == id && !is_reference(n); });
  // A node statement may always replace its element, because the cluster creates node elements itself.
  if (old && existing_ == Existing::refuse && std::string_view(tag) != "node") {
    change_.refuse(fmt::format("{} '{}': there is a {} of that name already; 'crm configure delete {}', or 'edit'",
                               name_, id, old.name(), id));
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

void Builder::options(const char* section, const char* tag, const char* usual_id) {
  std::string id = usual_id;
  if (!words_.done() && words_.peek().starts_with("$id="))
    id = words_.take().substr(4);
  else if (!words_.done() && words_.peek().ends_with(':') && !pair_of(words_.peek()))
    id = words_.take(), id.pop_back();
  auto parent = draft_.section(section);
  auto set = xml::child(parent, tag, id);
  if (set && existing_ == Existing::replace) parent.remove_child(set), set = {};
  if (!set) {
    set = parent.append_child(tag);
    xml::set_attribute(set, "id", id);
  }
  for (const auto& word : words_.rest()) {
    const auto option = pair_of(word);
    if (!option) return change_.refuse(fmt::format("{}: '{}' is no NAME=VALUE", name_, word));
    auto pair = set.find_child([&](const auto& p) { return xml::attribute_or(p, "name") == option->first; });
    if (!pair) {
      pair = set.append_child("nvpair");
      xml::set_attribute(pair, "id", fmt::format("{}-{}", id, option->first));
      xml::set_attribute(pair, "name", option->first);
    }
    xml::set_attribute(pair, "value", option->second);
  }
}

void Builder::raw() {
  pugi::xml_document parsed;
  const auto text = words_.take();
  if (!parsed.load_string(text.c_str())) return change_.refuse("xml: this is no XML element");
  const auto element = xml::first_element(parsed);
  const std::string_view name = element.name();
  const auto whole = name == "fencing-topology" || name == "acls" || name == "alerts";
  if (whole) {
    auto section = draft_.section(name);
    section.parent().insert_copy_after(element, section);
    section.parent().remove_child(section);
    return;
  }
  const char* section = name == "node"                   ? "nodes"
                        : name == "tag"                  ? "tags"
                        : name.starts_with("rsc_")       ? "constraints"
                        : name == "cluster_property_set" ? "crm_config"
                                                         : "resources";
  auto made = begin(section, element.name(), std::string(xml::attribute_or(element, "id")));
  if (!made) return;
  made.parent().insert_copy_after(element, made);
  made.parent().remove_child(made);
}

}  // namespace relevo::cli::crm
