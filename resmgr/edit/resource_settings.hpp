// Reads the settings that are written in a resource element. Defaults are not applied, and rules are not evaluated.
#pragma once

#include <string>
#include <vector>

#include <pugixml.hpp>

#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// Returns the nvpairs of the owner's own sets with this tag, in the order of precedence.
[[nodiscard]] Pairs configured_pairs(const pugi::xml_node& owner, const char* tag);
/// Returns `pairs` with `changes` applied. A change with an empty value removes the name.
[[nodiscard]] Pairs merged_pairs(Pairs pairs, const Pairs& changes);
/// Returns the clone or bundle that contains the resource, directly or in a group. The node is empty if there is none.
[[nodiscard]] pugi::xml_node enclosing_clone_or_bundle(const pugi::xml_node& resource);
/// Replaces each tag in `ids` by the resources in it. Other IDs are kept.
[[nodiscard]] std::vector<std::string> with_tags_expanded(const cib::Document& document,
                                                          const std::vector<std::string>& ids);

}  // namespace relevo::edit
