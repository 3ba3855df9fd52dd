// Reverts one change while keeping the changes that others have made since.
#pragma once

#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// Returns XML text with the old and the new version of each object that differs.
[[nodiscard]] std::string changed_objects(const cib::Document& before, const cib::Document& after);

/// Returns `current` with the old versions from `changes`, which is a result of changed_objects().
///
/// Later changes of other objects and of shared settings are kept, and so is the current state of agents. If any other
/// later change would be lost or would become invalid, the function fails and names the object.
Result<cib::Document> revert(const cib::Document& current, std::string_view changes);

/// Returns the IDs of the primitives and bundles that only `before` has.
[[nodiscard]] std::vector<std::string> removed_resources(const cib::Document& before, const cib::Document& after);
/// Returns a copy of the document in which these resources have target-role=Stopped.
Result<cib::Document> with_disabled(const cib::Document& document, const std::vector<std::string>& resources);

}  // namespace relevo::manifest
