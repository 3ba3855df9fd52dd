// The health checks of a service. They have the same syntax as those of a virtual IP.
#pragma once

#include "common/health/check.hpp"

namespace relevo::cli::service {

/// One health check of a service.
using HealthCheck = health::Check;

}  // namespace relevo::cli::service
