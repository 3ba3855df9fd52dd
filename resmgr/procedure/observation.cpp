// Derives the active instances from the scheduler's input, so that a procedure reads the history as the scheduler does.
#include "resmgr/procedure/observation.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/procedure.hpp"
#include "resmgr/procedure/failed_action.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::procedure {
namespace {

std::string_view host_name(const scheduler::ClusterState& cluster, const scheduler::Node& node) {
  if (node.kind != scheduler::NodeKind::bundle || !node.container) return node.name;
  const auto& active = cluster.instances[*node.container].active;
  return active.empty() ? node.name : cluster.nodes[cluster.histories[active.front()].node].name;
}

}  // namespace

Observation::Observation(const cib::Document& document, LocalTime now) : document_(document), now_(now) {
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  has_quorum_ = cluster.quorum || cluster.options.no_quorum == scheduler::QuorumPolicy::ignore;
  for (const auto index : cluster.instances.indexes()) {
    const auto& instance = cluster.instances[index];
    const auto& resource = cluster.resources[instance.resource];
    // The connection to a container may run on any node, so it does not show where the replica is.
    if (resource.orphan || resource.part == scheduler::BundlePart::connection) continue;
    for (const auto record : instance.active) {
      const auto& history = cluster.histories[record];
      const auto& node = cluster.nodes[history.node];
      ActiveInstance active;
      active.primitive = resource.id;
      for (auto parent = resource.parent; parent; parent = cluster.resources[*parent].parent)
        active.parents.emplace_back(cluster.resources[*parent].id);
      active.node = node.name;
      active.host = host_name(cluster, node);
      active.is_running = scheduler::is_active(history.role) && !history.failed() && !node.unclean &&
                          history.pending != scheduler::AgentTask::stop;
      active.is_promoted = active.is_running && history.role == scheduler::Role::promoted;
      active.is_managed = scheduler::is_managed(cluster, index);
      active.is_disabled = resource.options.target_role == scheduler::Role::stopped;
      instances_.push_back(std::move(active));
    }
  }
}

ActiveInstances Observation::active(const std::string& resource, const std::string& node) const {
  ActiveInstances selected;
  for (const auto& instance : instances_) {
    const bool is_part = instance.primitive == resource || std::ranges::count(instance.parents, resource) > 0;
    if (is_part && (node.empty() || instance.is_on(node))) selected.push_back(instance);
  }
  return selected;
}

UserMessage Observation::advice(const std::string& resource, std::string_view action) const {
  if (!has_quorum_) return msg::procedure::advice_no_quorum();
  const auto failure = failed_action(document_, resource, action);
  return failure.empty() ? msg::procedure::advice_explain(resource)
                         : msg::procedure::advice_after_failure(resource, failure);
}

Status require_managed(const ActiveInstances& instances) {
  for (const auto& instance : instances)
    if (!instance.is_managed) return fail(msg::procedure::unmanaged(instance.primitive));
  return {};
}

}  // namespace relevo::procedure
