// The agent's other face, which an import sets up for some seconds: each server tells what stands in the import's way
// there. With the parameter `ends` it is keepalived as a service, which the cluster finds running and ends.
#pragma once

#include "agents/lib/ocf.hpp"
#include "agents/tracker/rules.hpp"

namespace relevo::agents::tracker {

/// Whether the resource is this one: its parameter `scout` is the word that its report begins with.
[[nodiscard]] bool is_scout(const Call& call);

/// Publishes `vip-scout`: the word, then `check:NAME=RESULT`, `script:NAME=RESULT` and `nic:NAME=OTHER` for what is not
/// well, `running` and `at-boot` of keepalived. RESULT: fails, slow, missing, barred, no-user. `open:NAME=PATH`: root
/// runs it, and others may change that path; with the parameter `secure` it is not tried. Else each check runs once.
/// Only what `ends` keepalived is ever found running: what the cluster finds and nobody wants, it stops.
[[nodiscard]] Answer look_around(const Call& call, const Rules& rules);
/// Ends it and keeps it from starting at boot. The server that has the addresses waits until the others are done, so
/// that none of them takes the addresses for a moment.
[[nodiscard]] Answer end_keepalived(const Call& call, const Rules& rules);

}  // namespace relevo::agents::tracker
