// The load balancer mode of the tracker agent, which runs keepalived as a cluster resource without VRRP.
// The keepalived import uses it because Relevo replaces only the virtual IPs, not the load balancing.
#pragma once

#include "agents/lib/ocf.hpp"

namespace relevo::agents::tracker {

/// Returns whether the call is for the load balancer resource. The test uses the resource name, so that a stop also
/// works when the cluster no longer has the resource's parameters.
[[nodiscard]] bool is_balancer(const Call& call);

/// Starts keepalived with the configuration in the parameter `balancing`, or reloads the one that the agent started.
/// If a keepalived with `--check` already runs outside the cluster, it is left unchanged and the start succeeds.
[[nodiscard]] Answer start_balancing(const Call& call);
/// Stops the keepalived that the agent started, unless the resource is restarting only to change its configuration.
[[nodiscard]] Answer stop_balancing(const Call& call);
/// Implements the monitor action.
[[nodiscard]] Answer monitor_balancing(const Call& call);

}  // namespace relevo::agents::tracker
