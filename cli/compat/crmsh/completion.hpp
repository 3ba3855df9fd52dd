// Tab completion at the crm prompt: commands, and the current names of resources and nodes.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::cli::crmsh {

/// Returns the words that are possible at the end of the line `prefix`. The caller filters them by the typed prefix.
/// `level` is empty at the top level. If `document` is null, no names from the CIB are offered.
[[nodiscard]] std::vector<std::string> candidates(const std::string& prefix, const std::string& level,
                                                  const cib::Document* document);

}  // namespace relevo::cli::crmsh
