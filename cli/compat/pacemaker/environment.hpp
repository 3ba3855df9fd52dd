// Reads the environment variables in which agents pass their context to the tools.
#pragma once

#include <cstdlib>
#include <string>

namespace relevo::cli::pacemaker {

/// Returns an environment variable, or an empty string if it is not set.
[[nodiscard]] inline std::string environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

}  // namespace relevo::cli::pacemaker
