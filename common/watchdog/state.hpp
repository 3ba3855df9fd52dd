// What the membership daemon and its clients exchange about watchdog fencing. See docs/internals/watchdog.md.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::watchdog {

/// The state of one node's watchdog. The values are sent between nodes.
enum class Mode : std::uint8_t {
  unknown,   ///< the node has not reported since this daemon started
  disabled,  ///< cluster.conf does not enable watchdog fencing
  starting,  ///< the node waits for its disks, its resource manager or quorum
  armed,
  paused,
  no_device,  ///< SBD_WATCHDOG_DEV is /dev/null: the node runs resources, but is not covered
  failed,     ///< the node cannot arm its watchdog, and starts no resources
};

/// How far a watchdog can be trusted. Softdog needs a working kernel, and a hypervisor can pause a guest's watchdog.
enum class Grade : std::uint8_t { best_effort, hardware };

/// What one node last reported.
struct NodeState {
  NodeId node{};
  Mode mode = Mode::unknown;
  std::optional<Duration> fence_wait{};  ///< how long fencing this node takes; empty if it is not covered
  std::chrono::seconds timeout{};        ///< what the driver granted
  std::string driver{};
  Grade grade = Grade::best_effort;
  std::uint8_t disks = 0;
  std::uint8_t usable_disks = 0;
  Duration longest_gap{};  ///< between two feeds
  UserMessage problem{};   ///< why the mode is `failed`, or why a disk is unusable
  bool operator==(const NodeState&) const = default;
};

/// A reset that the local node recorded before it happened.
struct SelfReset {
  WallTime time{};
  UserMessage reason{};
  bool operator==(const SelfReset&) const = default;
};

/// Watchdog fencing as one node sees it.
struct State {
  bool enabled = false;  ///< also true during a pause, and until a disabled watchdog has been disarmed
  std::optional<WallTime> paused_until{};
  std::vector<NodeState> nodes{};         ///< all configured nodes, sorted by ID; empty unless `enabled`
  std::optional<SelfReset> last_reset{};  ///< set if the previous boot of this node ended in a self-reset
  std::uint32_t recent_resets = 0;        ///< self-resets in the hour before the daemon started

  /// Returns the entry of a node, or null.
  [[nodiscard]] const NodeState* find(NodeId node) const;
  bool operator==(const State&) const = default;
};

/// Whether resources that need fencing are active on the local node.
enum class Holdings : std::uint8_t {
  nothing,
  wanted,  ///< none is active, and the resource manager waits for permission to start one
  active,  ///< one is or may be active
  /// Only unmanaged ones are active, and they will outlive the daemons. The answer confirms that the node has withdrawn
  /// its promise.
  unmanaged,
};

/// Returns whether the answer to this report waits for Output::hold_confirmed of the watchdog core.
[[nodiscard]] constexpr bool needs_confirmation(Holdings holdings) {
  return holdings == Holdings::wanted || holdings == Holdings::unmanaged;
}

/// What a reachable target is told to do. The values are sent between nodes.
enum class FenceAction : std::uint8_t {
  wait,  ///< the target may stop its resources instead of resetting
  reset,
  off,
  crashdump,  ///< only the disks carry this request, so it is never sent to a node
};

/// Asks for proof that a node has reset or holds nothing.
struct FenceRequest {
  NodeId target{};
  FenceAction action = FenceAction::wait;
  Duration least_wait{};  ///< stonith-watchdog-timeout
  bool delayed = false;   ///< a configured fencing delay applies, which replaces the built-in two-node delay
  bool operator==(const FenceRequest&) const = default;
};

/// Ends the pending request for a node. A message that was written to a disk is not withdrawn.
struct CancelFence {
  NodeId target{};
  bool operator==(const CancelFence&) const = default;
};

/// Return the text of a control command for the membership daemon.
[[nodiscard]] std::string hold_command(Holdings holdings);
[[nodiscard]] std::string fence_command(const FenceRequest& request);
[[nodiscard]] std::string cancel_command(NodeId target);

using Command = std::variant<Holdings, FenceRequest, CancelFence>;
/// Returns nothing if the text is not one of the commands above.
[[nodiscard]] std::optional<Command> parse_command(std::string_view text);

/// Convert the payload of the `watchdog` frame and of the `watchdog` report. Appended fields are ignored.
[[nodiscard]] Bytes encode(const State& state);
Result<State> decode_state(BytesView bytes);
[[nodiscard]] Bytes encode(const NodeState& state);
Result<NodeState> decode_node_state(BytesView bytes);

}  // namespace relevo::watchdog
