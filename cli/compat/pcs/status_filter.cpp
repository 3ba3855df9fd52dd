// Removes resources, nodes and their history from a copy of the CIB, so that the status shows only the remainder.
#include "cli/compat/pcs/status_filter.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include "common/xml/tree.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::cli::pcs {
namespace {

/// Removes the unwanted primitives below `parent`, and all parents without members. Adds the primitives' IDs to
/// `removed`.
void remove_unwanted(pugi::xml_node parent, const std::function<bool(const pugi::xml_node&)>& is_wanted,
                     std::set<std::string>& removed) {
  for (auto resource = xml::first_element(parent); resource;) {
    const auto next = xml::next_element(resource);
    const std::string_view kind = resource.name();
    if (kind == "group" || kind == "clone" || kind == "master" || kind == "bundle") {
      remove_unwanted(resource, is_wanted, removed);
      if (!resource.child("primitive") && !resource.child("group")) parent.remove_child(resource);
    } else if (kind == "primitive" && !is_wanted(resource)) {
      removed.emplace(xml::attribute_or(resource, "id"));
      parent.remove_child(resource);
    }
    resource = next;
  }
}

/// Removes the operation history of filtered resources. The status would otherwise show them as orphans.
void remove_histories(pugi::xml_node status, const std::function<bool(std::string_view)>& is_removed) {
  for (const auto& state : status.children("node_state")) {
    op_history::NodeHistory history(state);
    std::vector<op_history::ResourceEntries> removed;
    for (const auto resource : history.resources())
      if (is_removed(resource.id())) removed.push_back(resource);
    for (const auto resource : removed) history.remove(resource);
  }
}

/// Returns the name without its instance number: `web` for `web:0`.
std::string without_instance_number(std::string_view instance) { return model::primitive_id_string(instance); }

}  // namespace

cib::Document only_primitives(const cib::Document& document,
                              const std::function<bool(const pugi::xml_node&)>& is_wanted, bool with_orphans) {
  auto filtered = document.clone();
  std::set<std::string> removed;
  remove_unwanted(filtered.section("resources"), is_wanted, removed);
  remove_histories(filtered.section("status"), [&](std::string_view id) {
    const auto name = without_instance_number(id);
    return removed.contains(name) || (!with_orphans && !xml::find(filtered.section("resources"), "primitive", name));
  });
  return filtered;
}

cib::Document only_node(const cib::Document& document, const std::string& node, const status::ClusterView& cluster) {
  std::set<std::string> elsewhere;
  for (const auto& resource : cluster.resources)
    if (!resource.nodes.empty() &&
        std::find(resource.nodes.begin(), resource.nodes.end(), node) == resource.nodes.end())
      elsewhere.insert(without_instance_number(resource.id));
  // All instances of a clone share one primitive element. Keep it even if some instances run on other nodes.
  auto filtered = only_primitives(
      document,
      [&](const pugi::xml_node& primitive) {
        bool is_cloned = false;
        for (auto outer = primitive.parent(); outer; outer = outer.parent())
          is_cloned =
              is_cloned || std::string_view(outer.name()) == "clone" || std::string_view(outer.name()) == "master";
        return is_cloned || !elsewhere.contains(std::string(xml::attribute_or(primitive, "id")));
      },
      true);
  for (const auto* section : {"nodes", "status"}) {
    auto all = filtered.section(section);
    for (auto element = xml::first_element(all); element;) {
      const auto next = xml::next_element(element);
      if (xml::attribute(element, "uname") && xml::attribute_or(element, "uname") != node) all.remove_child(element);
      element = next;
    }
  }
  return filtered;
}

}  // namespace relevo::cli::pcs
