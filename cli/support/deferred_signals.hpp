// Delays SIGINT and SIGTERM while a command makes a change of several steps, so that it can revert the change first.
#pragma once

#include <array>
#include <csignal>

#include "common/message/message.hpp"

namespace relevo::cli {

/// Records SIGINT and SIGTERM during its lifetime. A second signal of the same kind terminates the process at once.
/// Ignores SIGHUP and SIGPIPE, because a change to a virtual IP can disconnect the terminal.
class DeferredSignals {
 public:
  /// A signal prints `notice`, so that the user knows why the command continues.
  explicit DeferredSignals(const UserMessage& notice = {});
  ~DeferredSignals();
  DeferredSignals(const DeferredSignals&) = delete;
  DeferredSignals& operator=(const DeferredSignals&) = delete;

  /// Returns the number of the signal that the latest object has recorded, or 0.
  [[nodiscard]] static int received();
  /// Terminates the process with the recorded signal, if there is one. A shell stops a loop or a script only if the
  /// command was terminated by the signal.
  static void raise_received();

 private:
  static constexpr std::array numbers{SIGINT, SIGTERM, SIGHUP, SIGPIPE};
  std::array<struct sigaction, numbers.size()> previous_{};
};

}  // namespace relevo::cli
