// The exit codes of resource agents and the execution statuses of operations.
//
// Every operation result has both. The status says whether the agent ran to completion, and the exit code says what
// the agent reported. The numbers appear in the CIB and in messages between nodes, so they must never change.
#pragma once

#include <string_view>

namespace relevo::model {

// The exit codes (`rc-code` in the CIB). Source: OCF resource agent API 1.1.
// They are integers and not an enumeration, because an agent can exit with any number.

constexpr int ocf_ok = 0;                   ///< The action succeeded. For a monitor, the resource is active.
constexpr int ocf_error = 1;                ///< The action failed for an unspecified reason.
constexpr int ocf_invalid_parameter = 2;    ///< The parameters are not valid on this node.
constexpr int ocf_unimplemented = 3;        ///< The agent does not implement the action.
constexpr int ocf_no_permission = 4;        ///< The agent has insufficient privileges.
constexpr int ocf_not_installed = 5;        ///< Software that the resource needs is missing on this node.
constexpr int ocf_not_configured = 6;       ///< The parameters are not valid on any node.
constexpr int ocf_not_running = 7;          ///< The resource is cleanly stopped.
constexpr int ocf_promoted = 8;             ///< The resource is active in the promoted role.
constexpr int ocf_failed_promoted = 9;      ///< The resource has failed and may be in the promoted role.
constexpr int ocf_degraded = 190;           ///< The resource is active, but it is likely to fail.
constexpr int ocf_degraded_promoted = 191;  ///< The resource is promoted, but it is likely to fail.
constexpr int ocf_unknown = 193;            ///< There is no exit code, for example because the operation is pending.

/// Returns whether the exit code of a monitor says that the resource is active and has not failed.
[[nodiscard]] constexpr bool means_running(int rc) {
  return rc == ocf_ok || rc == ocf_promoted || rc == ocf_degraded || rc == ocf_degraded_promoted;
}

/// Returns whether the exit code says that the resource is promoted, or may be promoted after a failure.
[[nodiscard]] constexpr bool means_promoted(int rc) {
  return rc == ocf_promoted || rc == ocf_failed_promoted || rc == ocf_degraded_promoted;
}

/// The execution status of an operation (`op-status` in the CIB).
/// A status that was read from a CIB can have a value that is not listed here.
enum class OpStatus : int {
  pending = -1,          ///< The operation has started and has no result yet.
  done = 0,              ///< The agent exited. Its exit code says whether the action succeeded.
  cancelled = 1,         ///< The operation was cancelled.
  timeout = 2,           ///< The agent did not exit within the timeout.
  not_supported = 3,     ///< The node cannot run this kind of agent or action.
  error = 4,             ///< The execution failed, for example because a signal killed the agent.
  error_hard = 5,        ///< The execution failed and must not be retried on this node.
  error_fatal = 6,       ///< The execution failed and must not be retried on any node.
  not_installed = 7,     ///< The agent is not installed.
  not_connected = 8,     ///< The controller had no connection to the executor.
  invalid = 9,           ///< The operation cannot be executed in the current state of the node.
  no_fence_device = 10,  ///< No fence device is configured for the target.
  no_secrets = 11,       ///< The secret parameters of the resource are not available.
};

/// Returns whether the action applies changed parameters to a running resource.
[[nodiscard]] constexpr bool is_reload(std::string_view action) {
  return action == "reload-agent" || action == "reload";
}

}  // namespace relevo::model
