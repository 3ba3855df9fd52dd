// The quorum options of a configuration file as `pcs quorum config` shows them.
#pragma once

#include <string>

#include "common/config/syntax.hpp"

namespace relevo::cli::reports {

/// Returns the quorum options that pcs supports, sorted by name, followed by the quorum device. Like pcs, it omits all
/// other options.
[[nodiscard]] std::string quorum_config_text(const config::Section& file);

}  // namespace relevo::cli::reports
