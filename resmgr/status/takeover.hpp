// The answer to "would a failover work now?" in the status views.
#pragma once

#include <string>
#include <vector>

#include "resmgr/forecast/readiness.hpp"

namespace relevo::status {

/// Calls forecast::assess(). Returns nothing in safe mode, because the configuration could crash the caller too.
[[nodiscard]] std::vector<forecast::Readiness> read_takeover_readiness(
    const cib::Document& document, const forecast::Conditions& conditions,
    std::size_t work_limit = forecast::interactive_work_limit);

/// Returns the section `Failover Readiness`, with one line for each resource.
[[nodiscard]] std::string render_takeover(const std::vector<forecast::Readiness>& all);

}  // namespace relevo::status
