// Handles Ctrl-C: a command either says what continues after its exit, or delays the signal to revert its change.
#pragma once

#include <array>
#include <csignal>

#include "common/message/message.hpp"

namespace relevo::cli {

/// Makes Ctrl-C print `message` to standard error, on a line of its own, before it terminates the process.
/// It has no effect while a DeferredSignals object exists.
void print_on_interrupt(const UserMessage& message);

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
