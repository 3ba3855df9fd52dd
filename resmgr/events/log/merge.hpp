// Synchronizes the event history between hosts. They compare a digest of each hour and merge the hours that differ.
// All hosts merge by the same rules, so the result does not depend on which host was offline or on the order of merges.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "common/base/time.hpp"

namespace relevo::events {

/// A summary of one host's history.
struct LogSummary {
  std::int64_t since = 0;                     ///< seconds since 1970; older entries may have been removed
  std::map<std::int64_t, std::string> hours;  ///< a digest for each hour that has entries, by hours since 1970
};
/// Returns the summary of the history `text`.
[[nodiscard]] LogSummary summarize(std::string_view text, WallTime now);

/// The lines to send to another host.
struct LogDelta {
  std::string text;
  bool has_more = false;  ///< more hours differ than fit into `text`
};
/// Returns the lines of `own` for the hours whose digest differs from that in `theirs`.
/// The newest hours are selected first, up to `max_bytes` bytes. At least one differing hour is returned, whatever its
/// size.
[[nodiscard]] LogDelta delta_for(std::string_view own, const LogSummary& theirs, std::size_t max_bytes, WallTime now);

/// Merges two histories, keeping each event and each change once. Returns `own` unchanged if there is nothing new.
/// Events of the first release have no mark. They count as equal if they have the same text and are within a minute.
/// If only one copy of an entry has codes, the merged line has them.
[[nodiscard]] std::string merge(std::string_view own, std::string_view theirs);

/// apply_retention() removes no entry from a history that is within this size and this age.
inline constexpr std::size_t max_log_size = 20U << 20;
inline constexpr std::int64_t kept_seconds = std::int64_t{30} * 24 * 3600;

/// Applies the retention limits and returns the part to keep. A history above 20 MiB is cut to 15 MiB. Entries older
/// than 30 days are removed, except that the last 4 MiB are always kept.
[[nodiscard]] std::string_view apply_retention(std::string_view text, WallTime now);

}  // namespace relevo::events
