// Groups the active instances by resource and role.
#include "resmgr/forecast/positions.hpp"
#include "resmgr/forecast/active_instances.hpp"

#include <algorithm>
#include <functional>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace relevo::forecast {
namespace {

using scheduler::ClusterState;
using scheduler::Role;

/// Sorts after the other roles in a position.
constexpr Role failed_role = Role::unknown;

std::vector<Position> positions_in(const ClusterState& cluster, bool is_effective) {
  std::map<std::string_view, std::map<Role, std::vector<std::string_view>, std::greater<>>> where;
  std::vector<std::string_view> order;
  for (const auto& instance : cluster.instances) {
    const auto [found, is_new] = where.try_emplace(instance.history_name);
    if (is_new && (!cluster.resources[instance.resource].orphan || !instance.active.empty()))
      order.push_back(instance.history_name);
    const bool promotable = cluster.resources[instance.resource].clone.promotable;
    for (const auto at : instance.active) {
      const auto& record = cluster.histories[at];
      if (is_effective && !cluster.nodes[record.node].online) continue;
      const auto role = record.role == Role::promoted ? Role::promoted : promotable ? Role::unpromoted : Role::started;
      found->second[is_effective && record.failed() ? failed_role : role].push_back(cluster.nodes[record.node].name);
    }
  }
  std::vector<Position> all;
  for (const auto name : order) {
    std::string state;
    for (auto& [role, nodes] : where[name]) {
      std::ranges::sort(nodes);
      fmt::format_to(std::back_inserter(state), "{}{} {}", state.empty() ? "" : "; ",
                     role == failed_role ? "FAILED" : role_name(role), fmt::join(nodes, ", "));
    }
    all.push_back({std::string(name), state.empty() ? "Stopped" : state});
  }
  return all;
}

}  // namespace

std::string_view role_name(Role role) {
  switch (role) {
    case Role::promoted:
      return "Promoted";
    case Role::unpromoted:
      return "Unpromoted";
    case Role::started:
      return "Started";
    default:
      return "Stopped";
  }
}

std::vector<Position> positions(const cib::Document& document, LocalTime now) {
  return positions(scheduler::read_cluster_state(document, now.at, now.utc_offset));
}

std::vector<Position> positions(const ClusterState& cluster) { return positions_in(cluster, false); }

std::vector<Position> effective_positions(const ClusterState& cluster) { return positions_in(cluster, true); }

Running running_in(const ClusterState& cluster) {
  Running all;
  for (const auto& instance : active_instances(cluster)) {
    if (instance.is_serving) all[instance.primitive].active.insert(instance.node);
    if (instance.is_serving && instance.has_promoted_role) all[instance.primitive].promoted.insert(instance.node);
  }
  return all;
}

}  // namespace relevo::forecast
