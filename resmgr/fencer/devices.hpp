// Which fence devices there are for a node, as the configuration has them: in which order, and who may run each. Nobody
// is asked here, and nothing is run.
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
#include "resmgr/scheduler/facts.hpp"

namespace relevo::fencer {

using Parameters = std::map<std::string, std::string>;

/// A node that may run the device, and what its agent is told there.
struct Runner {
  std::string node;
  Parameters parameters;
};

struct Device {
  /// Whether it reaches the target: the configuration says so, or the device has to be asked.
  enum class Reach { known, in_its_list, by_its_status };

  std::string id, type;
  int priority = 0;  ///< the highest first
  Reach reach = Reach::known;
  std::string port{};             ///< what it calls the target; empty: its parameters say that already
  std::vector<Runner> runners{};  ///< where it is active first. The target itself only where nobody else may
  /// The device cuts off storage or a fabric and provides unfencing. The agent's metadata can reveal more such devices.
  bool unfences = false;
  bool shared = false;            ///< the configuration does not tie the device to one node
  std::size_t other_targets = 0;  ///< how many other nodes the device may be fencing at the same time
};

/// Devices that do it together: all have to succeed.
using Level = std::vector<Device>;

/// What is to be done, and by whom.
struct Goal {
  std::string target;
  bool on = false;                  ///< switched on or let in; else off
  std::vector<std::string> online;  ///< the nodes that can run an agent
};

struct Ways {
  std::vector<Level> levels;         ///< one after the other, until one has succeeded
  std::vector<std::string> reasons;  ///< why devices are not among them
};

/// The levels of the topology that names the target, or else each device that may reach it.
[[nodiscard]] Ways ways_to(const cib::Document& document, const Goal& goal, WallTime now);

// ---- one device

/// Errors: why it cannot be used for that.
Result<Device> device_for(const scheduler::Facts& facts, scheduler::ResourceIndex resource, const Goal& goal);
/// Returns whether the device is enabled and its `pcmk_host_*` parameters do not exclude the node.
[[nodiscard]] bool may_reach(const scheduler::Facts& facts, scheduler::ResourceIndex resource, const std::string& node);

// ---- what a device is told

/// The value, or the default of `model::fence_device_options()`.
[[nodiscard]] std::string_view option(const Parameters& parameters, const std::string& name);
/// The entries of a list that people separate as they like: by spaces, and by these.
[[nodiscard]] std::vector<std::string> entries_of(std::string_view text, std::string_view separators);
/// Returns the nodes that `pcmk_host_list` and `pcmk_host_map` name, in lower case and without duplicates.
[[nodiscard]] std::set<std::string> named_hosts(const Parameters& parameters);
/// What `node1:1;node2:2,3` says of a node.
[[nodiscard]] std::optional<std::string> entry_for(std::string_view map, std::string_view node);

}  // namespace relevo::fencer
