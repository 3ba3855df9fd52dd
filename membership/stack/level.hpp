// The protocol level, a version number that a release may raise. A cluster uses the lowest level of its members.
// docs/internals/releases.md describes what to do when a message changes.
#pragma once

#include <cstdint>

namespace relevo::stack {

/// The level of this release.
/// - 0: release 6fc7e33. It announces no level, and rejects a message that is longer than expected.
/// - 1: ignores any bytes after the fields that it knows.
constexpr std::uint8_t own_level = 1;
/// The lowest level with which this release runs in one cluster.
constexpr std::uint8_t oldest_supported_level = 1;

/// Returns whether releases of these levels may run in one cluster. Each level is tested only with the previous one.
constexpr bool are_compatible(unsigned a, unsigned b) {
  return a == b || ((a < b ? b - a : a - b) == 1 && (a < b ? a : b) >= oldest_supported_level);
}

}  // namespace relevo::stack
