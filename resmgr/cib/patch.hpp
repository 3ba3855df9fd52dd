// What turns one CIB into another, as `<diff format="2">`, and such a text carried out again. Format: outputs of
// crm_diff 2.1.5.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"

namespace relevo::cib {

/// Empty when they are equal. Elements are the same when name and id are; their order counts. `versions`: the three
/// numbers of <cib> count, too. Errors: invalid, the roots have different names.
Result<std::string> difference(const pugi::xml_node& from, const pugi::xml_node& to, bool versions);

/// Carries a patch out on a tree, which is of no use any more after an error. What it deletes need not be there.
/// Errors: not_found, with the path that it speaks of; invalid. So below.
Status apply_patch(pugi::xml_node root, const pugi::xml_node& patch);

/// The same as operations for apply(). Attributes of <cib> that the cluster writes by itself are left out.
/// Errors: also invalid when the patch was made for an older configuration.
Result<std::vector<Operation>> patch_operations(const Document& document, const pugi::xml_node& patch);

/// A patch that takes attributes away, puts something between others or moves it writes whole elements as `document`
/// has them: what somebody else changes there meanwhile would be lost. Such a list gets an operation in front that
/// fails as soon as the configuration is another; true when it did. Every release understands it.
bool guard(const Document& document, std::vector<Operation>& operations);

/// Returns an operation that changes nothing, and fails with not_found once the configuration version has changed.
[[nodiscard]] Operation version_guard(const Document& document);

}  // namespace relevo::cib
