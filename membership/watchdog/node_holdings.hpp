// Combines the report of the resource manager with the DLM lockspaces of the kernel.
//
// A node that holds nothing can count as fenced without a reset. The other nodes then take over its locks, so a
// lockspace must count like an active resource. The resource manager does not know of one if dlm.service runs DLM.
#pragma once

#include <cstdint>
#include <optional>

#include "common/watchdog/state.hpp"

namespace relevo::watchdog {

/// Decides which Holdings the watchdog core gets.
class NodeHoldings {
 public:
  /// Lockspaces that exist at the start of the daemon may already hold locks.
  explicit NodeHoldings(bool has_lockspaces) : lockspaces_(has_lockspaces ? Lockspaces::held : Lockspaces::none) {}

  /// Takes the report of the resource manager.
  void set_resources(Holdings resources);
  /// A new lockspace needs the same permission as the start of a resource.
  void set_lockspaces(bool exist);
  /// The core has given that permission, or has confirmed the report `unmanaged`.
  void on_confirmed();
  /// The watchdog is disabled, so nothing needs permission, and the resource manager does not report.
  void on_disabled();

  /// Returns the input for the core. There is none until the resource manager has reported.
  [[nodiscard]] std::optional<Holdings> combined() const;
  /// Returns whether the resource manager must wait for the confirmation of the core.
  [[nodiscard]] bool resources_wait() const { return resources_ && needs_confirmation(*resources_); }
  /// Returns whether a lockspace may begin to take locks. `mode` is that of the local node.
  [[nodiscard]] bool admits_lockspaces(Mode mode) const;
  [[nodiscard]] bool lockspaces_wait() const { return lockspaces_ == Lockspaces::wanted; }
  [[nodiscard]] bool has_lockspaces() const { return lockspaces_ != Lockspaces::none; }

 private:
  enum class Lockspaces : std::uint8_t { none, wanted, held };

  void share_permission();

  std::optional<Holdings> resources_;
  Lockspaces lockspaces_;
};

}  // namespace relevo::watchdog
