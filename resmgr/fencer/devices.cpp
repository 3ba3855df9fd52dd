// Evaluates one fence device: whether it can fence a node, and which nodes may run it. ways.cpp orders the devices.
#include "resmgr/fencer/devices.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/scheduler/facts.hpp"
#include "resmgr/scheduler/unfencing.hpp"

namespace relevo::fencer {
namespace {

using scheduler::Facts;
using scheduler::NodeIndex;
using scheduler::ResourceIndex;

/// Returns the device's parameters on that node. Rules can give them different values on each node.
Parameters parameters_at(const Facts& facts, ResourceIndex device, NodeIndex node) {
  Parameters all;
  for (const auto& [name, value] : scheduler::parameters(facts, facts.resources[device].instances[0], node))
    all.emplace(name, value);
  return all;
}

/// Returns whether the location constraints of the device, and of its group or clone, allow `node` to run it.
///
/// A negative total score forbids the node. With symmetric-cluster=false, so does the absence of a constraint.
/// The device does not have to be started on the node.
bool may_run(const Facts& facts, ResourceIndex device, NodeIndex node) {
  std::optional<model::Score> score;
  for (const auto& location : facts.locations) {
    bool is_meant = false;
    for (std::optional at = device; at && !is_meant; at = facts.resources[*at].parent)
      is_meant = location.resource == *at;
    if (!is_meant) continue;
    for (const auto& [where, value] : location.scores)
      if (where == node) score = score ? *score + value : value;
  }
  return score ? score->value >= 0 : facts.options.symmetric;
}

bool is_active_on(const Facts& facts, ResourceIndex device, NodeIndex node) {
  for (const auto instance : facts.resources[device].instances)
    for (const auto record : facts.instances[instance].active)
      if (facts.records[record].node == node) return true;
  return false;
}

/// Returns the nodes that may run the device, in order of preference.
///
/// Nodes on which the device is active come first, because their monitor shows that they can reach it.
std::vector<Runner> runners_of(const Facts& facts, ResourceIndex device, const Goal& goal, bool unfences) {
  std::vector<Runner> active, others, itself;
  for (const auto& name : goal.online) {
    const auto node = scheduler::find_node(facts, name);
    if (!node || !may_run(facts, device, *node)) continue;
    auto& list = equals_ignoring_case(name, goal.target) ? itself
                 : is_active_on(facts, device, *node)    ? active
                                                         : others;
    list.push_back({name, parameters_at(facts, device, *node)});
  }
  // A node unfences itself if it may run the device. The executor refuses other nodes if the metadata says on_target.
  if (goal.on && unfences && (!itself.empty() || model::unfences_on_target(facts.resources[device].type)))
    return itself;
  active.insert(active.end(), others.begin(), others.end());
  // The target is the last resort. It may be faulty, and it cannot report a result after it has lost power.
  return active.empty() && !goal.on ? itself : active;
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
std::optional<Device::Reach> reach_of(const Parameters& parameters, const std::string& target) {
  const auto named = named_hosts(parameters);
  const bool has_names = !option(parameters, "pcmk_host_list").empty() || !option(parameters, "pcmk_host_map").empty();
  const auto written = parameters.find("pcmk_host_check");
  auto check = written == parameters.end() ? "" : to_lower(trim(written->second));
  if (check.empty() && has_names) check = "static-list";
  if (check == "none") return Device::Reach::known;
  if (check == "status") return Device::Reach::by_its_status;
  if (check != "static-list") return Device::Reach::in_its_list;
  return named.contains(to_lower(target)) ? std::optional(Device::Reach::known) : std::nullopt;
}

}  // namespace

Result<Device> device_for(const Facts& facts, ResourceIndex resource, const Goal& goal) {
  const auto& row = facts.resources[resource];
  if (row.options.target_role == scheduler::Role::stopped) return fail("{} is disabled", row.id);
  Device device{std::string(row.id), std::string(row.type), row.options.priority};
  device.unfences = scheduler::provides_unfencing(facts, resource);
  if (!row.instances.empty()) device.runners = runners_of(facts, resource, goal, device.unfences);
  if (device.runners.empty()) return fail("{} may run on no node that is online", row.id);
  const auto& parameters = device.runners.front().parameters;
  const auto reach = reach_of(parameters, goal.target);
  if (!reach) return fail("{} names other nodes", row.id);
  device.reach = *reach;
  device.port = port_of(parameters, goal.target);
  // Older configurations give the priority as a parameter.
  if (device.priority == 0)
    device.priority = static_cast<int>(
        std::clamp<std::int64_t>(parse_int(option(parameters, "priority")).value_or(0), -1'000'000, 1'000'000));
  const auto named = named_hosts(parameters);
  device.shared = named != std::set{to_lower(goal.target)};
  // Only a static list excludes the empty name. Any other device may be asked to fence every node.
  const auto targets = reach_of(parameters, "") ? facts.nodes.size() : named.size();
  device.other_targets = std::max<std::size_t>(targets, 1) - 1;
  return device;
}

bool may_reach(const Facts& facts, ResourceIndex resource, const std::string& node) {
  const auto& row = facts.resources[resource];
  const auto at = scheduler::find_node(facts, node);
  return at && !row.instances.empty() && row.options.target_role != scheduler::Role::stopped &&
         reach_of(parameters_at(facts, resource, *at), node);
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
  return known ? known->fallback : std::string_view();
}

}  // namespace relevo::fencer
