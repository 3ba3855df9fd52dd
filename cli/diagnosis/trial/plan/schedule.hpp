// Decides when a node repeats a trial, and how many trials it runs at once.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "resmgr/takeover/observations.hpp"

namespace relevo::cli::trial {

/// How long the files of a service must be unchanged before a scheduled trial. A trial in the middle of a deployment
/// would fail, and raise a false alarm.
inline constexpr std::chrono::seconds quiet_period{30};

/// What a node knows about one resource of a trial. All times are in seconds since 1970.
struct PartHistory {
  takeover::StartEvidence evidence{};
  std::int64_t tried_at = 0, changed_at = 0;
  std::uint32_t attempts = 0;  ///< the trials since the latest change or success
};

/// When the next trial of a service is due. Neither time is within a quiet period.
struct DueTimes {
  std::int64_t periodic = 0;              ///< after the interval
  std::optional<std::int64_t> renewal{};  ///< after a change, or after a trial that did not pass
};
/// `parts` are the resources that the trial would start. The delay of a renewal doubles with each attempt, up to the
/// interval, so that a service that can never pass costs little.
[[nodiscard]] DueTimes due_times(const std::vector<PartHistory>& parts, std::chrono::seconds interval,
                                 std::int64_t now);

/// Returns how many of `count` trials may run at once. They share `memory`, in bytes, in equal parts.
[[nodiscard]] std::size_t overlap_of(std::size_t count, std::uint64_t memory);

}  // namespace relevo::cli::trial
