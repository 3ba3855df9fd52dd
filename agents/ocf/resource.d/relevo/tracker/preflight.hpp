// The preflight mode of the tracker agent. The keepalived import creates such a resource for a few seconds, and its
// probe reports the problems on each node. With the parameter `ends`, the resource represents keepalived itself: the
// probe finds it running, and the cluster stops it.
#pragma once

#include "agents/lib/ocf.hpp"
#include "agents/tracker/rules.hpp"

namespace relevo::agents::tracker {

/// Returns whether the call is for a preflight resource, which has the parameter `scout`.
[[nodiscard]] bool is_preflight(const Call& call);

/// Implements the probe. It runs each check once, publishes the node attribute `vip-scout`, and returns "not running".
///
/// The attribute begins with the value of the parameter `scout`, followed by these words:
/// - `running`, `at-boot`: keepalived is running, or starts at boot.
/// - `holds:NAME`: this node has an address of the instance.
/// - `check:NAME=RESULT`, `script:NAME=RESULT`: a check or a notify script has a problem. RESULT is `fails`, `slow`,
///   `missing`, `barred` or `no-user`.
/// - `nic:NAME=OTHER.`: a tracked interface is missing. OTHER is the interface with the instance's subnet, if any.
/// - `open:NAME=PATH`: a script runs as root, and other users can modify PATH. With the parameter `secure`, such a
///   check is not run.
/// - `inspected`: the probe has examined the parameters `inspect-N` and `include-N`, which are numbered from 0.
/// - `uses:N:ACTION:LINE:FILE`: the command `inspect-N` depends on keepalived. The probe then runs no check.
/// - `include:N=exists`: the pattern `include-N` matches a file.
///
/// With the parameter `restarts`, the probe first starts keepalived again. With `ends`, it publishes nothing and
/// returns whether keepalived is running. The resource is disabled, so the cluster stops it where it is found running.
[[nodiscard]] Answer run_preflight(const Call& call, const Rules& rules);
/// Stops keepalived and disables it at boot, after recording how it was started. The active node waits briefly, so
/// that keepalived has stopped on the backup nodes and none of them takes over the addresses.
[[nodiscard]] Answer stop_keepalived(const Call& call, const Rules& rules);

}  // namespace relevo::agents::tracker
