// Deletes resources from the configuration, together with empty parents and the constraints that refer to them.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"

namespace relevo::edit {

/// Returns the resources to stop before `resources` are deleted. Unknown IDs are skipped.
/// If a deletion also deletes the enclosing clone, the result has the clone instead of the resource.
[[nodiscard]] std::vector<std::string> to_stop_first(const cib::Document& document,
                                                     const std::vector<std::string>& resources);
/// Deletes primitives, groups, clones and bundles with their contents and constraints. A group or clone that becomes
/// empty is also deleted. Tags, ACLs and fencing levels lose their references. Nothing is stopped first.
[[nodiscard]] EditResult remove(const EditContext& context, const std::vector<std::string>& resources);

}  // namespace relevo::edit
