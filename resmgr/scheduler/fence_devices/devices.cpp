// Evaluates one fence device: whether it can fence a node, and which nodes may run it. levels.cpp orders the devices.
#include "resmgr/scheduler/fence_devices/devices.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/fencing.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"

namespace relevo::fencer {
namespace {

using scheduler::ClusterState;
using scheduler::NodeIndex;
using scheduler::ResourceIndex;

/// Returns the device's parameters on that node. Rules can give them different values on each node.
Parameters parameters_at(const ClusterState& cluster, ResourceIndex device, NodeIndex node) {
  Parameters all;
  for (const auto& [name, value] : scheduler::parameters(cluster, cluster.resources[device].instances[0], node))
    all.emplace(name, value);
  return all;
}

/// Returns whether the location constraints of the device, and of its group or clone, allow `node` to run it.
///
/// A negative total score forbids the node. With symmetric-cluster=false, so does the absence of a constraint.
/// The device does not have to be started on the node.
bool may_run(const ClusterState& cluster, ResourceIndex device, NodeIndex node) {
  std::optional<model::Score> score;
  for (const auto& location : cluster.locations) {
    bool applies = false;
    for (std::optional at = device; at && !applies; at = cluster.resources[*at].parent)
      applies = location.resource == *at;
    if (!applies) continue;
    for (const auto& [where, value] : location.scores)
      if (where == node) score = score ? *score + value : value;
  }
  return score ? score->value >= 0 : cluster.options.symmetric;
}

bool is_active_on(const ClusterState& cluster, ResourceIndex device, NodeIndex node) {
  for (const auto instance : cluster.resources[device].instances)
    for (const auto record : cluster.instances[instance].active)
      if (cluster.histories[record].node == node) return true;
  return false;
}

/// Returns the nodes that may run the device, in order of preference.
///
/// Nodes on which the device is active come first, because their monitor shows that they can reach it.
std::vector<Runner> runners_of(const ClusterState& cluster, ResourceIndex device, const FenceTarget& fence_target,
                               bool unfences) {
  std::vector<Runner> active, others, on_target;
  for (const auto& name : fence_target.online) {
    const auto node = scheduler::find_node(cluster, name);
    if (!node || !may_run(cluster, device, *node)) continue;
    auto& list = equals_ignoring_case(name, fence_target.node) ? on_target
                 : is_active_on(cluster, device, *node)        ? active
                                                               : others;
    list.push_back({name, parameters_at(cluster, device, *node)});
  }
  // A node unfences itself if it may run the device. The executor refuses other nodes if the metadata says on_target.
  if (fence_target.unfence && unfences &&
      (!on_target.empty() || model::unfences_on_target(cluster.resources[device].type)))
    return on_target;
  active.insert(active.end(), others.begin(), others.end());
  // The target is the last resort. It may be faulty, and it cannot report a result after it has lost power.
  return active.empty() && !fence_target.unfence ? on_target : active;
}

/// Returns the device's name for the target, or an empty string if the device has a fixed plug.
std::string port_of(const Parameters& parameters, const std::string& target) {
  if (auto port = entry_for(option(parameters, "pcmk_host_map"), target)) return *port;
  // A device with a fixed plug has only that one. The value `dynamic` asks for the node's name.
  const auto is_fixed = [&](const std::string& name) {
    const auto value = option(parameters, name);
    return !value.empty() && value != "dynamic";
  };
  const std::string argument(option(parameters, "pcmk_host_argument"));
  const bool is_plug = argument == "port" || argument == "plug";
  return (is_plug ? is_fixed("port") || is_fixed("plug") : is_fixed(argument)) ? "" : target;
}

/// Interprets `pcmk_host_check`. Returns nothing if a static list excludes the target.
std::optional<Device::HostCheck> host_check_of(const Parameters& parameters, const std::string& target) {
  const auto named = named_hosts(parameters);
  const bool has_names = !option(parameters, "pcmk_host_list").empty() || !option(parameters, "pcmk_host_map").empty();
  const auto configured = parameters.find("pcmk_host_check");
  auto check = configured == parameters.end() ? "" : to_lower(trim(configured->second));
  if (check.empty() && has_names) check = "static-list";
  if (check == "none") return Device::HostCheck::known;
  if (check == "status") return Device::HostCheck::status;
  if (check != "static-list") return Device::HostCheck::dynamic_list;
  return named.contains(to_lower(target)) ? std::optional(Device::HostCheck::known) : std::nullopt;
}

}  // namespace

Result<Device> device_for(const ClusterState& cluster, ResourceIndex resource, const FenceTarget& fence_target) {
  const auto& config = cluster.resources[resource];
  if (config.options.target_role == scheduler::Role::stopped) return fail(msg::fencing::device_disabled(config.id));
  Device device{std::string(config.id), std::string(config.type), config.options.priority};
  device.unfences = scheduler::provides_unfencing(cluster, resource);
  if (!config.instances.empty()) device.runners = runners_of(cluster, resource, fence_target, device.unfences);
  if (device.runners.empty()) return fail(msg::fencing::device_has_no_online_node(config.id));
  const auto& parameters = device.runners.front().parameters;
  const auto host_check = host_check_of(parameters, fence_target.node);
  if (!host_check) return fail(msg::fencing::target_not_in_host_list(config.id));
  device.host_check = *host_check;
  device.port = port_of(parameters, fence_target.node);
  // Older configurations give the priority as a parameter.
  if (device.priority == 0)
    device.priority = static_cast<int>(
        std::clamp<std::int64_t>(parse_int(option(parameters, "priority")).value_or(0), -1'000'000, 1'000'000));
  const auto named = named_hosts(parameters);
  device.shared = named != std::set{to_lower(fence_target.node)};
  // Only a static list excludes the empty name. Any other device may be asked to fence every node.
  const auto targets = host_check_of(parameters, "") ? cluster.nodes.size() : named.size();
  device.other_targets = std::max<std::size_t>(targets, 1) - 1;
  return device;
}

bool cuts_power(const Device& device) {
  if (device.unfences || device.self_fencing || device.runners.empty()) return false;
  // These agents succeed while the node answers: one waits for a crash dump, and the others only check or pretend.
  if (device.type == "fence_kdump" || device.type == "fence_dummy" || device.type.starts_with("fence_heuristics_"))
    return false;
  const auto& parameters = device.runners.front().parameters;
  // `status_file` identifies a copy of fence_dummy under another name.
  return !parameters.contains("status_file") && !parse_bool(option(parameters, "network_fencing")).value_or(false);
}

bool may_target(const ClusterState& cluster, ResourceIndex resource, const std::string& node) {
  const auto& config = cluster.resources[resource];
  const auto at = scheduler::find_node(cluster, node);
  return at && !config.instances.empty() && config.options.target_role != scheduler::Role::stopped &&
         host_check_of(parameters_at(cluster, resource, *at), node);
}

std::vector<std::string> entries_of(std::string_view text, std::string_view separators) {
  std::string plain(text);
  for (char& c : plain)
    if (separators.find(c) != std::string_view::npos) c = ' ';
  return words(plain);
}

std::set<std::string> named_hosts(const Parameters& parameters) {
  std::set<std::string> named;
  for (const auto& node : entries_of(option(parameters, "pcmk_host_list"), ",;")) named.insert(to_lower(node));
  for (const auto& entry : model::parse_host_map(option(parameters, "pcmk_host_map")))
    if (!entry.value.empty()) named.insert(to_lower(entry.node));
  return named;
}

std::optional<std::string> entry_for(std::string_view map, std::string_view node) {
  for (const auto& entry : model::parse_host_map(map))
    if (!entry.value.empty() && equals_ignoring_case(entry.node, node)) return entry.value;
  return std::nullopt;
}

std::string_view option(const Parameters& parameters, const std::string& name) {
  if (const auto it = parameters.find(name); it != parameters.end()) return it->second;
  const auto* known = model::find_option(model::fence_device_options(), name);
  return known ? known->default_value : std::string_view();
}

}  // namespace relevo::fencer
