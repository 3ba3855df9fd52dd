// Reads from the configuration which fence devices can fence a node, in which order, and which nodes may run them.
// No device is contacted. The fencer uses the result, and the scheduler blocks a fence that no device can execute.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::fencer {

/// The instance attributes of a fence device, by name.
using Parameters = std::map<std::string, std::string>;

/// A node that may run a device's agent, and the device's parameters as evaluated for that node.
struct Runner {
  std::string node;
  Parameters parameters;
};

/// A fence device, as it applies to one target.
struct Device {
  /// How to determine whether the device can fence the target: from the configuration, by `list`, or by `status`.
  enum class HostCheck { known, dynamic_list, status };

  std::string id, type;
  int priority = 0;  ///< without a topology, devices with a higher priority are tried first
  HostCheck host_check = HostCheck::known;
  std::string port{};  ///< the device's name for the target; empty if the parameters have a fixed plug
  /// The nodes that may run the agent, starting with those on which the device is active.
  /// For `off` and `reboot`, the target is listed only if no other node may run the device.
  std::vector<Runner> runners{};
  /// The device cuts off storage or a fabric and provides unfencing. The agent's metadata can reveal more such devices.
  bool unfences = false;
  bool shared = false;            ///< the configuration does not tie the device to one node
  std::size_t other_targets = 0;  ///< how many other nodes the device may be fencing at the same time
  bool self_fencing = false;      ///< the membership daemon carries out the fence, through the target's watchdog
  bool is_fallback = false;       ///< the implicit watchdog, which applies only if no other device accepts the target
  // ---- set only by fencing_levels_for()
  std::string digest{};        ///< see device_digest()
  bool is_distrusted = false;  ///< it has reported this target as off while the target was running
};

/// Returns whether a node is expected to stop running when this device fences it.
[[nodiscard]] bool cuts_power(const Device& device);

/// A fencing level. It succeeds only if all its devices succeed.
using Level = std::vector<Device>;

/// The target for which devices are selected, and the nodes that are available to run them.
struct FenceTarget {
  std::string node;
  bool unfence = false;             ///< true to power on or unfence the target, false to fence it
  std::vector<std::string> online;  ///< the nodes that can run an agent
};

/// The usable fencing levels of one target.
struct FencingLevels {
  std::vector<Level> levels;         ///< tried in this order until one succeeds
  std::vector<UserMessage> reasons;  ///< why other levels or devices cannot be used
};

/// Returns the fencing levels for the target. Without a topology for it, each eligible device is a level of its own,
/// and watchdog fencing comes last.
/// To unfence an online node, the result is one level with all devices that provide unfencing for it, if any do.
[[nodiscard]] FencingLevels fencing_levels_for(const cib::Document& document, const FenceTarget& fence_target,
                                               WallTime now);

/// Returns whether the configuration has a device that may be able to fence `target`.
/// No device is queried, so a device with a dynamic target list counts even if it would not list the node.
[[nodiscard]] bool can_fence(const cib::Document& document, const std::string& target);

// ---- A single device

/// Evaluates the fence device `resource` for the target.
/// Fails if the device is disabled, may run on no online node, or has a static host list without the target.
Result<Device> device_for(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource,
                          const FenceTarget& fence_target);
/// Returns whether the device is enabled and its `pcmk_host_*` parameters do not exclude the node.
[[nodiscard]] bool may_target(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource,
                              const std::string& node);

// ---- Device parameters

/// Returns the parameter's value, or its default from `model::fence_device_options()`.
[[nodiscard]] std::string_view option(const Parameters& parameters, const std::string& name);
/// Splits a list at white space and at each character in `separators`.
[[nodiscard]] std::vector<std::string> entries_of(std::string_view text, std::string_view separators);
/// Returns the nodes that `pcmk_host_list` and `pcmk_host_map` name, in lower case and without duplicates.
[[nodiscard]] std::set<std::string> named_hosts(const Parameters& parameters);
/// Returns the value for `node` in a map such as `node1:1;node2:2,3`. Node names are not case-sensitive.
[[nodiscard]] std::optional<std::string> entry_for(std::string_view map, std::string_view node);

}  // namespace relevo::fencer
