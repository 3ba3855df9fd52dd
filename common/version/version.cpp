// Formats the line for --version.
// The build writes commit.inc with write_commit.cmake.
#include "common/version/version.hpp"

#include <fmt/core.h>

namespace relevo {

std::string version_line(std::string_view program) {
  const std::string commit{
#include "common/version/commit.inc"
  };
  if (commit.empty()) return fmt::format("{} {}", program, RELEVO_VERSION);
  return fmt::format("{} {} (commit {})", program, RELEVO_VERSION, commit);
}

}  // namespace relevo
