// A histogram of durations, as the metrics report them for operations and failovers.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace relevo::model {

struct DurationHistogram {
  /// The upper bounds of the buckets. The resource manager sends only the counts, so the bounds must not change.
  static constexpr std::array<std::int64_t, 12> bounds_ms{50,   100,    250,    500,    1000,    2500,
                                                          5000, 10'000, 30'000, 60'000, 120'000, 300'000};

  std::array<std::uint64_t, bounds_ms.size()> buckets{};  ///< how many durations were at most the bound
  std::uint64_t count = 0;
  std::int64_t sum_ms = 0;

  /// Counts one duration.
  void add(std::int64_t milliseconds) {
    for (std::size_t i = 0; i < buckets.size(); ++i)
      if (milliseconds <= bounds_ms[i]) ++buckets[i];
    ++count;
    sum_ms += milliseconds;
  }
};

}  // namespace relevo::model
