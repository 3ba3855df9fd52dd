// The lease guard: a process that enforces the leases of addresses whose lifetime in the kernel is longer.
#pragma once

#include <string>

namespace relevo::agents::ipaddr2 {

/// Reads leases from standard input (common/net/guarded_lease.hpp), and removes each address when its lease ends.
/// When the resource manager closes the socket or crashes, hands the leases back to the kernel and returns.
/// With a rule for a node that is cut off (cut_off_guard.hpp), it first waits until the kernel has ended them.
int run_lease_guard(const std::string& state_folder);

}  // namespace relevo::agents::ipaddr2
