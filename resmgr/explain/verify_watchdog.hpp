// Finds the settings that weaken watchdog fencing, or that depend on it while it is disabled.
#pragma once

#include <vector>

#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::explain {

/// Returns one warning for each such setting. Only the CIB of a running cluster shows grades and disks.
[[nodiscard]] std::vector<UserMessage> watchdog_warnings(const cib::Document& document, bool is_live);

}  // namespace relevo::explain
