// The result of a simulation: the violations that the checks found, and counters that show what was exercised.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/time.hpp"
#include "tests/sim/cluster/step.hpp"

namespace relevo::sim {

/// The properties that the simulator checks. docs/TESTING.md defines each one.
enum class Check {
  active_twice,
  two_primaries,
  healthy_node_fenced,
  double_fence,
  fence_loop,
  fence_without_quorum,
  start_during_fence,
  start_before_unfencing,
  needless_stop,
  false_failure,
  lost_change,
  not_settled,
  states_differ,
  controller_bug,
  unsafe_plan,
  explain_differs,
  healthy_node_reset,
  stale_cache,
  needless_standby,
  dc_in_safe_mode,
  forecast_differs,
  no_recovery,
  late_answer,
  two_holders,
  stale_holder,
  left_off,
};

/// The names on the command line and in the output, in the order of `Check`.
inline constexpr std::array<std::string_view, 26> check_names{
    "active-twice",        "two-primaries",
    "healthy-node-fenced", "double-fence",
    "fence-loop",          "fence-without-quorum",
    "start-during-fence",  "start-before-unfencing",
    "needless-stop",       "false-failure",
    "lost-change",         "not-settled",
    "states-differ",       "controller-bug",
    "unsafe-plan",         "explain-differs",
    "healthy-node-reset",  "stale-cache",
    "needless-standby",    "dc-in-safe-mode",
    "forecast-differs",    "no-recovery",
    "late-answer",         "two-holders",
    "stale-holder",        "left-off",
};

[[nodiscard]] inline std::string_view name_of(Check check) { return check_names.at(static_cast<std::size_t>(check)); }

struct Violation {
  Check check;
  Instant at;
  std::string message;
};

/// How often each event occurred, by its description. The keys are string literals.
using Counters = std::map<std::string_view, std::uint64_t>;

/// The counter of the forecasts that name the wrong one of several nodes with the same score.
inline constexpr std::string_view unforeseen_ties = "forecasts that break a tie in another way";
/// The counter of VoteChecker::Verdict::remaining_risk.
inline constexpr std::string_view remaining_risks = "episodes in which both nodes won after the store lost a claim";

struct Report {
  std::optional<Violation> violation;  ///< the first one that was not ignored; it ends the run
  std::map<Check, std::uint64_t> ignored;
  Counters counters;
  std::vector<Step> steps;  ///< what the run did, for a scenario file
  Duration simulated{0};
  std::uint64_t trace_digest = 0xcbf29ce484222325ULL;
};

}  // namespace relevo::sim
