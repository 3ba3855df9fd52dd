// Decides when the answer is computed again.
#include "resmgr/controller/node/serving_check.hpp"

#include <algorithm>

#include "resmgr/takeover/serving.hpp"

namespace relevo::controller {

void ServingCheck::update(const NodeView& node, Instant now, WallTime wall) {
  const auto& replica = node.replica;
  is_stale_ = false;
  // Without these, the number of votes decides every split.
  if (!replica.quorum().two_node && !replica.quorum().device_configured) return;
  if (!node.sync.is_synced() || node.in_safe_mode) return;
  if (version_ == replica.cib().version() && !(changes_at_ && wall >= *changes_at_)) return;
  // A failed check counts against this node only if it passes on the active node. That comparison needs the results of
  // both nodes, so keep the previous value while a lost node is waiting to be fenced.
  const auto is_lost = [&](const auto& entry) { return replica.is_unclean_and_silent(entry.first); };
  if (version_ && replica.is_fencing_enabled() && std::ranges::any_of(replica.names(), is_lost)) return;
  // A command that waits for an idle cluster, such as `node standby --wait`, must find its effect complete.
  is_stale_ = now < next_reading_ && !replica.is_idle();
  if (is_stale_) return;
  const auto cluster = scheduler::read_cluster_state(replica.cib(), wall, node.utc_offset);
  const auto self = scheduler::find_node(cluster, node.name());
  can_serve_ = !self || takeover::can_serve(cluster, *self);
  version_ = replica.cib().version();
  changes_at_ = cluster.changes_at;
  // The first part is shorter than the detection of a split. The second keeps a large cluster responsive.
  next_reading_ = now + std::chrono::milliseconds(200 + 2 * cluster.resources.size());
}

}  // namespace relevo::controller
