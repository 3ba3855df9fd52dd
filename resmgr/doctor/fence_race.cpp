// Compares the delays before the first fencing level of each node.
#include "resmgr/doctor/fence_race.hpp"

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::doctor {
namespace {

/// The delay before the first level fences a node.
struct FenceDelay {
  Duration fixed{};
  bool decides_race = false;  ///< the delay is random, or the membership daemon orders the fences itself
};

FenceDelay delay_before(const fencer::FencingLevels& levels, const std::string& target) {
  FenceDelay delay;
  if (levels.levels.empty()) return delay;
  for (const auto& device : levels.levels.front()) {
    delay.decides_race |= device.self_fencing;
    if (device.runners.empty()) continue;
    const auto duration_of = [&](const std::string& name) {
      const auto& parameters = device.runners.front().parameters;
      const auto value = parameters.contains(name) ? parameters.at(name) : "";
      return parse_duration(fencer::entry_for(value, target).value_or(value)).value_or(0ms);
    };
    delay.fixed += duration_of("pcmk_delay_base") + duration_of("delay");
    delay.decides_race |= duration_of("pcmk_delay_max") > duration_of("pcmk_delay_base");
  }
  return delay;
}

}  // namespace

bool can_fence_each_other(const cib::Document& document, const scheduler::ClusterState& cluster) {
  std::vector<FenceDelay> delays;
  for (const auto& [target, levels] : levels_by_node(document, cluster)) delays.push_back(delay_before(levels, target));
  const bool has_priority =
      cluster.options.duration("priority-fencing-delay") > 0ms &&
      std::ranges::any_of(cluster.resources, [](const auto& r) { return r.options.priority > 0; });
  return delays.size() == 2 && !has_priority && !delays[0].decides_race && !delays[1].decides_race &&
         delays[0].fixed == delays[1].fixed;
}

std::string busiest_node(const cib::Document& document, WallTime now) {
  const auto cluster = scheduler::read_cluster_state(document, now);
  std::map<std::string, std::size_t> counts;
  for (const auto& instance : cluster.instances)
    if (!cluster.resources[instance.resource].is_fence_device())
      for (const auto history : instance.active)
        ++counts[std::string(cluster.nodes[cluster.histories[history].node].name)];
  std::string busiest;
  for (const auto& node : document.section("nodes").children("node"))
    if (const std::string name = node.attribute("uname").value(); busiest.empty() || counts[name] > counts[busiest])
      busiest = name;
  return busiest;
}

}  // namespace relevo::doctor
