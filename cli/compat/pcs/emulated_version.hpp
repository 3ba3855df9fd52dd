// Selects the pcs release whose text output and version number Relevo reproduces.
#pragma once

#include <string_view>

#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Returns whether RELEVO_PCS_VERSION selects pcs 0.12. The default is 0.11. Both accept the old and the new syntax.
[[nodiscard]] bool emulates_pcs_0_12();

/// Returns the version that `pcs --version` prints.
[[nodiscard]] std::string_view emulated_version();

/// Errors: invalid, if RELEVO_PCS_VERSION names a series other than 0.11 and 0.12.
Status check_emulated_version();

}  // namespace relevo::cli::pcs
