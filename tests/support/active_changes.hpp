// Keeps the list of active resources that the daemon would save, for tests that drive the controller directly.
#pragma once

#include <algorithm>
#include <vector>

#include "resmgr/controller/types.hpp"

namespace relevo::controller {

/// Applies the changes to a list that is sorted by resource.
inline void apply_active_changes(std::vector<executor::Operation>& list, const ActiveChanges& changes) {
  for (const auto& [resource, operation] : changes) {
    auto place = std::ranges::lower_bound(list, resource, {}, &executor::Operation::resource);
    if (place != list.end() && place->resource == resource) place = list.erase(place);
    if (operation) list.insert(place, *operation);
  }
}

}  // namespace relevo::controller
