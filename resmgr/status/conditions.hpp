// Collects the conditions of a forecast from a running cluster.
#pragma once

#include "common/io/root.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::status {

/// Returns the quorum reason with its code. The daemon of an earlier release sends only the text.
[[nodiscard]] UserMessage typed_quorum_reason(const UserMessage& reason);

/// Combines the snapshot of the resource manager with this node's cluster.conf.
[[nodiscard]] forecast::Conditions conditions_of(const resmgr::Snapshot& snapshot, const io::Root& root, LocalTime now);

}  // namespace relevo::status
