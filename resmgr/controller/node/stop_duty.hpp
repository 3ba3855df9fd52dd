// Answers what a node must stop before it leaves, and who stops it. docs/internals/shutdown.md has the argument.
#pragma once

#include <cstdint>

namespace relevo::controller {

/// What a node that is shutting down knows.
struct ShutdownFacts {
  bool is_synced = false;
  bool can_hand_over = false;  ///< a DC plans for this node, and is neither waiting nor in safe mode
  bool has_quorum = false;     ///< the partition may act
  bool awaits_sync = false;    ///< a sync with quorum is in progress, after which a DC will plan
  bool has_dc_failed = false;  ///< the DC knows of the shutdown, and has finished or is stuck behind a fence
  bool has_begun_local_stop = false;
  bool has_watchdog = false;
  bool has_fencing = false;
};

/// The answer.
struct StopDuty {
  enum class Actor : std::uint8_t {
    dc,             ///< the DC moves the resources
    dc_after_sync,  ///< the node waits for the sync
    node,           ///< the node stops them itself
  };
  /// Which managed resources need a stop. Each value includes the previous one.
  enum class Scope : std::uint8_t {
    active,   ///< those that are or may be active
    failed,   ///< those that a monitor has found stopped
    blocked,  ///< those even if they have `on-fail=block`
  };
  Actor actor = Actor::dc;
  Scope scope = Scope::active;
  bool operator==(const StopDuty&) const = default;
};

/// Returns what the node must stop. Unmanaged resources always keep running.
[[nodiscard]] StopDuty stop_duty(const ShutdownFacts& facts);

}  // namespace relevo::controller
