// Determines which elements a resource deletion removes, and which resources must stop first.
#include "resmgr/edit/removal.hpp"

#include <algorithm>
#include <map>

#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/references.hpp"

namespace relevo::edit {
namespace {

std::string resource_id_of(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// Returns the element to delete: the resource, or the outermost group or clone that would be empty without it.
pugi::xml_node outermost_to_delete(pugi::xml_node resource) {
  for (auto outer = parent_resource(resource); outer; outer = parent_resource(resource)) {
    if (std::string_view(outer.name()) == "bundle") break;  // a container can run without a resource in it
    if (std::string_view(outer.name()) == "group" && primitives_in(outer).size() > 1) break;
    resource = outer;
  }
  return resource;
}

/// Adds the IDs of `top` and of all resources in it to `ids`. Also appends those of the primitives to `primitives`.
void collect(const pugi::xml_node& top, Ids& ids, std::vector<std::string>& primitives) {
  ids.insert(resource_id_of(top));
  if (std::string_view(top.name()) == "primitive") primitives.push_back(resource_id_of(top));
  for (auto inner = xml::first_element(top); inner; inner = xml::next_element(inner)) {
    const std::string_view kind = inner.name();
    if (kind == "primitive" || kind == "group") collect(inner, ids, primitives);
  }
}

/// Deletes the location constraints for the remote and guest nodes that `original` defines and the draft does not.
void remove_locations_of_deleted_nodes(const cib::Document& original, Draft& draft, EditResult& change) {
  std::map<std::string, Ids> locations_by_node;
  auto constraints = draft.section("constraints");
  for (const auto& location : constraints.children("rsc_location"))
    if (const auto node = xml::attribute(location, "node"))
      locations_by_node[std::string(*node)].emplace(xml::attribute_or(location, "id"));
  for (const auto& [node, ids] : locations_by_node) {
    if (!is_remote_node(original, node) || is_remote_node(draft.document(), node)) continue;
    // A cluster node of the same name keeps its constraints.
    if (const auto host = find_node(original, node); host && xml::attribute_or(*host, "type") != "remote") continue;
    for (const auto& id : ids) {
      change.info.push_back(msg::edit::removing_constraint(id));
      constraints.remove_child(xml::child(constraints, "rsc_location", id));
    }
    remove_references(draft, ids, change);
  }
}

}  // namespace

std::vector<std::string> to_stop_first(const cib::Document& document, const std::vector<std::string>& resources) {
  std::vector<std::string> ids;
  for (const auto& id : resources) {
    const auto found = find_resource(document, id);
    if (!found) continue;
    auto top = *found;
    // If the clone is deleted with the resource, stop the whole clone. Its instances have no target-role of their own.
    for (auto outer = parent_resource(top); outer; outer = parent_resource(outer))
      if (std::string_view(outer.name()) != "group" && outermost_to_delete(*found) == outer) top = outer;
    if (std::find(ids.begin(), ids.end(), resource_id_of(top)) == ids.end()) ids.push_back(resource_id_of(top));
  }
  return ids;
}

EditResult remove(const EditContext& context, const std::vector<std::string>& resources) {
  EditResult change;
  Draft draft(context.document);
  for (const auto& id : resources) {
    const auto found = find_resource(draft.document(), id);
    if (!found) {
      // The ID is valid if an earlier argument has already deleted it, such as a member with its group.
      if (const auto missing = find_resource(context.document, id); !missing) change.add_error(missing.error().reason);
      continue;
    }
    auto outermost = outermost_to_delete(*found);
    Ids ids;
    std::vector<std::string> primitives;
    collect(outermost, ids, primitives);
    // An ACL permission can also refer to an operation or attribute of the resource.
    for (const auto& inner : outermost.select_nodes(".//*[@id]")) ids.insert(resource_id_of(inner.node()));
    remove_references(draft, ids, change);
    for (const auto& primitive : primitives) change.info.push_back(msg::edit::deleting_resource(primitive));
    if (primitives.empty())
      change.info.push_back(msg::edit::deleting_empty_resource(outermost.name(), resource_id_of(outermost)));
    outermost.parent().remove_child(outermost);
  }
  if (!change.errors.empty()) {
    change.info.clear();
    return change;
  }
  remove_locations_of_deleted_nodes(context.document, draft, change);
  warn_if_no_fence_device_remains(context.document, draft.document(), change);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::edit
