// Updates the list of unmanaged resources and reports it to the daemon.
#include "resmgr/controller/node/unmanaged_resources.hpp"

#include <fmt/format.h>

#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/sync/disks.hpp"
#include "resmgr/model/unmanaged_attribute.hpp"

namespace relevo::controller {

void UnmanagedResources::search(const NodeView& node, WallTime now) {
  const bool has_actives = node.local.has_actives();
  evaluated_at_ = has_actives ? std::optional(now) : std::nullopt;
  management_ = {};
  std::set<std::string> found;
  if (has_actives && may_be_unmanaged(node.replica.cib())) {
    const auto view = node.local_view(now);
    management_ = read_management(view);
    for (const auto& active : view.actives)
      if (!management_.is_managed(active.resource)) found.insert(active.resource);
  }
  if (std::exchange(names_, found) != found) is_reported_ = false;
}

bool UnmanagedResources::is_cache_current(const NodeView& node, WallTime now) const {
  if (node.in_safe_mode) return true;
  UnmanagedResources fresh;
  fresh.search(node, now);
  return fresh.names_ == names_;
}

bool UnmanagedResources::has_expired(WallTime now) const {
  // A clock that is set backward also invalidates the result, because a maintenance window may apply again.
  return evaluated_at_ && (now < *evaluated_at_ || (management_.changes_at && now >= *management_.changes_at));
}

void UnmanagedResources::update(const ActiveChanges& changes, const NodeView& node, Turn& turn) {
  // Finding the unmanaged resources evaluates the configuration, so safe mode keeps the previous process's result.
  if (!node.in_safe_mode) {
    const auto& cib = node.replica.cib();
    const Inputs inputs{node.replica.lineage(), on_disk(cib.version()),
                        attributes::transient(cib, node.uuid(), "maintenance"), node.utc_offset};
    if (searched_in_ != inputs || has_expired(turn.wall) || (!changes.empty() && evaluated_at_ != turn.wall))
      search(node, turn.wall);
    searched_in_ = inputs;
    for (const auto& [resource, operation] : changes) {
      const bool is_unmanaged = node.local.is_active(resource) && !management_.is_managed(resource);
      if (is_unmanaged ? names_.insert(resource).second : names_.erase(resource) > 0) is_reported_ = false;
    }
  }
  if (node.sync.is_synced() && !std::exchange(is_reported_, true)) turn.out.unmanaged = names_;
}

// The write is sent in the step that applies the change of the configuration. It thus precedes this node's confirmation
// of that change, and the cluster has the list when the administrator's command returns.
void UnmanagedResources::publish(const NodeView& node, OwnAttributes& own_attributes) const {
  if (!node.sync.is_synced()) return;
  const std::string attribute(model::unmanaged_resources_attribute);
  std::optional<std::string> list;
  // With fencing, the resources of a lost node wait for its fence, whether they are managed or not.
  if (!names_.empty() && !node.replica.is_fencing_enabled() && node.replica.level() >= recovery_level)
    list = fmt::format("{}", fmt::join(names_, " "));
  if (own_attributes.value(attribute) != list) own_attributes.write(attribute, list);
}

}  // namespace relevo::controller
