// Converts old ACLs, `requires` on operations and the node type `normal`, and cleans the status section.
#include "resmgr/cib/legacy_forms.hpp"

#include <string>

#include "common/xml/tree.hpp"
#include "resmgr/cib/schema.hpp"

namespace relevo::cib {
namespace {

/// Converts the `read`, `write` and `deny` children of a role or a user to `acl_permission` elements.
void convert_legacy_permissions(const pugi::xml_node& owner) {
  for (auto permission : owner.children()) {
    const std::string kind = permission.name();
    if (kind != "read" && kind != "write" && kind != "deny") continue;
    permission.set_name("acl_permission");
    xml::set_attribute(permission, "kind", kind);
    if (permission.attribute("ref")) permission.remove_attribute("tag");  // An ID already selects one element.
    permission.attribute("ref").set_name("reference");
    permission.attribute("tag").set_name("object-type");
  }
}

/// Converts each `acl_user` to an `acl_target`. Its own permissions move to a new role, because a target has none.
void convert_legacy_acls(pugi::xml_node acls) {
  for (const auto& owner : acls.children()) convert_legacy_permissions(owner);
  while (auto user = acls.child("acl_user")) {
    user.set_name("acl_target");
    while (auto reference = user.child("role_ref")) reference.set_name("role");
    if (!user.child("acl_permission")) continue;
    const auto id = "auto-" + std::string(xml::attribute_or(user, "id"));
    auto role = acls.insert_child_after("acl_role", user);
    xml::set_attribute(role, "id", id);
    while (const auto permission = user.child("acl_permission")) role.append_move(permission);
    xml::set_attribute(user.append_child("role"), "id", id);
  }
}

/// Moves `requires` from a start or promote operation to the resource, unless the resource has its own value.
void convert_legacy_requires(pugi::xml_node op) {
  const std::string value(xml::attribute_or(op, "requires")), id(xml::attribute_or(op, "id"));
  op.remove_attribute("requires");
  const auto action = xml::attribute_or(op, "name");
  auto resource = op.parent().parent();
  if ((action != "start" && action != "promote") || resource.select_node("meta_attributes/nvpair[@name='requires']"))
    return;
  auto set = resource.append_child("meta_attributes");
  xml::set_attribute(set, "id", id + "-requires-meta_attributes");
  const auto nvpair = set.append_child("nvpair");
  xml::set_attribute(nvpair, "id", id + "-requires");
  xml::set_attribute(nvpair, "name", "requires");
  xml::set_attribute(nvpair, "value", value);
}

/// Pacemaker's schema allows anything in the status section, and Pacemaker reads only the first of repeated elements.
void remove_unknown_status(pugi::xml_node element, const ElementType& type) {
  for (auto child = element.first_child(); child;) {
    const auto next = child.next_sibling();
    const auto* child_rule = type.child(child.name());
    if (child_rule == nullptr || (child_rule->most == 1 && child.previous_sibling(child.name())))
      element.remove_child(child);
    else
      remove_unknown_status(child, *child_rule->rules);
    child = next;
  }
}

}  // namespace

void convert_legacy_forms(pugi::xml_node root) {
  const auto configuration = root.child("configuration");
  convert_legacy_acls(configuration.child("acls"));
  for (const auto& op : configuration.select_nodes("resources//operations/op[@requires]"))
    convert_legacy_requires(op.node());
  for (const auto& node : configuration.select_nodes("nodes/node[@type='normal']"))
    xml::set_attribute(node.node(), "type", "member");
  // The schemas allow this misspelling of `yeardays`, which has no effect in Pacemaker.
  for (const auto& date : configuration.select_nodes(".//*[@yearsdays]")) date.node().remove_attribute("yearsdays");
  // Pacemaker stores an attribute with an empty name, for example if a script passes an unset variable.
  for (const auto& nvpair : configuration.select_nodes(".//nvpair[@name='' and not(@id-ref) and not(*)]"))
    nvpair.parent().remove_child(nvpair.node());
  remove_unknown_status(root.child("status"), type_named("status"));
}

}  // namespace relevo::cib
