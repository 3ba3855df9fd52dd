// The fence agents that stand for watchdog fencing. The membership daemon carries out their fences.
#pragma once

#include <string_view>

namespace relevo::model {

/// The agent that limits watchdog fencing to some nodes, or places it in a fencing level.
inline constexpr const char* watchdog_agent = "fence_watchdog";
/// The plugin of cluster-glue for SBD. It uses the disks in SBD_DEVICE.
inline constexpr const char* sbd_plugin = "external/sbd";
/// The ID under which watchdog fencing appears if no device is configured for it.
inline constexpr const char* implicit_watchdog_device = "watchdog";

/// The meta attribute that marks a fence call for the membership daemon.
inline constexpr const char* self_fencing_mark = "self_fencing";
/// The value of that attribute if a configured delay decides the fence race between two nodes.
inline constexpr const char* self_fencing_delayed = "delayed";

/// Returns whether the agent fences through a message on an SBD disk.
[[nodiscard]] constexpr bool is_sbd_agent(std::string_view type) { return type == "fence_sbd" || type == sbd_plugin; }
/// Returns whether a device of this type starts without an installed program.
[[nodiscard]] constexpr bool is_built_in_fence_agent(std::string_view type) {
  return type == watchdog_agent || type == sbd_plugin;
}

}  // namespace relevo::model
