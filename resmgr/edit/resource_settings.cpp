// Reads the nvpairs, parents and tags of resources.
#include "resmgr/edit/resource_settings.hpp"

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/rules/attribute_reader.hpp"

namespace relevo::edit {

Pairs configured_pairs(const pugi::xml_node& owner, const char* tag) {
  Pairs pairs;
  for (const auto& set : rules::own_sets(owner, tag))
    for (const auto& pair : set.children("nvpair"))
      pairs.emplace_back(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
  return pairs;
}

Pairs merged_pairs(Pairs pairs, const Pairs& changes) {
  for (const auto& changed : changes) {
    std::erase_if(pairs, [&](const auto& pair) { return pair.first == changed.first; });
    if (!changed.second.empty()) pairs.push_back(changed);
  }
  return pairs;
}

pugi::xml_node enclosing_clone_or_bundle(const pugi::xml_node& resource) {
  const auto parent = parent_resource(resource);
  return std::string_view(parent.name()) == "group" ? parent_resource(parent) : parent;
}

std::vector<std::string> with_tags_expanded(const cib::Document& document, const std::vector<std::string>& ids) {
  std::vector<std::string> expanded;
  for (const auto& id : ids) {
    const auto tag = xml::child(document.section("tags"), "tag", id);
    if (!tag) expanded.push_back(id);
    for (const auto& reference : tag.children("obj_ref"))
      if (std::string member(xml::attribute_or(reference, "id")); find_resource(document, member))
        expanded.push_back(std::move(member));
  }
  return without_duplicates(expanded);
}

}  // namespace relevo::edit
