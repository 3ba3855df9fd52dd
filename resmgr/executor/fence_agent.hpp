// The calling convention of fence agents (class stonith): builds their input and translates their results to OCF codes.
// Nothing is executed here. Sources: the metadata (`-o metadata`) and manuals of the agents; pacemaker-fenced(7).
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

/// Returns whether the operation has the class `stonith`.
[[nodiscard]] bool is_fence_device(const Operation& op);
/// Returns whether the operation is a fence call (list, status, off, on or reboot), as opposed to an operation on the
/// device as a resource (start, monitor or stop).
///
/// The meta attribute `target` names the node, and `port` is the device's name for it. Fence calls are not recorded in
/// the device's operation history.
[[nodiscard]] bool is_fence_call(const Operation& op);
/// Returns whether the operation is an `off` or `reboot`, which takes power or storage away from a node.
[[nodiscard]] bool is_off_or_reboot(const Operation& op);

/// Parses the output of `-o metadata`. Fails if it is not valid XML or lists no actions.
Result<FenceAgent> read_fence_agent(std::string_view metadata);

/// Returns the capabilities that all plugins of cluster-glue share.
[[nodiscard]] FenceAgent glue_plugin_agent();

/// Returns the name of the parameter that passes the target to the agent, or an empty string if there is none.
[[nodiscard]] std::string port_argument_of(const Operation& op, const FenceAgent& agent);
/// Checks that the agent supports the operation and may run it on `local_node`. The error gives the reason if not.
Status check_action(const Operation& op, const FenceAgent& agent, const std::string& local_node);
/// Adds the action and the parameters to `spawn`. Fails if a value cannot be passed to the agent.
Status prepare_call(const Operation& op, const FenceAgent& agent, Spawn& spawn);

/// Returns the agent action for the operation. Both the start and the monitor of a device use the action `monitor`.
[[nodiscard]] std::string action_of(const Operation& op);
/// Returns the `name=value` lines for the agent's standard input. Parameters are never passed as arguments, which every
/// user of the host can read. Fails if a name or value contains a newline or a NUL byte.
Result<std::string> input_of(const Operation& op, const FenceAgent& agent);

/// Returns the timeout. For an operation on the device itself, `pcmk_monitor_timeout` overrides the operation's.
[[nodiscard]] milliseconds timeout_of(const Operation& op);
/// Returns the maximum number of attempts: `pcmk_monitor_retries` for an operation on the device itself, otherwise 1.
[[nodiscard]] int attempts_of(const Operation& op);

/// Translates a fence agent's exit code and error output into an OCF code and an exit reason.
/// "Not running" means that `list` does not contain the target, or that `status` reports it off.
[[nodiscard]] ChildDone fence_to_ocf_result(ChildDone done, const Operation& op);

}  // namespace relevo::executor
