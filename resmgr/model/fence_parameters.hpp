// The meaning of a fence device's parameters and of a fence call's meta attributes. The fencer, the executor and the
// command line tools share it. The table of the parameters is in fence_options.cpp.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::model {

/// Returns the value of a parameter or meta attribute, or an empty string.
[[nodiscard]] std::string_view value_in(const std::map<std::string, std::string>& all, const std::string& name);

/// One `NODE:VALUE` of `pcmk_host_map` or `pcmk_delay_base`. The value is empty if the entry has none.
struct HostMapEntry {
  std::string node, value;
  bool operator==(const HostMapEntry&) const = default;
};
/// Parses a host map. Semicolons and white space separate entries. The first `:` or `=` of an entry ends the node's
/// name. A backslash makes the next character literal.
[[nodiscard]] std::vector<HostMapEntry> parse_host_map(std::string_view map);

/// Returns the action that a device with these parameters runs for `task`: `pcmk_TASK_action`, else the deprecated
/// parameter `action` where it applies, else the task itself.
[[nodiscard]] std::string agent_action(const std::map<std::string, std::string>& parameters, const std::string& task);
/// Returns how many fence calls may run at the same time on a device with these parameters (`pcmk_action_limit`).
[[nodiscard]] std::size_t action_limit(const std::map<std::string, std::string>& parameters);

/// The values of the meta attribute `purpose` of a fence call. A call without it is run as it is.
namespace call_purpose {
/// A `status` that must prove that the target has no power. Any other call to the device interrupts it.
constexpr std::string_view check_power = "check-power";
/// An `on` after such a proof. It is refused for a device that could not have given the proof.
constexpr std::string_view restore_power = "restore-power";
/// The `off` that begins a reboot. It is refused for an agent that cannot follow it with `on`, or that prefers a cycle.
constexpr std::string_view begin_reboot = "begin-reboot";
/// The `on` that completes a reboot. It is refused for a storage or fabric device.
constexpr std::string_view complete_reboot = "complete-reboot";
}  // namespace call_purpose

/// The meta attribute that the executor adds to the result of a power check that proves that the target is off.
///
/// The result code is not enough, because an executor of an earlier release passes on any exit code 2 as "off".
constexpr const char* power_off_mark = "power-off";

}  // namespace relevo::model
