// Completes the operands and the option values of `relevo service`.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::cli::pcs {

/// Returns the words that can follow. `typed` has the subcommand and the later words that are not options, and is not
/// empty. `option` is the word before the cursor if that is an option.
[[nodiscard]] std::vector<std::string> service_candidates(const cib::Document& document,
                                                          const std::vector<std::string>& typed,
                                                          const std::string& option);

}  // namespace relevo::cli::pcs
