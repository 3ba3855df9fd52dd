// Lists and finds the objects of a configuration.
#include "cli/compat/crmsh/language/objects.hpp"

#include <fmt/format.h>

#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

void collect_objects(Element element, Elements& objects) {
  for (const auto member : members_of(element)) collect_objects(member, objects);
  if (type_of(element) != nullptr) objects.push_back(element);
}

}  // namespace

const std::vector<ObjectType>& object_types() {
  static const std::vector<ObjectType> types{{"node", "node", "nodes"},
                                             {"rsc_template", "template", "resources"},
                                             {"primitive", "primitive", "resources"},
                                             {"group", "group", "resources"},
                                             {"clone", "clone", "resources"},
                                             {"ms", "master", "resources"},
                                             {"bundle", "bundle", "resources"},
                                             {"tag", "tag", "tags"},
                                             {"colocation", "rsc_colocation", "constraints"},
                                             {"location", "rsc_location", "constraints"},
                                             {"order", "rsc_order", "constraints"},
                                             {"rsc_ticket", "rsc_ticket", "constraints"},
                                             {"fencing_topology", "fencing-topology", "fencing-topology"},
                                             {"role", "acl_role", "acls"},
                                             {"acl_target", "acl_target", "acls"},
                                             {"acl_group", "acl_group", "acls"},
                                             {"alert", "alert", "alerts"},
                                             {"property", "cluster_property_set", "crm_config"},
                                             {"rsc_defaults", "meta_attributes", "rsc_defaults"},
                                             {"op_defaults", "meta_attributes", "op_defaults"}};
  return types;
}

const ObjectType* type_of(Element element) {
  const std::string_view tag = element.name();
  for (const auto& type : object_types())
    if (tag == type.tag && (tag != "meta_attributes" || has_tag(element.parent(), {type.section}))) return &type;
  return nullptr;
}

std::string name_of(Element object) {
  if (has_tag(object, {"fencing-topology"})) return "fencing_topology";
  if (object.attribute("id-ref")) return "@" + attr(object, "id-ref");
  return attr(object, has_tag(object, {"node"}) ? "uname" : "id");
}

std::string key_of(Element object) {
  if (object.attribute("id-ref")) return object.parent().name() + name_of(object);
  if (!has_tag(object, {"node", "acl_target", "acl_group", "fencing-topology"})) return name_of(object);
  return fmt::format("{} {}", object.name(), name_of(object));
}

Elements objects_of(const cib::Document& document) {
  Elements objects;
  for (const auto section : children_of(document.configuration())) {
    if (has_tag(section, {"fencing-topology"}) && xml::first_element(section)) objects.push_back(section);
    for (const auto element : children_of(section)) collect_objects(element, objects);
  }
  return objects;
}

Result<Element> find_object(const cib::Document& document, const std::string& name) {
  Element fallback;
  for (const auto object : objects_of(document)) {
    if (key_of(object) == name) return object;
    if (name_of(object) == name || (!fallback && xml::attribute(object, "id") == name)) fallback = object;
  }
  if (fallback) return fallback;
  return fail(ErrorKind::not_found, msg::crm::object_missing(name));
}

std::string attr(Element element, const char* name) { return element.attribute(name).value(); }

bool has_tag(Element element, std::initializer_list<std::string_view> tags) { return is_one_of(element.name(), tags); }

Elements children_of(Element element, std::string_view tag) {
  Elements children;
  for (auto child = xml::first_element(element); child; child = xml::next_element(child))
    if (tag.empty() || child.name() == tag) children.push_back(child);
  return children;
}

Elements descendants_of(Element element, std::string_view tag) {
  Elements found;
  element.find_node([&](Element node) {
    if (node.type() == pugi::node_element && (tag.empty() || node.name() == tag)) found.push_back(node);
    return false;
  });
  return found;
}

Elements members_of(Element container) {
  if (!is_container(container)) return {};
  auto members = children_of(container);
  std::erase_if(members, [](Element child) { return !has_tag(child, {"primitive", "group"}); });
  return members;
}

void erase_element(Element element) { element.parent().remove_child(element); }

bool is_container(Element element) { return has_tag(element, {"group", "clone", "master", "bundle"}); }

bool is_attribute_set(Element element) {
  return has_tag(element, {"instance_attributes", "meta_attributes", "utilization", "cluster_property_set"});
}

bool is_reference(Element element) { return has_tag(element, {"obj_ref", "resource_ref", "role"}); }

IdSet referenced_ids(const cib::Document& document) {
  IdSet ids;
  for (const auto element : descendants_of(document.configuration())) {
    for (const auto* name : {"id-ref", "reference"})
      if (element.attribute(name)) ids.insert(attr(element, name));
    if (has_tag(element, {"obj_ref"})) ids.insert(attr(element, "id"));
  }
  return ids;
}

}  // namespace relevo::cli::crmsh
