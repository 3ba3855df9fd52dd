// Restores the storage access of one of two nodes that its peer may have fenced without notice (rule P13 in
// docs/internals/safety.md).
//
// A node learns of its own fence only from the process that ran it. If that process is gone, the node still counts as
// unfenced, and all its starts fail. A transient attribute records this doubt. It has no effect until a start fails,
// because most doubts are unfounded, and an unfencing restarts the node's resources.
#pragma once

#include "resmgr/controller/replica/two_node_state.hpp"

namespace relevo::controller {

/// Records the doubt if the only member has an unclean peer that may be acting alone.
void doubt_storage_access(SharedCib& cib, const NodeTable& nodes, const Partition& partition, bool peer_may_act);

/// Removes the doubts about a process that is a member again. It would have brought the record of its fence.
void resolve_storage_doubts(SharedCib& cib, const NodeTable& nodes);

/// Requests a new unfencing of a node with a doubt, if this result is a failed start or promotion.
void act_on_storage_doubt(SharedCib& cib, const NodeTable& nodes, NodeId node, const executor::OperationResult& result);

/// Returns whether the node has a doubt.
[[nodiscard]] bool has_storage_doubt(const cib::Document& cib, std::string_view uuid);

/// Removes the node's doubt.
void end_storage_doubt(SharedCib& cib, const NodeTable& nodes, NodeId node);

}  // namespace relevo::controller
