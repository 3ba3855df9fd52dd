// Sets, unsets and reads cluster properties.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// Sets properties. An empty value unsets a property. An unknown name or an invalid value is a forceable error.
[[nodiscard]] EditResult set_properties(const EditContext& context, const Pairs& pairs);
/// Unsets properties, so that their defaults apply. A property that is not set is a forceable error.
[[nodiscard]] EditResult unset_properties(const EditContext& context, const std::vector<std::string>& names);
/// Returns the properties that the cluster writes itself.
[[nodiscard]] const std::set<std::string>& cluster_maintained_properties();
/// Returns the set cib-bootstrap-options, which takes precedence, or else the first set. It may be an empty node.
[[nodiscard]] pugi::xml_node main_property_set(const cib::Document& document);
/// Returns the configured properties. If several sets contain a name, the first one in the document wins.
[[nodiscard]] std::map<std::string, std::string> properties(const cib::Document& document);

}  // namespace relevo::edit
