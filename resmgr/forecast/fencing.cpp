// Checks the fencing levels of a node against the failures of their devices, and the state of watchdogs and SBD disks.
#include "resmgr/forecast/fencing.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/fencing_section.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/takeover.hpp"
#include "common/sbd/format.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/forecast/votes.hpp"
#include "resmgr/model/watchdog_agents.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"
#include "resmgr/scheduler/fence_devices/distrust.hpp"
#include "resmgr/takeover/record.hpp"

namespace relevo::forecast {
namespace {

using scheduler::ClusterState;
using scheduler::ResourceIndex;

bool can_write_request(const cib::NodeWatchdog& watchdog) {
  const auto [usable, configured] = watchdog.disk_counts();
  return configured == 0 || usable >= sbd::required_devices(configured);
}

/// The disks that give a proof must share one with every set of disks that can hold a fence request.
bool can_read_proof(const cib::NodeWatchdog& watchdog) {
  const auto [usable, configured] = watchdog.disk_counts();
  return configured > 0 && usable + sbd::required_devices(configured) > configured;
}

/// Returns whether the device works on an online node.
bool is_healthy(const ClusterState& cluster, ResourceIndex device) {
  return std::ranges::any_of(cluster.resources[device].histories, [&](scheduler::HistoryIndex index) {
    const auto& history = cluster.histories[index];
    return cluster.nodes[history.node].online && is_active(history.role) && !history.failed();
  });
}

/// Returns the online nodes on which the start of the device has failed. A failed monitor may be long over.
std::set<std::string_view> nodes_with_failed_start(const ClusterState& cluster, ResourceIndex device) {
  std::set<std::string_view> nodes;
  for (const auto& one : cluster.fail_counts)
    if (one.resource == device && !one.expired && one.count > model::Score(0) && cluster.nodes[one.node].online &&
        (one.operation == "start" || one.count.is_plus_infinity()))
      nodes.insert(cluster.nodes[one.node].name);
  return nodes;
}

/// Returns whether the device would fail on the nodes that may run it for this fence.
bool would_fail(const ClusterState& cluster, ResourceIndex index, const fencer::Device& device,
                const std::string& target, const DeviceIds& failed_earlier) {
  // `relevo doctor` has queried the device from the node that would use it. A monitor on the target cannot refute that.
  for (const auto& runner : device.runners)
    if (const auto node = find_node(cluster, runner.node))
      for (const auto& [key, queried] : takeover::observations_of(cluster.nodes[*node]).failed_queries)
        if (queried == target && key == takeover::record_key(cluster, index, *node)) return true;
  const auto failed = nodes_with_failed_start(cluster, index);
  const auto has_failed = [&](const fencer::Runner& runner) { return failed.contains(runner.node); };
  if (std::ranges::all_of(device.runners, has_failed)) return true;
  // A device that runs only on the target has worked until now, and the other nodes that have not tried may reach it.
  const bool has_failed_anywhere = !failed.empty() || failed_earlier.contains(device.id);
  // After a failed start, the status has the device as active on that node until it is stopped.
  const auto may_work = [&](scheduler::HistoryIndex one) {
    const auto& history = cluster.histories[one];
    return !history.failed() || !failed.contains(cluster.nodes[history.node].name);
  };
  return has_failed_anywhere &&
         std::ranges::none_of(cluster.resources[index].instances, [&](scheduler::InstanceIndex one) {
           return std::ranges::any_of(cluster.instances[one].active, may_work);
         });
}

UserMessage level_problem(const cib::Document& document, const ClusterState& cluster, const fencer::Level& level,
                          const std::string& target, const DeviceIds& failed_earlier) {
  for (const auto& device : level) {
    if (device.is_distrusted) return msg::fencing::distrust_warning(device.id, target);
    if (device.self_fencing) {
      if (auto problem = watchdog_problem(document, target); !problem.empty()) return problem;
    } else if (const auto index = find_resource(cluster, device.id);
               index && would_fail(cluster, *index, device, target, failed_earlier)) {
      return msg::takeover::device_failed(device.id, target);
    }
  }
  return {};
}

/// Resources that need no quorum do not keep a watchdog from being fed. Neither do fence devices.
bool holds_resources(const ClusterState& cluster, scheduler::NodeIndex node) {
  return std::ranges::any_of(cluster.histories, [&](const scheduler::ResourceHistory& history) {
    const auto& resource = cluster.resources[history.resource];
    return history.node == node && is_active(history.role) && !resource.is_fence_device() &&
           resource.options.requires_ != scheduler::Requires::nothing;
  });
}

}  // namespace

DeviceIds failed_devices(const ClusterState& cluster) {
  DeviceIds ids;
  for (const auto index : cluster.resources.indexes())
    if (cluster.resources[index].is_fence_device() && !is_healthy(cluster, index) &&
        !nodes_with_failed_start(cluster, index).empty())
      ids.emplace(cluster.resources[index].id);
  return ids;
}

void arm_watchdogs_of_new_members(cib::Document& document, const config::ClusterConfig* config, WallTime now) {
  auto members = members_of(document);
  std::optional<cib::NodeWatchdog> example;
  for (auto& one : cib::node_watchdogs(document))
    if (members.erase(one.node) > 0 && (!example || one.disk_counts().usable > example->disk_counts().usable))
      example = std::move(one);
  if (!example) return;
  // A lone node with only unmanaged resources also publishes `paused`. That pause does not apply to a new member.
  if (example->state == cib::watchdog_state::paused && config != nullptr &&
      config::fencing_of(*config).paused_until.value_or(now).seconds <= now.seconds)
    example->state = cib::watchdog_state::armed;
  // A node needs as many disks to arm as to fence. Without them, the scheduler treats it as being in standby.
  const bool can_arm = example->state == cib::watchdog_state::paused || can_write_request(*example);
  StatusWriter writer(document.root(), now);
  for (const auto& node : members) {
    writer.set_transient(node, cib::watchdog_attribute::state, can_arm ? example->state : cib::watchdog_state::failed);
    writer.set_transient(node, cib::watchdog_attribute::disks, example->disks);
    if (!can_arm) writer.set_transient(node, cib::watchdog_attribute::standby, "true");
  }
}

UserMessage watchdog_problem(const cib::Document& document, const std::string& target) {
  const auto watchdogs = cib::node_watchdogs(document);
  const auto members = members_of(document);
  const auto own = std::ranges::find(watchdogs, target, &cib::NodeWatchdog::node);
  // The cluster drops the attributes of a lost node, but the other nodes have stored what it promised.
  if (own == watchdogs.end() ? members.contains(target) : own->state != cib::watchdog_state::armed)
    return msg::takeover::watchdog_not_armed(target);
  bool has_disks = false, has_writer = false;
  for (const auto& one : watchdogs) {
    has_disks |= one.disk_counts().configured > 0;
    has_writer |= one.node != target && members.contains(one.node) && can_write_request(one);
  }
  return has_disks && !has_writer ? msg::forecast::disks_lost(target) : UserMessage();
}

UserMessage fencing_problem(const cib::Document& document, const ClusterState& cluster, const std::string& target,
                            const DeviceIds& failed_earlier) {
  fencer::FenceTarget fence{target, false, {}};
  for (const auto& node : cluster.nodes)
    if (node.online && node.name != target) fence.online.emplace_back(node.name);
  // fencing_levels_for() reads the whole CIB again. Without a topology, one usable device gives the same answer.
  if (!document.section("fencing-topology").child("fencing-level") && fencer::distrusted_devices(document).empty())
    for (const auto index : cluster.resources.indexes()) {
      const auto& device = cluster.resources[index];
      const bool uses_watchdog = device.type == model::watchdog_agent || model::is_sbd_agent(device.type);
      if (!device.is_fence_device() || device.orphan || uses_watchdog) continue;
      if (const auto usable = fencer::device_for(cluster, index, fence);
          usable && !would_fail(cluster, index, *usable, target, failed_earlier))
        return {};
    }
  auto problem = msg::takeover::cannot_fence(target);
  bool has_tried_device = false;
  for (const auto& level : fencer::fencing_levels_for(document, fence, cluster.now).levels) {
    // The implicit watchdog does not replace a device that has accepted the target and failed.
    if (level.front().is_fallback && has_tried_device) continue;
    has_tried_device |= level.front().host_check == fencer::Device::HostCheck::known && !level.front().is_distrusted;
    problem = level_problem(document, cluster, level, target, failed_earlier);
    if (problem.empty()) break;
  }
  return problem;
}

std::vector<std::string> resetting_nodes(const cib::Document& document, const ClusterState& cluster, bool has_voters) {
  std::vector<std::string> nodes;
  if (has_voters) return nodes;
  for (const auto& watchdog : cib::node_watchdogs(document)) {
    const auto node = find_node(cluster, watchdog.node);
    if (node && cluster.nodes[*node].online && watchdog.state == cib::watchdog_state::armed &&
        !can_read_proof(watchdog) && holds_resources(cluster, *node))
      nodes.push_back(watchdog.node);
  }
  return nodes;
}

}  // namespace relevo::forecast
