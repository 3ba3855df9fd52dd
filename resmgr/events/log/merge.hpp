// Merges the event histories of two hosts, and applies the retention limits. hour_index.hpp finds what to merge.
// All hosts merge by the same rules, so the result does not depend on which host was offline or on the order of merges.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/time.hpp"

namespace relevo::events {

/// Events without a mark count as equal if they are at most this far apart.
inline constexpr std::int64_t match_seconds = 60;

/// Merges two histories, keeping each event and each change once. Returns `own` unchanged if there is nothing new.
/// Events of the first release have no mark. They count as equal if they have the same text and are within a minute.
/// If only one copy of an entry has codes, the merged line has them.
[[nodiscard]] std::string merge(std::string_view own, std::string_view theirs);

/// apply_retention() removes no entry from a history that is within this size and this age.
inline constexpr std::size_t max_log_size = 20U << 20;
inline constexpr std::int64_t kept_seconds = std::int64_t{30} * 24 * 3600;
/// The size to which it cuts a larger history, and the size that it keeps whatever the age of the entries.
inline constexpr std::size_t trimmed_log_size = 15U << 20, min_kept_size = 4U << 20;

/// Applies the retention limits and returns the part to keep. A history above 20 MiB is cut to 15 MiB. Entries older
/// than 30 days are removed, except that the last 4 MiB are always kept.
[[nodiscard]] std::string_view apply_retention(std::string_view text, WallTime now);

}  // namespace relevo::events
