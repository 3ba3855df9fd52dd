// Gives the pure checks of a service access to the files and programs of this host.
#pragma once

#include "cli/diagnosis/doctor/parallel.hpp"
#include "common/base/time.hpp"
#include "resmgr/doctor/service_host.hpp"

namespace relevo::cli::doctor {

/// Returns the timeout for a program. It leaves time to kill the program before the deadline, after which this process
/// may exit.
[[nodiscard]] Duration program_timeout(Clock::time_point deadline);

/// Returns the functions for this host. They call `on_timeout` when they kill a program.
[[nodiscard]] relevo::doctor::ServiceHost local_service_host(Clock::time_point deadline,
                                                             std::function<void()> on_timeout);

}  // namespace relevo::cli::doctor
