// A background process that restores IPv4 routes after the kernel has deleted them with an expired address.
//
// A lease expires when the cluster's daemons are dead or hung, so the daemons cannot do this themselves. The process
// exists only while a route uses a leased address as its source. There is one for each state directory.
#pragma once

#include <string>

namespace relevo::agents::ipaddr2 {

/// Starts the process if it is needed for a lease in `state_folder`. Returns the exit code for the caller.
int start_route_guard(const std::string& state_folder);

}  // namespace relevo::agents::ipaddr2
