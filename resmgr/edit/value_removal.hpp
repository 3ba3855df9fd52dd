// Removes a value that the user names, as in `NAME=` or `property unset NAME`.
// Like pcs, such a command changes only one set. The other sets may belong to another tool or administrator.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// Returns the nvpairs to remove for a setting. `names` has the name of the setting, and its aliases if it has any.
///
/// The nvpairs are from the first of the owner's sets with this tag that has the setting. `cib-bootstrap-options`
/// counts as the first set, and sets with a rule are skipped. Adds a warning for each other set that keeps a value,
/// and a warning if the nvpairs are not from the first set.
[[nodiscard]] std::vector<pugi::xml_node> pairs_to_remove(const pugi::xml_node& owner, const char* tag,
                                                          const std::vector<std::string>& names, EditResult& change);

/// Returns the operations that remove these nvpairs from a section of the CIB.
[[nodiscard]] std::vector<cib::Operation> removal_operations(const std::string& section,
                                                             const std::vector<pugi::xml_node>& pairs);

/// Works like update_block(), but an empty value removes only the nvpairs that pairs_to_remove() returns.
void update_values(const Draft& draft, pugi::xml_node owner, const char* tag, const Pairs& pairs, EditResult& change);

}  // namespace relevo::edit
