// The quorum options of a configuration file as `pcs quorum config` shows them.
#pragma once

#include <string>

#include "common/config/syntax.hpp"

namespace relevo::cli::quorum {

/// The options that pcs knows, sorted, then the device. What else stands in the section is left out, as there.
/// The layout of `pcs quorum config`.
[[nodiscard]] std::string config_text(const config::Section& file);

}  // namespace relevo::cli::quorum
