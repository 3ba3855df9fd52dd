// Applies the undo patches of a history entry, to obtain the operations that revert a change.
#pragma once

#include <vector>

#include "resmgr/cib/apply.hpp"
#include "resmgr/events/log/event_log.hpp"

namespace relevo::events {

/// Returns the operations that revert `change` in `document`. Fails if one of its undo patches no longer applies.
Result<std::vector<cib::Operation>> inverse_operations(const cib::Document& document, const Entry& change);
/// Returns the document after those operations.
Result<cib::Document> reverted(const cib::Document& document, const Entry& change);
/// Reverts `change` in `document` itself, and does not validate the result. After an error, discard the document.
Status rewind(const cib::Document& document, const Entry& change);

}  // namespace relevo::events
