// Converts a parsed option to a field of a request.
#pragma once

#include <optional>
#include <string>

#include "cli/compat/tool/arguments.hpp"

namespace relevo::cli::pacemaker {

/// Returns the value of an option, which may be empty, or nothing if the option was not given.
[[nodiscard]] inline std::optional<std::string> option_value(const tool::Arguments& arguments,
                                                             const std::string& name) {
  return arguments.has(name) ? std::optional(arguments.value(name)) : std::nullopt;
}

}  // namespace relevo::cli::pacemaker
