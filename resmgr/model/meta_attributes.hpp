// The known meta attributes of resources, groups, clones and bundles, with their types and defaults.
#pragma once

#include <string>
#include <vector>

#include "resmgr/model/cluster_options.hpp"

namespace relevo::model {

/// Returns all known meta attributes, sorted by name.
/// Names and defaults follow Pacemaker Explained, "Resource Meta-Attributes" and "Clone Options".
[[nodiscard]] const std::vector<ClusterOption>& meta_attributes();
/// Returns a warning about an invalid value or a probably misspelled name, or an empty message.
/// Other unknown names are accepted, because administrators may define their own meta attributes.
[[nodiscard]] UserMessage meta_attribute_warning(const std::string& name, const std::string& value);

}  // namespace relevo::model
