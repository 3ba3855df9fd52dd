// Updates the list of unmanaged resources and reports it to the daemon.
#include "resmgr/controller/node/unmanaged_resources.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/sync/disks.hpp"
#include "resmgr/model/unmanaged_attribute.hpp"
#include "resmgr/scheduler/holds/absent_nodes.hpp"

namespace relevo::controller {
namespace {

/// With fencing, the resources of a lost node wait for its fence, whether they are managed or not.
bool needs_list(const Replica& replica) { return !replica.is_fencing_enabled(); }

}  // namespace

void UnmanagedResources::restore(const RestartState& previous, bool has_crashed) {
  names_ = previous.unmanaged;
  if (!has_crashed || !previous.attributes) return;
  is_restored_ = true;
  const auto found = previous.attributes->find("maintenance");
  was_in_maintenance_ = found != previous.attributes->end() && parse_bool(found->second).value_or(false);
}

void UnmanagedResources::search(const NodeView& node, WallTime now) {
  const bool knows_previous_state = std::exchange(is_restored_, false) || evaluated_at_.has_value();
  // The other nodes hold all resources of a lost node that a rule can put in maintenance mode.
  const bool is_expected = has_expired(now) && scheduler::is_node_in_maintenance(node.replica.cib(), node.uuid());
  const bool has_actives = node.local.has_actives();
  evaluated_at_ = has_actives ? std::optional(now) : std::nullopt;
  const auto before = std::exchange(management_, {});
  auto obsolete = all_names();
  if (has_actives && (was_in_maintenance_ || may_be_unmanaged(node.replica.cib()))) {
    const auto view = node.local_view(now);
    management_ = was_in_maintenance_ ? Management{.configured = {}, .manages_others = false} : read_management(view);
    for (const auto& active : view.actives) {
      if (management_.is_managed(active.resource)) continue;
      obsolete.erase(active.resource);
      add(active.resource, knows_previous_state && !is_expected && before.is_managed(active.resource), node);
    }
  }
  for (const auto& name : obsolete) remove(name);
}

void UnmanagedResources::add(const std::string& name, bool was_managed, const NodeView& node) {
  if (names_.contains(name) || unconfirmed_.contains(name)) return;
  // A DC starts only the resources that it regards as managed.
  if (!node.replica.is_fencing_enabled() && (was_managed || node.local.is_in_flight(name, "start")))
    unconfirmed_.insert(name);
  else
    keep(name);
}

void UnmanagedResources::keep(const std::string& name) {
  names_.insert(name);
  is_reported_ = false;
}

void UnmanagedResources::remove(const std::string& name) {
  unconfirmed_.erase(name);
  if (names_.erase(name) > 0) is_reported_ = false;
}

void UnmanagedResources::confirm(const NodeView& node) {
  if (unconfirmed_.empty() || node.has_lost_cluster()) return;
  const auto& replica = node.replica;
  // The list is sent with safe delivery. If it arrives in a partition with quorum, each member of that partition has
  // it.
  const bool is_received =
      node.sync.is_synced() && replica.is_quorum_current() && replica.may_act() &&
      attributes::transient(replica.cib(), node.uuid(), model::unmanaged_resources_attribute) == list(replica);
  for (const auto& name : unconfirmed_)
    if (is_received || replica.may_start_without_quorum(name)) keep(name);
  std::erase_if(unconfirmed_, [this](const std::string& name) { return names_.contains(name); });
}

std::set<std::string> UnmanagedResources::all_names() const {
  auto all = names_;
  all.insert(unconfirmed_.begin(), unconfirmed_.end());
  return all;
}

std::optional<std::string> UnmanagedResources::list(const Replica& replica) const {
  if ((names_.empty() && unconfirmed_.empty()) || !needs_list(replica)) return std::nullopt;
  return fmt::format("{}", fmt::join(all_names(), " "));
}

bool UnmanagedResources::is_cache_current(const NodeView& node, WallTime now) const {
  if (node.in_safe_mode) return true;
  UnmanagedResources fresh;
  fresh.was_in_maintenance_ = was_in_maintenance_;
  fresh.search(node, now);
  return fresh.all_names() == all_names();
}

bool UnmanagedResources::has_expired(WallTime now) const {
  // A clock that is set backward also invalidates the result, because a maintenance window may apply again.
  return evaluated_at_ && (now < *evaluated_at_ || (management_.changes_at && now >= *management_.changes_at));
}

void UnmanagedResources::update(const ActiveChanges& changes, const NodeView& node, Turn& turn) {
  if (node.sync.is_synced() && std::exchange(was_in_maintenance_, false)) invalidate();
  // Finding the unmanaged resources evaluates the configuration, so safe mode keeps the previous process's result.
  if (!node.in_safe_mode) {
    const auto& cib = node.replica.cib();
    const Inputs inputs{node.replica.lineage(), on_disk(cib.version()),
                        attributes::transient(cib, node.uuid(), "maintenance"), node.utc_offset};
    if (searched_in_ != inputs || has_expired(turn.wall) || (!changes.empty() && evaluated_at_ != turn.wall))
      search(node, turn.wall);
    searched_in_ = inputs;
    for (const auto& [resource, operation] : changes) {
      if (node.local.is_active(resource) && !management_.is_managed(resource))
        add(resource, /*was_managed=*/false, node);
      else
        remove(resource);
    }
  }
  confirm(node);
  if (node.sync.is_synced() && !std::exchange(is_reported_, true)) turn.out.unmanaged = names_;
}

// The write is sent in the step that applies the change of the configuration. It thus precedes this node's confirmation
// of that change, and the cluster has the list when the administrator's command returns.
void UnmanagedResources::publish(const NodeView& node, OwnAttributes& own_attributes) const {
  if (!node.sync.is_synced()) return;
  const std::string attribute(model::unmanaged_resources_attribute);
  const auto value = list(node.replica);
  if (own_attributes.value(attribute) != value) own_attributes.write(attribute, value);
}

}  // namespace relevo::controller
