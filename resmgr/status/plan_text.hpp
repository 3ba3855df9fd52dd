// Describes what a change would do, before it is made.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/forecast/effects.hpp"

namespace relevo::status {

/// Describes the change of one instance with its reason, such as `move VIP from n1 to n2  (n1 is in standby)`.
[[nodiscard]] UserMessage change_message(const forecast::Change& change);

/// Returns one line for each resource that would start, stop, move or restart, followed by the warnings.
[[nodiscard]] std::string effects_text(const forecast::Effects& effects);

/// Returns effects_text() for a change of the CIB from `before` to `after`.
Result<std::string> plan_difference(const cib::Document& before, const cib::Document& after,
                                    const forecast::Conditions& conditions);

}  // namespace relevo::status
