// Compares checksums of the replicated state and sends Resync.
#include "resmgr/controller/node/divergence_check.hpp"

#include "common/message/codes/event.hpp"

namespace relevo::controller {
namespace {
/// A difference that a sync does not repair must not keep the cluster in sync rounds all the time.
constexpr auto resync_spacing = std::chrono::seconds(5);
}  // namespace

void DivergenceCheck::send_checksum(Duration batching_time, const NodeView& node, Turn& turn) {
  constexpr int idle_factor = 20;
  const auto& replica = node.replica;
  if (!is_comparable_ || !replica.is_idle() || !idle_since_ || turn.now < *idle_since_ + idle_factor * batching_time)
    return;
  idle_since_.reset();
  node.send(Checksum{replica.position(), replica.digest()}, turn);
}

void DivergenceCheck::on_checksum(const groups::Member& from, const Checksum& checksum, const NodeView& node,
                                  Turn& turn) {
  const auto& replica = node.replica;
  if (!node.sync.is_synced() || !replica.follows(from) || checksum.position != replica.position()) return;
  if (!is_comparable_ || checksum.digest == replica.digest()) return;
  turn.say(Level::error, msg::event::status_differs(replica.name_of(from.node)));
  request_resync(node, turn);
}

void DivergenceCheck::request_resync(const NodeView& node, Turn& turn) {
  if (last_resync_ && turn.now <= *last_resync_ + resync_spacing) return;
  last_resync_ = turn.now;
  node.send(Resync{}, turn);
}

}  // namespace relevo::controller
