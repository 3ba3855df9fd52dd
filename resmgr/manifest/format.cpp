// The tables of sections and fields.
#include "resmgr/manifest/format.hpp"

#include <algorithm>

#include "common/xml/tree.hpp"
#include "resmgr/cib/schema.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::manifest {
namespace {

constexpr Section section_table[] = {
    {"", "properties", Kind::properties, "cluster_property_set"},
    {"", "property-sets", Kind::property_set, "cluster_property_set"},
    {"defaults", "resources", Kind::resource_defaults, "meta_attributes"},
    {"defaults", "resource-sets", Kind::resource_defaults_set, "meta_attributes"},
    {"defaults", "operations", Kind::operation_defaults, "meta_attributes"},
    {"defaults", "operation-sets", Kind::operation_defaults_set, "meta_attributes"},
    {"", "nodes", Kind::node, "node"},
    {"fencing", "devices", Kind::resource, "primitive"},
    {"fencing", "levels", Kind::fencing_level, "fencing-level"},
    {"", "templates", Kind::resource, "template"},
    {"", "resources", Kind::resource, "primitive"},
    {"", "groups", Kind::resource, "group"},
    {"", "clones", Kind::resource, "clone"},
    {"", "constraints", Kind::constraint, "rsc_location"},
    {"", "tags", Kind::tag, "tag"},
    {"", "alerts", Kind::alert, "alert"},
    {"acls", "roles", Kind::acl_role, "acl_role"},
    {"acls", "users", Kind::acl_user, "acl_target"},
    {"acls", "groups", Kind::acl_group, "acl_group"},
};

using FieldTable = std::map<std::string_view, std::vector<Field>>;

/// Inserts the remaining attributes of a type before its nested elements.
void add_attribute_fields(std::string_view type, std::vector<Field>& fields) {
  const IdSet covered{"id", "id-ref", "uname", "class", "provider", "rsc-pattern"};
  for (const auto& attribute : cib::type_named(type).attributes) {
    const auto is_used = [&](const Field& field) { return attribute.name == field.xml; };
    if (covered.contains(attribute.name) || std::ranges::any_of(fields, is_used)) continue;
    fields.insert(std::ranges::find(fields, Form::sets, &Field::form),
                  {attribute.name, Form::attribute, attribute.name.c_str()});
  }
}

FieldTable make_field_table() {
  const Field params{"params", Form::sets, "instance_attributes"}, meta{"meta", Form::sets, "meta_attributes"};
  const Field utilization{"utilization", Form::sets, "utilization"}, rule{"rule", Form::rule, "rule"};
  const Field roles{"roles", Form::references, "role", true}, members{"members", Form::references, member_tag, true};
  const std::vector<Field> primitive{
      {"agent", Form::agent, "type"},      params, meta, utilization, {"monitor", Form::monitor, "op"},
      {"operations", Form::children, "op"}};
  FieldTable table{
      {"nvset", {rule, {"score", Form::attribute, "score"}, {"values", Form::values, "nvpair"}}},
      {"node", {{"attributes", Form::sets, "instance_attributes"}, utilization}},
      {"primitive", primitive},
      {"template", primitive},
      {"op", {params, meta}},
      {"group", {members, params, meta}},
      {"clone", {{"resource", Form::references, member_tag, true}, params, meta}},
      {"bundle", {members, params, meta}},
      {"rsc_location", {{"location", Form::resources, "rsc"}, rule}},
      {"rsc_colocation", {{"colocation", Form::resources, "rsc"}, {"with", Form::attribute, "with-rsc"}}},
      {"rsc_order", {{"order", Form::resources, "first"}}},
      {"rsc_ticket", {{"ticket", Form::attribute, "ticket"}, {"resource", Form::resources, "rsc"}}},
      {"resource_set", {{"resources", Form::references, "resource_ref", true}}},
      {"fencing-level", {{"level", Form::attribute, "index"}, {"devices", Form::devices, "devices"}}},
      {"tag", {{"members", Form::references, "obj_ref", true}}},
      {"alert", {params, meta, {"select", Form::select, "select"}, {"recipients", Form::children, "recipient"}}},
      {"recipient", {{"value", Form::attribute, "value", true}, params, meta}},
      {"acl_role", {{"permissions", Form::children, "acl_permission", true}}},
      {"acl_permission", {}},
      {"acl_target", {roles}},
      {"acl_group", {roles}},
  };
  for (auto& [type, fields] : table) add_attribute_fields(type, fields);
  return table;
}

}  // namespace

std::span<const Section> sections() { return section_table; }

const Section& section_for(const Object& object) {
  const auto type = schema_type(object.element.name());
  const bool is_device = type == "primitive" && model::is_fence_class(xml::attribute_or(object.element, "class"));
  for (const auto& section : section_table) {
    if (section.kind != object.key.kind) continue;
    if (section.kind != Kind::resource) return section;
    if ((type == "bundle" ? "primitive" : type) == section.tag && is_device == (section.key == "devices"))
      return section;
  }
  return section_table[0];
}

const std::vector<Field>& fields_of(const pugi::xml_node& element) {
  static const auto table = make_field_table();
  static const std::vector<Field> none;
  const auto found = table.find(schema_type(element.name()));
  return found == table.end() ? none : found->second;
}

std::string_view schema_type(std::string_view tag) {
  if (tag == "instance_attributes" || tag == "meta_attributes" || tag == "utilization" || tag == "cluster_property_set")
    return "nvset";
  return tag == "master" ? "clone" : tag;
}

}  // namespace relevo::manifest
