// Warns before a planned move takes a virtual IP to a node that cannot get the provider's traffic.
#pragma once

#include <vector>

#include "cli/session/session.hpp"
#include "resmgr/forecast/simulated_event.hpp"

namespace relevo::cli::session {

/// Forecasts `operations` and `events`. Each node that would get an address then asks its provider, and this waits a
/// few seconds for the answers. Prints the warnings of forecast::stranding_warnings().
///
/// It never fails, and does nothing in a cluster without such an address. The session's document stays valid.
void warn_about_stranding(Session& session, const std::vector<cib::Operation>& operations,
                          const std::vector<forecast::SimulatedEvent>& events = {});

}  // namespace relevo::cli::session
