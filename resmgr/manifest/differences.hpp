// Describes the differences between two configurations with the keys of a manifest.
#pragma once

#include "resmgr/manifest/manifest.hpp"
#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// Returns at least one difference for each object that is not identical in both lists, except for a record.
/// `load_metadata` tells which parameters are private. It may be empty.
[[nodiscard]] std::vector<Difference> describe_differences(const Objects& before, const Objects& after,
                                                           const edit::MetadataLoader& load_metadata);

}  // namespace relevo::manifest
