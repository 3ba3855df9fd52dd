// Safe mode: a resource manager that has crashed repeatedly on a configuration stops evaluating that configuration.
#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// Decides whether the process is in safe mode. The shell detects the crashes.
class SafeMode {
 public:
  /// Enters safe mode if `loop` covers the configuration that was read from disk.
  void start(std::optional<CrashLoop> loop, const Replica& replica, Turn& turn);
  /// Follows the version of the local CIB. Returns true when safe mode ends.
  [[nodiscard]] bool update(const Replica& replica, bool synced, Turn& turn);
  /// Sets or removes the node attribute that shows safe mode in the status.
  void publish(OwnAttributes& own_attributes) const;
  /// In safe mode, fails the pending fences that this node is responsible for.
  ///
  /// Choosing a fence device would evaluate the configuration. A failure is safe, because it releases no resources,
  /// and the requester does not wait in vain.
  void refuse_fences(const NodeView& node, Turn& turn);

  /// Returns true while nothing may run the scheduler or evaluate rules.
  ///
  /// Older versions count too. A process that crashes while it receives a change still has the older one on disk.
  [[nodiscard]] bool is_active() const { return loop_ && version_ <= loop_->configuration; }
  /// Returns the version of the configuration that start() or update() saw last.
  [[nodiscard]] cib::Version configuration_version() const noexcept { return version_; }

 private:
  std::optional<CrashLoop> loop_;
  cib::Version version_;                    ///< num_updates is 0
  std::set<std::uint64_t> refused_fences_;  ///< the entries that were failed since the last sync
};

/// Returns whether the DC has published that it is in safe mode. Such a DC moves no resources.
[[nodiscard]] bool is_dc_in_safe_mode(const Replica& replica);

}  // namespace relevo::controller
