// What the status and the history say about temporary settings whose owner is gone.
#pragma once

#include "resmgr/temporary/owners.hpp"

namespace relevo::temporary {

/// Returns the one command that reverts the settings, or that must precede their revert.
[[nodiscard]] std::string revert_command(const Holding& holding);
/// Returns the warning for the status, which names `command`. It is empty while the owner is running.
[[nodiscard]] UserMessage status_warning(const Holding& holding, const std::string& command);
/// Returns the event for a revert by the cluster.
[[nodiscard]] UserMessage revert_event(const Holding& holding);

}  // namespace relevo::temporary
