// Follows each instance through the changes, in their order.
#include "resmgr/forecast/destinations.hpp"

#include <algorithm>

#include "resmgr/model/instance_name.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::forecast {

std::map<std::string, std::string> destinations(const cib::Document& document, LocalTime now,
                                                const std::vector<Change>& changes) {
  std::map<std::string, std::string> targets;
  if (changes.empty()) return targets;
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  // For each anonymous clone, its instances with their nodes. A stopped instance has none.
  std::map<std::string_view, std::vector<std::pair<std::string, std::string>>> anonymous;
  for (const auto& instance : cluster.instances)
    if (instance.name != instance.history_name)
      anonymous[instance.history_name].emplace_back(
          instance.name,
          instance.active.empty() ? "" : cluster.nodes[cluster.histories[instance.active.front()].node].name);
  for (const auto& change : changes) {
    if (change.is_blocked || change.from == change.to) continue;
    auto name = change.resource;
    if (const auto clone = anonymous.find(model::primitive_id(name)); clone != anonymous.end()) {
      const auto instance = std::ranges::find(clone->second, change.from, [](const auto& one) { return one.second; });
      if (instance == clone->second.end()) continue;
      name = instance->first;
      instance->second = change.to;
    }
    if (!change.to.empty()) targets[name] = change.to;
  }
  return targets;
}

}  // namespace relevo::forecast
