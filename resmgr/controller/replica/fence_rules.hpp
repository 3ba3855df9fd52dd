// Rules that relate a fence entry to the calls and the nodes that it affects.
#pragma once

#include "resmgr/controller/replica/fences.hpp"
#include "resmgr/executor/operation.hpp"

namespace relevo::controller {

/// Returns whether the call and the fence entry have different target nodes.
///
/// Each partition numbers its own fences. After a merge, the number of a call can belong to another node's fence.
[[nodiscard]] inline bool has_other_target(const executor::Operation& call, const FenceEntry& entry) {
  const auto target = call.meta.find("target");
  return target != call.meta.end() && target->second != entry.record.target;
}

/// Returns whether the target must be unfenced again when it rejoins, although the fence has failed.
/// A device may have cut the node off from its storage, and then failed to answer.
[[nodiscard]] inline bool may_have_cut_storage(const FenceEntry& entry) {
  return entry.planned && entry.dispatched && entry.record.state == model::FenceState::failed;
}

}  // namespace relevo::controller
