// Applies the ACLs of a user to the event history and to an undo.
#pragma once

#include <vector>

#include "resmgr/access/view.hpp"
#include "resmgr/events/log/undo.hpp"

namespace relevo::acls {

/// Returns the entries that the user may read.
///
/// Permissions cannot be evaluated on earlier configurations. If the ACLs can hide anything from the user, the result
/// therefore has only the objects in the current view. It has no values and no undo patches.
[[nodiscard]] std::vector<events::Entry> readable_history(const cib::Document& document, const Policy& policy,
                                                          std::vector<events::Entry> entries);

/// Like events::plan_undo(), but the operations apply to the user's view.
/// Fails with `permission` unless the user may make the whole change.
Result<events::Undo> plan_undo_for(const cib::Document& document, const Policy& policy,
                                   const std::vector<events::Entry>& history);

}  // namespace relevo::acls
