// Reads the undo that the resource manager plans for a user who cannot read the whole event history.
#pragma once

#include "resmgr/client/client.hpp"
#include "resmgr/events/log/undo.hpp"

namespace relevo::cli::session {

/// Converts the answer to a `plan_undo` request. Errors: invalid.
Result<events::Undo> undo_from(resmgr::UndoAnswer answer);

}  // namespace relevo::cli::session
