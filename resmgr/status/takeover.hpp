// The answer to "would a failover work now?" in the status views.
#pragma once

#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/io/root.hpp"
#include "resmgr/takeover/readiness.hpp"

namespace relevo::status {

/// Reads the state of the quorum device from the quorum reason of a snapshot.
[[nodiscard]] takeover::Arbiter arbiter_state(const UserMessage& quorum_reason);
/// Calls takeover::assess() with this node's cluster.conf.
/// Returns nothing in safe mode, because the configuration could crash the caller too.
[[nodiscard]] std::vector<takeover::Readiness> read_takeover_readiness(
    const cib::Document& document, const io::Root& root, LocalTime now, takeover::Arbiter arbiter,
    std::size_t work_limit = takeover::interactive_work_limit);

/// Returns the section `Failover Readiness`, with one line for each resource.
[[nodiscard]] std::string render_takeover(const std::vector<takeover::Readiness>& all);

}  // namespace relevo::status
