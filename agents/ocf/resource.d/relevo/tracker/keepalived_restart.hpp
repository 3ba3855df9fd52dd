// Lets a failed take-over start keepalived again in the way that it ran before.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::agents::tracker {

/// Saves in `folder` how the running keepalived was started, and whether it starts at boot.
Status record_keepalived(const std::string& folder);

/// Starts and enables keepalived as recorded, and waits briefly until it runs. Does nothing without a record.
void restart_keepalived(const std::string& folder);

}  // namespace relevo::agents::tracker
