// Information about a host that commands use to verify their result. Items that are slow to collect must be requested.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// Adds the members `outdated`, `resolved` and `ring` to the state, and sends it.
void add_node_info(io::Loop& loop, const io::Root& root, const NodeQuery& query, NodeState state,
                   const Respond<NodeState>& respond);

/// Replies with the status report of the membership daemon, or with an empty object if that does not answer in time.
void report_membership(io::Loop& loop, const io::Root& root, const Responder& responder);

}  // namespace relevo::cli::hostd
