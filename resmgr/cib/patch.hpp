// Creates and applies CIB patches (`<diff format="2">`), and converts them into CIB operations.
// The format follows the output of crm_diff 2.1.5.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"

namespace relevo::cib {

/// Returns the patch that turns `from` into `to`, or an empty string if they are equal.
///
/// Elements are matched by name and ID, and their order is significant. If `versions` is true, the patch also covers
/// admin_epoch, epoch and num_updates. Errors: invalid (the roots have different names).
Result<std::string> difference(const pugi::xml_node& from, const pugi::xml_node& to, bool versions);

/// Applies a patch to a tree. Deleting an element that does not exist is not an error.
///
/// After an error the tree is partly modified and must be discarded.
/// Errors: not_found (the message gives the missing path), invalid.
Status apply_patch(pugi::xml_node root, const pugi::xml_node& patch);

/// Converts a patch into operations for apply(). Attributes of <cib> that the cluster maintains are omitted.
/// Errors: as for apply_patch(); also invalid if the patch names another configuration version as its source.
Result<std::vector<Operation>> patch_operations(const Document& document, const pugi::xml_node& patch);

/// Protects the operations of a patch against lost updates. Returns true if it has added a version_guard() in front.
///
/// A patch that removes an attribute, inserts between siblings or moves an element replaces whole elements with the
/// content from `document`. That would overwrite a concurrent change. The guard is therefore added if any operation
/// replaces or removes an element by its path. All releases understand the guard.
bool add_version_guard(const Document& document, std::vector<Operation>& operations);

/// Returns an operation that changes nothing, and fails with not_found once the configuration version has changed.
[[nodiscard]] Operation version_guard(const Document& document);

}  // namespace relevo::cib
