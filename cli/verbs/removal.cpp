// Determines which elements a resource deletion removes, and which resources must stop first.
#include "cli/verbs/removal.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/verbs/draft.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/references.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

std::string named(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// Returns the element to delete: the resource, or the outermost group or clone that would be empty without it.
pugi::xml_node whole_of(pugi::xml_node resource) {
  for (auto around = collection_of(resource); around; around = collection_of(resource)) {
    if (std::string_view(around.name()) == "bundle") break;  // a container can run without a resource in it
    if (std::string_view(around.name()) == "group" && primitives_in(around).size() > 1) break;
    resource = around;
  }
  return resource;
}

/// Adds the IDs of `top` and of all resources in it to `ids`. Also appends those of the primitives to `primitives`.
void collect(const pugi::xml_node& top, Ids& ids, std::vector<std::string>& primitives) {
  ids.insert(named(top));
  if (std::string_view(top.name()) == "primitive") primitives.push_back(named(top));
  for (auto inner = xml::first_element(top); inner; inner = xml::next_element(inner)) {
    const std::string_view kind = inner.name();
    if (kind == "primitive" || kind == "group") collect(inner, ids, primitives);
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
    for (auto around = collection_of(top); around; around = collection_of(around))
      if (std::string_view(around.name()) != "group" && whole_of(*found) == around) top = around;
    if (std::find(ids.begin(), ids.end(), named(top)) == ids.end()) ids.push_back(named(top));
  }
  return ids;
}

Change remove(const Asked& asked, const std::vector<std::string>& resources) {
  Change change;
  Draft draft(asked.document);
  for (const auto& id : resources) {
    const auto found = find_resource(draft.document(), id);
    if (!found) {
      // The ID is valid if an earlier argument has already deleted it, such as a member with its group.
      if (const auto missing = find_resource(asked.document, id); !missing) change.refuse(missing.error().message);
      continue;
    }
    auto whole = whole_of(*found);
    Ids ids;
    std::vector<std::string> primitives;
    collect(whole, ids, primitives);
    for (const auto& gone : ids)
      if (const auto tags = tags_of(asked.document, gone); !tags.empty())
        change.refuse(fmt::format("Unable to remove resource '{}' because it is referenced in {}: '{}'", gone,
                                  tags.size() == 1 ? "the tag" : "tags", join(tags, "', '")));
    forget(draft, ids, change);
    for (const auto& primitive : primitives) change.info.push_back(fmt::format("Deleting Resource - {}", primitive));
    if (primitives.empty()) change.info.push_back(fmt::format("Deleting {} - {}", whole.name(), named(whole)));
    whole.parent().remove_child(whole);
  }
  if (change.refusals.empty()) change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
