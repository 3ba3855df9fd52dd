// Decides whether the ACLs allow a request of a restricted user. A refusal has the kind `permission`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "resmgr/access/view.hpp"
#include "resmgr/cib/apply.hpp"

namespace relevo::acls {

/// Requires read access to any element.
Status check_read(const cib::Document& document, const Policy& policy);
/// Requires Policy::hides_nothing().
Status check_read_all(const cib::Document& document, const Policy& policy);
/// Requires write access to /cib.
Status check_write_cib(const cib::Document& document, const Policy& policy);
/// Requires write access to a resource and its members. An empty name means all resources.
Status check_write_resource(const cib::Document& document, const Policy& policy, std::string_view resource);
/// Requires write access to the `nvpair` of a transient node attribute. An absent `value` means removal.
Status check_write_attribute(const cib::Document& document, const Policy& policy, const std::string& node,
                             const std::string& name, const std::optional<std::string>& value);

/// Applies a change to the user's view, checks its effect, and returns a change with that effect on the whole CIB.
///
/// The user's operations never run on hidden elements, so their result reveals no hidden value. The returned change
/// starts with a version guard. It fails with not_found if the CIB has changed since this check.
Result<cib::Change> authorize_change(const cib::Document& document, const Policy& policy, cib::Change change);

}  // namespace relevo::acls
