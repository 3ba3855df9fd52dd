// Names the attributes of the takeover checks.
#pragma once

namespace relevo::model {

/// The transient attribute in which a node publishes its results. Its value contains hashes of resource parameters.
inline constexpr const char* takeover_attribute = "#takeover-checks";
/// The meta attribute that names the check command of a resource. The command runs as root.
inline constexpr const char* check_command_attribute = "relevo-check-command";
/// The transient unit in which a trial start runs.
inline constexpr const char* trial_unit = "relevo-trial.service";

}  // namespace relevo::model
