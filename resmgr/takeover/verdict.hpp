// The possible answers to the question whether a failover would work.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace relevo::takeover {

/// The answers, from the best to the worst.
enum class Verdict : std::uint8_t {
  ready,      ///< the resource has a target, which has passed the checks and has had a real or trial start
  unchecked,  ///< the resource has a target, but there is no evidence that it could start the resource
  blocked,    ///< the failover would not work
  unknown,    ///< the cluster is too large for the caller's limit
};

/// Returns the name of the enumerator. The names are stable, because JSON output contains them.
[[nodiscard]] inline std::string_view verdict_name(Verdict verdict) {
  constexpr std::array names{"ready", "unchecked", "blocked", "unknown"};
  return names.at(static_cast<std::size_t>(verdict));
}

}  // namespace relevo::takeover
