// Programs that switch nodes off (class stonith): what they are told, and what their ends mean in the words of OCF.
// Nothing is run here, and it is not decided here who is fenced.
// Source: the agents' own descriptions (`-o metadata`) and manuals; pacemaker-fenced(7).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/executor/core.hpp"

namespace relevo::executor {

/// The exit code with which a fence agent's `status` reports "off".
constexpr int fence_status_off = 2;
/// The output that is kept of a fence agent. The `list` of a large virtualisation cluster has several megabytes.
constexpr std::size_t fence_output_limit = std::size_t{16} << 20;

/// Returns a configured agent parameter. Agents accept `-` in place of `_` in its name.
[[nodiscard]] std::optional<std::string_view> parameter_of(const Operation& op, std::string name);

[[nodiscard]] bool is_fence_device(const Operation& op);
/// Not the device itself is meant (start, monitor, stop) but a node that it reaches: list, status, off, on, reboot. The
/// meta attribute `target` is that node, `port` what the device calls it. Nothing of it belongs into the device's
/// history.
[[nodiscard]] bool is_about_target(const Operation& op);

Result<FenceAgent> read_fence_agent(std::string_view metadata);

/// Returns the capabilities that all plugins of cluster-glue share.
[[nodiscard]] FenceAgent glue_plugin_agent();

/// Returns the name of the parameter that tells the agent its target. Empty: the agent gets none.
[[nodiscard]] std::string port_argument_of(const Operation& op, const FenceAgent& agent);
/// Checks that the agent supports the operation and may run it on `local_node`. Errors: why not.
Status check_action(const Operation& op, const FenceAgent& agent, const std::string& local_node);
/// Fills in how the agent gets its action and parameters. Errors: a value that cannot be passed.
Status prepare_call(const Operation& op, const FenceAgent& agent, Spawn& spawn);

/// What the agent is asked for; start and monitor of a device are both its `monitor`.
[[nodiscard]] std::string action_of(const Operation& op);
/// Lines `name=value` for its standard input: never its arguments, which everybody on the host can read. Errors: a
/// value that cannot be told so.
Result<std::string> input_of(const Operation& op, const FenceAgent& agent);
/// The values that stand in no log.
[[nodiscard]] std::vector<std::string> secrets_of(const Operation& op);
[[nodiscard]] std::string without(std::string text, const std::vector<std::string>& secrets);

/// `pcmk_monitor_timeout` and `pcmk_monitor_retries`, where the operation is one on the device itself.
[[nodiscard]] milliseconds time_of(const Operation& op);
[[nodiscard]] int attempts_of(const Operation& op);

/// The end of a fence agent as a resource agent would have ended.
[[nodiscard]] ChildDone as_resource_agent(ChildDone done, const Operation& op);

}  // namespace relevo::executor
