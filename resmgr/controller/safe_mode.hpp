// Safe mode: a resource manager that has crashed repeatedly on a configuration stops evaluating that configuration.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "resmgr/controller/types.hpp"

namespace relevo::controller {

/// Decides whether the process is in safe mode. The shell detects the crashes.
class SafeMode {
 public:
  /// Enters safe mode if `loop` has a value.
  void enter(std::optional<CrashLoop> loop) { loop_ = std::move(loop); }

  /// Returns true if the configuration with this version must not be evaluated.
  ///
  /// Older versions count too. A process that crashes while it receives a change still has the older one on disk.
  [[nodiscard]] bool covers(const cib::Version& version) const;
  /// Follows the version of the local CIB. Returns true when safe mode ends.
  bool update(const cib::Version& version, bool synced);
  /// Returns why the process is in safe mode, or nothing.
  [[nodiscard]] std::optional<UserMessage> cause() const;

 private:
  std::optional<CrashLoop> loop_;
};

}  // namespace relevo::controller
