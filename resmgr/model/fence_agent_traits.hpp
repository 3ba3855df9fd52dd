// Properties of fence agents that are known from their names, for code that cannot run an agent to read its metadata.
// Source: the agents of the packages fence-agents 4.12 and cluster-glue 1.0.
#pragma once

#include <string_view>

namespace relevo::model {

/// Returns whether the agent cuts a node off from its storage or fabric, and declares `automatic="1"` for `on`.
[[nodiscard]] bool unfences_automatically(std::string_view type);

/// Returns whether the agent declares `<action name="on" on_target="1"/>`: only the node itself may run `on`.
[[nodiscard]] bool unfences_on_target(std::string_view type);

/// Returns whether the agent's `status` can report "off" for a node that is running.
[[nodiscard]] bool has_unreliable_status(std::string_view type);

/// Returns whether the type names a plugin of cluster-glue, such as `external/ipmi`, instead of a program.
[[nodiscard]] bool is_glue_plugin(std::string_view type);

/// The program of cluster-glue that runs its plugins.
constexpr const char* glue_program = "/usr/sbin/stonith";

/// The exit reason of a successful probe, start or stop of a device whose agent's metadata asks for automatic
/// unfencing. The scheduler cannot read metadata, so it finds this value in the device's operation history.
constexpr std::string_view automatic_unfencing_reason = "automatic-unfencing";

}  // namespace relevo::model
