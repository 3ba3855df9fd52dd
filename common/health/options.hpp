// The options of a health check. They precede its type, because all text after `command` belongs to the shell.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::health {

/// The HTTP statuses from `first` to `last`.
struct StatusRange {
  std::uint16_t first = 0, last = 0;
  auto operator<=>(const StatusRange&) const = default;
};

inline constexpr StatusRange any_status{100, 999}, default_statuses{200, 399};
inline constexpr std::chrono::milliseconds min_check_time{100}, max_check_time{3'600'000};
inline constexpr std::uint32_t max_check_count = 100;

/// An option that is zero or empty is not set. The defaults differ between services and virtual IPs.
struct Options {
  std::chrono::milliseconds interval{0}, timeout{0};
  std::uint32_t fall = 0, rise = 0;  ///< the consecutive failures or successes that change the result
  std::vector<StatusRange> statuses{};

  /// Returns whether an HTTP response with this status passes.
  [[nodiscard]] bool accepts_status(std::uint64_t status) const;
  bool operator==(const Options&) const = default;
};

/// Returns whether the word has the form `NAME=VALUE` with the name of an option.
[[nodiscard]] bool is_option(std::string_view word);
/// Returns the text of a check from its type on. It skips every leading word that has an equals sign.
[[nodiscard]] std::string_view without_options(std::string_view text);
/// Parses the words that without_options() skips. The statuses are sorted and merged. Errors: invalid.
[[nodiscard]] Result<Options> parse_options(std::string_view text);
/// Returns the canonical text of the options that are set. Each is followed by a space.
[[nodiscard]] std::string options_text(const Options& options);

}  // namespace relevo::health
