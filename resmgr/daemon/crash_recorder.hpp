// Records the crashes of this process in a file, for its successors. It works the same under systemd and under the
// supervisor, because the dying process writes the record itself.
#pragma once

#include <optional>
#include <string>

#include "resmgr/controller/controller.hpp"

namespace relevo::resmgr {

/// These count as a crash: SIGSEGV, SIGBUS, SIGILL, SIGFPE and SIGABRT; an exception that leaves a step; and any death
/// during a step that hangs, which means that it keeps the processor busy. SIGKILL at any other time does not count.
///
/// It installs signal handlers, so a process can have only one.
class CrashRecorder {
 public:
  /// Loads the earlier crashes from `path` and installs the handlers. `controller` supplies the configuration version.
  CrashRecorder(const std::string& path, const controller::Controller& controller);
  ~CrashRecorder();
  CrashRecorder(const CrashRecorder&) = delete;
  CrashRecorder& operator=(const CrashRecorder&) = delete;

  /// Returns the crash loop that earlier processes have recorded, if there is one.
  [[nodiscard]] std::optional<controller::CrashLoop> crash_loop() const;
  /// Resets the count.
  void reset_count();

  /// Exists for the duration of one step of the controller.
  class Step {
   public:
    Step();
    ~Step();
    Step(const Step&) = delete;
    Step& operator=(const Step&) = delete;
  };
};

}  // namespace relevo::resmgr
