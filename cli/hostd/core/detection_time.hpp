// Estimates how long the detection of a node failure takes, for the downtimes in the history.
#pragma once

#include "common/base/time.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// Returns the average time from a node failure to its detection, based on the timers in the local configuration.
[[nodiscard]] Duration detection_time(const io::Root& root);

}  // namespace relevo::cli::hostd
