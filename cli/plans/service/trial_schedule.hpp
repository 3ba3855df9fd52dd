// Gives a service the default schedule of trial starts.
#pragma once

#include "cli/plans/service/configuration.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/cib/guarded_change.hpp"

namespace relevo::cli::service {

/// Returns the operations that set relevo-trial-interval on the first unit. There are none if the administrator has
/// chosen a value, including 0, for a part of the service, for its group or clone, or in the resource defaults.
[[nodiscard]] std::vector<cib::Operation> default_trial_schedule(const cib::Document& document, const Service& service,
                                                                 LocalTime now);

}  // namespace relevo::cli::service
