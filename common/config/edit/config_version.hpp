// Sets `config_version` in the text of cluster.conf. All other lines, including comments, are preserved.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::config {

/// Replaces each `config_version` line, and returns the new text. If there is none, the option becomes the first
/// line of the totem section. A text without a totem section is returned unchanged. Errors: a syntax error.
Result<std::string> set_config_version(std::string_view text, std::uint64_t version);

}  // namespace relevo::config
