// Judges from the attributes of resmgr/cib/provider_attributes.hpp.
#include "resmgr/forecast/stranded_addresses.hpp"

#include <algorithm>

#include "common/message/codes/via.hpp"
#include "resmgr/cib/provider_attributes.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/scores/provider_scores.hpp"

namespace relevo::forecast {

std::vector<AddressMove> routed_address_moves(const cib::Document& before, const Running& after) {
  std::vector<AddressMove> moves;
  for (const auto& [resource, states] : cib::provider_states(before)) {
    const auto running = after.find(resource);
    if (running == after.end() || running->second.active.size() != 1) continue;
    const auto& target = *running->second.active.begin();
    for (const auto& [node, state] : states)
      if (!state.assignment.empty() && node != target) moves.push_back({resource, node, target});
  }
  return moves;
}

std::vector<UserMessage> stranding_warnings(const cib::Document& document, const std::vector<AddressMove>& moves) {
  std::vector<UserMessage> warnings;
  if (moves.empty()) return warnings;
  auto all = cib::provider_states(document);
  for (const auto& [resource, from, to] : moves) {
    auto& states = all[resource];
    const auto source = states[from], target = states[to];
    const auto is_newer = [&](const auto& other) { return other.second.route > target.route; };
    if (target.route != 0 && std::ranges::none_of(states, is_newer)) continue;
    if (target.access == cib::provider_access_failed)
      warnings.push_back(msg::via::move_strands(resource, to, from));
    else if (!target.query.empty() || (source.has_error() && target.access != cib::provider_access_ok))
      warnings.push_back(msg::via::move_may_strand(resource, to, from));
  }
  return warnings;
}

std::vector<UserMessage> stranded_address_warnings(const scheduler::ClusterState& cluster) {
  std::vector<UserMessage> warnings;
  if (scheduler::addresses_with_provider_failure(cluster).empty()) return warnings;
  for (const auto& one : scheduler::provider_preferences(cluster, scheduler::compute_base_scores(cluster).scores)) {
    const auto& resource = cluster.resources[one.address];
    const auto& routed = cluster.nodes[one.node];
    const auto instance = resource.instances[0];
    const auto& active = cluster.instances[instance].active;
    if (!one.is_routed || routed.standby || routed.maintenance || routed.shutdown || active.size() != 1 ||
        !is_managed(cluster, instance))
      continue;
    const auto holder = cluster.histories[active.front()].node;
    const auto access = scheduler::value_of(cluster.nodes[holder].attributes,
                                            std::string(cib::provider_access_prefix).append(resource.id));
    if (holder == one.node || access != cib::provider_access_failed) continue;
    const auto parameters = scheduler::parameters(cluster, instance, holder);
    warnings.push_back(msg::via::routed_elsewhere(scheduler::value_of(parameters, "ip").value_or(""), routed.name));
  }
  return warnings;
}

}  // namespace relevo::forecast
