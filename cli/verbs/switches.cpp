// Edits the target-role and is-managed meta attributes of resources.
#include "cli/verbs/switches.hpp"

#include <fmt/format.h>

#include "cli/verbs/draft.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/pairs.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

/// Returns the elements of the named resources. A tag is expanded to its members.
std::vector<pugi::xml_node> named_resources(const Draft& draft, const Names& names, Change& change) {
  std::vector<pugi::xml_node> found;
  for (const auto& name : names) {
    if (const auto resource = find_resource(draft.document(), name)) {
      found.push_back(*resource);
    } else if (const auto tag = xml::child(draft.document().section("tags"), "tag", name)) {
      for (const auto& reference : tag.children("obj_ref"))
        if (const auto held = find_resource(draft.document(), std::string(xml::attribute_or(reference, "id"))))
          found.push_back(*held);
    } else {
      change.refuse(resource.error().message);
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
void with_collections(pugi::xml_node resource, const Visit& visit) {
  for (; resource; resource = collection_of(resource)) visit(resource);
}

}  // namespace

Change enable(const Asked& asked, const Names& resources) {
  Change change;
  Draft draft(asked.document);
  for (const auto& resource : named_resources(draft, resources, change)) {
    update_block(draft, resource, "meta_attributes", {{"target-role", ""}});
    // target-role=Stopped on either a clone or bundle or on its child stops the resource, so clear it on both.
    const auto runs_one = [](const pugi::xml_node& node) {
      return std::string_view(node.name()) == "clone" || std::string_view(node.name()) == "bundle";
    };
    const auto around = collection_of(resource);
    const auto inner = resource.child("primitive") ? resource.child("primitive") : resource.child("group");
    for (const auto& other :
         {runs_one(around) ? around : pugi::xml_node(), runs_one(resource) ? inner : pugi::xml_node()})
      if (other) update_block(draft, other, "meta_attributes", {{"target-role", ""}});
  }
  change.add(draft.operations());
  return change;
}

Change disable(const Asked& asked, const Names& resources) {
  Change change;
  Draft draft(asked.document);
  for (const auto& resource : named_resources(draft, resources, change))
    update_block(draft, resource, "meta_attributes", {{"target-role", "Stopped"}});
  change.add(draft.operations());
  return change;
}

Change manage(const Asked& asked, const Names& resources, bool monitors) {
  Change change;
  Draft draft(asked.document);
  for (const auto& resource : named_resources(draft, resources, change)) {
    const auto clear = [&](const pugi::xml_node& node) {
      update_block(draft, node, "meta_attributes", {{"is-managed", ""}});
    };
    with_collections(resource, clear);
    for (const auto& primitive : primitives_in(resource)) {
      with_collections(primitive, clear);
      if (monitors) set_monitors(primitive, true);
      if (!has_enabled_monitor(primitive) && primitive.child("operations").child("op"))
        change.warnings.push_back(fmt::format("no monitor of {} is enabled: the cluster does not notice when it fails",
                                              xml::attribute_or(primitive, "id")));
    }
  }
  change.add(draft.operations());
  return change;
}

Change unmanage(const Asked& asked, const Names& resources, bool monitors) {
  Change change;
  Draft draft(asked.document);
  for (const auto& resource : named_resources(draft, resources, change))
    for (const auto& primitive : primitives_in(resource)) {
      update_block(draft, primitive, "meta_attributes", {{"is-managed", "false"}});
      if (monitors) set_monitors(primitive, false);
    }
  change.add(draft.operations());
  return change;
}

}  // namespace relevo::cli::verbs
