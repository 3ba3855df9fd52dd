// The takeover checks of one resource, as a set of flags.
#pragma once

#include <cstdint>

namespace relevo::takeover {

/// A combination of the constants in the namespace `check`.
using Checks = std::uint32_t;

/// Other nodes read these numbers, so they must not change.
namespace check {
inline constexpr Checks installation = 1U << 0U;   ///< the agent, unit or init script exists
inline constexpr Checks unit_settings = 1U << 1U;  ///< the accounts, paths, conditions and required units of a unit
inline constexpr Checks programs = 1U << 2U;       ///< the programs of a unit, with their interpreters and libraries
inline constexpr Checks validation = 1U << 3U;     ///< the agent's validate-all
inline constexpr Checks interface = 1U << 4U;      ///< an interface fits the virtual IP
inline constexpr Checks files = 1U << 5U;          ///< the files in parameters and arguments exist
inline constexpr Checks configuration = 1U << 6U;  ///< the service's configuration test, or the check command
inline constexpr Checks ports = 1U << 7U;          ///< no other program uses a port of the resource
/// Always omitted, so that earlier releases list it as not checked. observations.hpp has the real and trial starts.
inline constexpr Checks trial_start = 1U << 8U;
inline constexpr Checks all = (trial_start << 1U) - 1;
}  // namespace check

/// Which checks a node has made for a resource. A check that is in neither set does not apply.
struct Coverage {
  Checks made = 0;  ///< 0 in the results of an earlier release
  /// A node always lists `ports` here if it applies, because that check needs the sockets of two nodes.
  Checks omitted = 0;
  /// A check has failed for lack of something that the node gets only during a failover, such as a file system.
  bool is_inconclusive = false;

  /// Moves the checks to `made`.
  void add(Checks checks) {
    made |= checks;
    omitted &= ~checks;
  }
  /// Moves the checks to `omitted`.
  void omit(Checks checks) {
    omitted |= checks;
    made &= ~checks;
  }
  /// Omits the checks, and marks the result as inconclusive.
  void defer(Checks checks) {
    omit(checks);
    is_inconclusive = true;
  }
  bool operator==(const Coverage&) const = default;
};

}  // namespace relevo::takeover
