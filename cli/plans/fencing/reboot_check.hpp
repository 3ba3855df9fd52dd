// Forecasts the test of fencing, which puts a node in standby and then reboots it.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::cli::fencing_plan {

/// Fails if the standby or the absence of the node would cost quorum, or would leave a resource that is now running
/// without an active or a promoted instance.
Status check_reboot_keeps_services(const cib::Document& document, const forecast::Conditions& conditions,
                                   const std::string& node);

}  // namespace relevo::cli::fencing_plan
