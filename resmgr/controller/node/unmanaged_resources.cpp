// Updates the list of unmanaged resources and reports it to the daemon.
#include "resmgr/controller/node/unmanaged_resources.hpp"

#include "resmgr/controller/sync/disks.hpp"

namespace relevo::controller {

void UnmanagedResources::update(bool actives_changed, const NodeView& node, Turn& turn) {
  const std::pair configuration(node.replica.lineage(), on_disk(node.replica.cib().version()));
  // Finding the unmanaged resources evaluates the configuration, so safe mode keeps the previous process's result.
  if (!node.in_safe_mode && (actives_changed || searched_in_ != configuration)) {
    searched_in_ = configuration;
    auto found = unmanaged_resources(node.local_view(turn.wall));
    if (std::exchange(names_, found) != found) is_reported_ = false;
  }
  if (node.sync.is_synced() && !std::exchange(is_reported_, true)) turn.out.unmanaged = names_;
}

}  // namespace relevo::controller
