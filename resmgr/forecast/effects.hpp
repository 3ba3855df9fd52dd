// Lists what a change or an event causes, as the difference between two forecasts.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"
#include "resmgr/forecast/forecast.hpp"

namespace relevo::forecast {

/// One start, stop, move, restart or role change of a primitive or a clone instance.
struct Change {
  std::string resource;  ///< with the instance number of a clone
  std::string from;      ///< the node before the change, or empty
  std::string to;        ///< the node after the change, or empty
  scheduler::Verdict verdict = scheduler::Verdict::leave;
  UserMessage reason{};                ///< a short phrase, which can be empty
  UserMessage details{};               ///< the nodes and roles: `n1 -> n2`, `Unpromoted -> Promoted n1`
  std::vector<std::string> parents{};  ///< the groups, clones and bundles that contain it, innermost first
  bool is_blocked = false;             ///< the change is wanted but does not happen
  bool is_held = false;                ///< `reason` is a hold, which blocks or delays the change
};

/// Returns the changes of a forecast in their order, followed by those that remain blocked.
[[nodiscard]] std::vector<Change> changes_of(const Forecast& forecast);

/// What would not happen without the change or the events.
struct Effects {
  std::vector<Change> changes;
  std::vector<UserMessage> warnings;
  Forecast outcome;  ///< the whole forecast with the change and the events
};

/// Compares the forecast for `after` and the events with that for `before`. Both have the same membership.
Result<Effects> effects_of(const cib::Document& before, const cib::Document& after, const Conditions& conditions,
                           const std::vector<SimulatedEvent>& events = {});

/// Forecasts the edits of a procedure. Each is applied when the cluster is idle after the one before.
/// The result has the changes of all edits in their order, each warning once, and the last outcome.
Result<Effects> effects_in_sequence(const cib::Document& document,
                                    const std::vector<std::vector<cib::Operation>>& edits,
                                    const Conditions& conditions);

}  // namespace relevo::forecast
