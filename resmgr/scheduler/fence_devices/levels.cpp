// Selects the fencing levels for a node: those of the fencing topology, or otherwise one level for each device.
#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/model/pattern.hpp"
#include "resmgr/model/watchdog_agents.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/scheduler/fence_devices/distrust.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"

namespace relevo::fencer {
namespace {

using scheduler::ClusterState;

bool matches(std::string_view pattern, const std::string& name) {
  const auto compiled = model::Pattern::compile(pattern);
  return compiled && compiled->matches(name);
}

bool has_attribute(const ClusterState& cluster, const std::string& node, std::string_view name,
                   std::string_view value) {
  const auto at = scheduler::find_node(cluster, node);
  if (!at || name.empty()) return false;
  const auto& all = cluster.nodes[*at].attributes;
  return std::any_of(all.begin(), all.end(), [&](const auto& a) { return a.name == name && a.value == value; });
}

/// Returns the device names of the target's fencing levels, by level index.
///
/// Only the most specific kind of match is used: the node name, otherwise a pattern, otherwise a node attribute.
std::map<std::uint64_t, std::vector<std::string>> topology_of(const ClusterState& cluster, const std::string& target) {
  std::map<std::uint64_t, std::vector<std::string>> by_name, by_pattern, by_attribute;
  const auto section = cluster.configuration.child("fencing-topology");
  for (auto level = section.child("fencing-level"); level; level = level.next_sibling("fencing-level")) {
    const auto pattern = xml::attribute_or(level, "target-pattern");
    auto* levels = equals_ignoring_case(xml::attribute_or(level, "target"), target) ? &by_name
                   : !pattern.empty() && matches(pattern, target)                   ? &by_pattern
                   : has_attribute(cluster, target, xml::attribute_or(level, "target-attribute"),
                                   xml::attribute_or(level, "target-value"))
                       ? &by_attribute
                       : nullptr;
    const auto index = parse_uint(xml::attribute_or(level, "index"));
    if (!levels || !index) continue;
    for (auto& device : entries_of(xml::attribute_or(level, "devices"), ",")) (*levels)[*index].push_back(device);
  }
  return !by_name.empty() ? by_name : !by_pattern.empty() ? by_pattern : by_attribute;
}

/// Returns whether a fencing level uses the device for anything but this one node.
bool serves_other_targets(const ClusterState& cluster, const std::string& device, const std::string& target) {
  for (const auto& level : cluster.configuration.child("fencing-topology").children("fencing-level")) {
    const auto devices = entries_of(xml::attribute_or(level, "devices"), ",");
    if (std::find(devices.begin(), devices.end(), device) != devices.end() &&
        !equals_ignoring_case(xml::attribute_or(level, "target"), target))
      return true;
  }
  return false;
}

/// Adapts a device that stands for watchdog fencing, and returns any other device as it is.
Result<Device> with_self_fencing(Result<Device> device, const cib::Document& document,
                                 const FenceTarget& fence_target) {
  if (!device) return device;
  const bool is_enabled = cib::bool_option(document, "have-watchdog");
  if (device->type == model::watchdog_agent) {
    if (fence_target.unfence) return fail(msg::self_fencing::cannot_power_on());
    if (!is_enabled) return fail(msg::self_fencing::device_needs_watchdog(device->id));
    if (!cib::assumes_self_reset(document)) return fail(msg::self_fencing::timeout_is_zero());
  } else if (!model::is_sbd_agent(device->type) || !is_enabled || fence_target.unfence) {
    return device;
  }
  // The SBD agents are not run either. They wait only for msgwait, which can end before the target has reset.
  device->self_fencing = true;
  device->host_check = Device::HostCheck::known;
  std::erase_if(device->runners,
                [&](const Runner& runner) { return equals_ignoring_case(runner.node, fence_target.node); });
  if (device->runners.empty()) return fail(msg::self_fencing::needs_other_node(fence_target.node));
  return device;
}

Device implicit_watchdog(const FenceTarget& fence_target) {
  Device device{model::implicit_watchdog_device, model::watchdog_agent};
  for (const auto& node : fence_target.online) device.runners.push_back({node, {}});
  return device;
}

/// Evaluates a device that a fencing level names. The name `watchdog` needs no resource.
Result<Device> named_device(const ClusterState& cluster, const std::string& name, const FenceTarget& fence_target) {
  const auto resource = scheduler::find_resource(cluster, name);
  if (resource && cluster.resources[*resource].is_fence_device()) return device_for(cluster, *resource, fence_target);
  if (name == model::implicit_watchdog_device) return implicit_watchdog(fence_target);
  return fail(msg::fencing::device_missing(name));
}

/// Adds the implicit watchdog as the last level, unless a `fence_watchdog` device replaces it.
void add_watchdog_fallback(const cib::Document& document, const ClusterState& cluster, const FenceTarget& fence_target,
                           FencingLevels& selection) {
  const bool is_configured = std::any_of(cluster.resources.begin(), cluster.resources.end(), [](const auto& resource) {
    return resource.is_fence_device() && !resource.orphan && resource.type == model::watchdog_agent;
  });
  if (is_configured || !cib::bool_option(document, "have-watchdog")) return;
  auto device = with_self_fencing(implicit_watchdog(fence_target), document, fence_target);
  if (device) {
    device->is_fallback = true;
    selection.levels.push_back({std::move(*device)});
  } else if (selection.levels.empty()) {
    selection.reasons.push_back(device.error().reason);
  }
}

/// Evaluates the devices of one level. Fails if any of them is unusable, because a partial level might leave the
/// target with a second power supply or storage path.
Result<Level> level_of(const cib::Document& document, const ClusterState& cluster,
                       const std::vector<std::string>& names, const FenceTarget& fence_target) {
  Level level;
  for (const auto& name : names) {
    auto device = with_self_fencing(named_device(cluster, name, fence_target), document, fence_target);
    if (!device) return pass(device.error());
    device->host_check = Device::HostCheck::known;  // the level assigns the device to the target, so no query is needed
    if (named_hosts(device->runners.front().parameters).empty())
      device->shared = serves_other_targets(cluster, name, fence_target.node);
    level.push_back(std::move(*device));
  }
  return level;
}

/// Returns the devices that must unfence a node that has joined: all of them, whatever the fencing levels say.
///
/// Errors: one of them cannot run. No other device can take its place, because the node would lack that storage.
Result<Level> unfencing_level(const ClusterState& cluster, const FenceTarget& fence_target) {
  Level level;
  for (const auto resource : cluster.resources.indexes()) {
    if (!scheduler::provides_unfencing(cluster, resource) || !may_target(cluster, resource, fence_target.node))
      continue;
    auto device = device_for(cluster, resource, fence_target);
    if (!device) return pass(device.error());
    device->host_check = Device::HostCheck::known;
    level.push_back(std::move(*device));
  }
  return level;
}

FencingLevels select_levels(const cib::Document& document, const FenceTarget& fence_target, WallTime now) {
  // Date rules use UTC here. Every member must select the same levels, whatever its time zone.
  const auto cluster = scheduler::read_cluster_state(document, now);
  FencingLevels selection;
  const auto is_target = [&](const std::string& node) { return equals_ignoring_case(node, fence_target.node); };
  if (fence_target.unfence && std::any_of(fence_target.online.begin(), fence_target.online.end(), is_target)) {
    auto level = unfencing_level(cluster, fence_target);
    if (!level) return {{}, {level.error().reason}};
    if (!level->empty()) return {{std::move(*level)}, {}};
  }
  const auto topology = topology_of(cluster, fence_target.node);
  for (const auto& [index, names] : topology) {
    auto level = level_of(document, cluster, names, fence_target);
    if (level)
      selection.levels.push_back(std::move(*level));
    else
      selection.reasons.push_back(msg::fencing::level_unusable(index, level.error().reason));
  }
  // There is no fallback to devices outside the topology. One of them alone might not isolate the node.
  if (!topology.empty()) return selection;

  for (const auto resource : cluster.resources.indexes()) {
    if (!cluster.resources[resource].is_fence_device() || cluster.resources[resource].orphan) continue;
    auto device = with_self_fencing(device_for(cluster, resource, fence_target), document, fence_target);
    if (!device) {
      selection.reasons.push_back(device.error().reason);
    } else {
      selection.levels.push_back({std::move(*device)});
    }
  }
  // At equal priority, a device that needs no `list` or `status` query comes first, because it fences sooner.
  std::stable_sort(selection.levels.begin(), selection.levels.end(), [](const Level& a, const Level& b) {
    const auto& first = a.front();
    const auto& second = b.front();
    return first.priority != second.priority ? first.priority > second.priority : first.host_check < second.host_check;
  });
  std::stable_partition(selection.levels.begin(), selection.levels.end(),
                        [](const Level& level) { return level.front().type != model::watchdog_agent; });
  add_watchdog_fallback(document, cluster, fence_target, selection);
  return selection;
}

}  // namespace

FencingLevels fencing_levels_for(const cib::Document& document, const FenceTarget& fence_target, WallTime now) {
  auto selection = select_levels(document, fence_target, now);
  const auto distrusted = distrusted_devices(document);
  for (auto& level : selection.levels)
    for (auto& device : level) {
      device.digest = device_digest(document, device.id);
      device.is_distrusted = std::ranges::count(distrusted, DeviceUse{device.id, fence_target.node, device.digest}) > 0;
    }
  return selection;
}

bool can_fence(const cib::Document& document, const std::string& target) {
  std::vector<std::string> all;
  const auto nodes = document.section("nodes");
  for (auto node = nodes.child("node"); node; node = node.next_sibling("node"))
    all.emplace_back(xml::attribute_or(node, "uname"));
  return !fencing_levels_for(document, {target, false, std::move(all)}, {}).levels.empty();
}

}  // namespace relevo::fencer
