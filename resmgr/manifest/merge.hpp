// Combines the objects of a manifest with those of the cluster: it decides what is kept, replaced, added and removed.
#pragma once

#include "resmgr/manifest/manifest.hpp"
#include "resmgr/manifest/reader.hpp"
#include "resmgr/manifest/state/ownership.hpp"

namespace relevo::manifest {

/// Returns whether only Relevo writes this shared setting. A manifest never contains it.
[[nodiscard]] bool is_maintained_by_cluster(Kind kind, std::string_view name);

/// Returns whether `prune` removes this object if the manifest does not list it.
[[nodiscard]] bool is_prunable(const Key& key);

/// Returns the objects of the new configuration. An object whose meaning does not change is copied exactly.
[[nodiscard]] Objects merge(const Objects& current, const Manifest& manifest, const Ownership& ownership,
                            const ApplyOptions& options, Problems& problems);

}  // namespace relevo::manifest
