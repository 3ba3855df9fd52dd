// Updates the CIB after a node has been renamed.
#pragma once

#include <string>

#include "resmgr/edit/change.hpp"

namespace relevo::edit {

/// Errors: invalid, if `new_name` is not a host name or equals `old_name`.
Status check_new_node_name(const std::string& old_name, const std::string& new_name);

/// Replaces the name in location constraints, `#uname` rules, fencing levels and the host options of fence devices.
/// Warns about patterns and ACLs, which it cannot update. A running cluster must already know the new name.
[[nodiscard]] EditResult rename_node_references(const EditContext& context, const std::string& old_name,
                                                const std::string& new_name);

}  // namespace relevo::edit
