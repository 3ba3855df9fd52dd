// Edits the target-role and is-managed meta attributes of resources.
#include "resmgr/edit/enable_manage.hpp"

#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::edit {
namespace {

/// Returns the elements of the named resources. A tag is expanded to its members.
std::vector<pugi::xml_node> named_resources(const Draft& draft, const Names& names, EditResult& change) {
  std::vector<pugi::xml_node> found;
  for (const auto& name : with_tags_expanded(draft.document(), names)) {
    if (const auto resource = find_resource(draft.document(), name)) {
      found.push_back(*resource);
    } else {
      change.add_error(resource.error().reason);
    }
  }
  return found;
}

void set_monitors(const pugi::xml_node& primitive, bool enabled) {
  for (auto op : primitive.child("operations").children("op")) {
    if (xml::attribute_or(op, "name") != "monitor") continue;
    if (enabled)
      op.remove_attribute("enabled");
    else
      xml::set_attribute(op, "enabled", "false");
  }
}

bool has_enabled_monitor(const pugi::xml_node& primitive) {
  for (const auto& op : primitive.child("operations").children("op"))
    if (xml::attribute_or(op, "name") == "monitor" && xml::attribute_or(op, "enabled", "true") != "false") return true;
  return false;
}

/// Calls `visit` for the resource and each of its parents, whose meta attributes the resource inherits.
template <class Visit>
void visit_with_parents(pugi::xml_node resource, const Visit& visit) {
  for (; resource; resource = parent_resource(resource)) visit(resource);
}

}  // namespace

EditResult enable(const EditContext& context, const Names& resources) {
  EditResult change;
  Draft draft(context.document);
  for (const auto& resource : named_resources(draft, resources, change)) {
    update_block(draft, resource, "meta_attributes", {{"target-role", ""}});
    // target-role=Stopped on either a clone or bundle or on its child stops the resource, so clear it on both.
    const auto is_clone_or_bundle = [](const pugi::xml_node& node) {
      const std::string_view kind = node.name();
      return kind == "clone" || kind == "master" || kind == "bundle";
    };
    const auto outer = parent_resource(resource);
    const auto inner = resource.child("primitive") ? resource.child("primitive") : resource.child("group");
    for (const auto& other : {is_clone_or_bundle(outer) ? outer : pugi::xml_node(),
                              is_clone_or_bundle(resource) ? inner : pugi::xml_node()})
      if (other) update_block(draft, other, "meta_attributes", {{"target-role", ""}});
  }
  change.add(draft.operations());
  return change;
}

EditResult disable(const EditContext& context, const Names& resources) {
  EditResult change;
  Draft draft(context.document);
  for (const auto& resource : named_resources(draft, resources, change))
    update_block(draft, resource, "meta_attributes", {{"target-role", "Stopped"}});
  warn_if_no_fence_device_remains(context.document, draft.document(), change);
  change.add(draft.operations());
  change.add(temporary::keep_stopped(context.document, resources));
  return change;
}

EditResult manage(const EditContext& context, const Names& resources, bool monitors) {
  EditResult change;
  Draft draft(context.document);
  for (const auto& resource : named_resources(draft, resources, change)) {
    const auto clear = [&](const pugi::xml_node& node) {
      update_block(draft, node, "meta_attributes", {{"is-managed", ""}});
    };
    visit_with_parents(resource, clear);
    for (const auto& primitive : primitives_in(resource)) {
      visit_with_parents(primitive, clear);
      if (monitors) set_monitors(primitive, true);
      if (!has_enabled_monitor(primitive) && primitive.child("operations").child("op"))
        change.warnings.push_back(msg::edit::no_enabled_monitor(xml::attribute_or(primitive, "id")));
    }
  }
  change.add(draft.operations());
  return change;
}

EditResult unmanage(const EditContext& context, const Names& resources, bool monitors) {
  EditResult change;
  Draft draft(context.document);
  for (const auto& resource : named_resources(draft, resources, change)) {
    // The containers of a bundle inherit from the bundle, not from its primitive.
    if (std::string_view(resource.name()) == "bundle")
      update_block(draft, resource, "meta_attributes", {{"is-managed", "false"}});
    for (const auto& primitive : primitives_in(resource)) {
      update_block(draft, primitive, "meta_attributes", {{"is-managed", "false"}});
      if (monitors) set_monitors(primitive, false);
    }
  }
  change.add(draft.operations());
  return change;
}

}  // namespace relevo::edit
