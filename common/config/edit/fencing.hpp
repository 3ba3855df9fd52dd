// Edits the `fencing` section in the text of cluster.conf. All other lines, including comments, are preserved.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::config {

/// Sets an option, or removes it if `value` is empty. It creates the section if necessary. Errors: a syntax error.
Result<std::string> set_fencing_option(std::string_view text, const std::string& name, const std::string& value);
/// Enables watchdog fencing, or removes the whole section so that earlier releases can read the file.
Result<std::string> set_watchdog_fencing(std::string_view text, bool enabled);

}  // namespace relevo::config
