// Reports a daemon's state to its service manager: systemd, or Relevo's supervisor, which uses the same protocol.
#pragma once

#include <optional>
#include <string>

#include "common/io/loop.hpp"

namespace relevo::io {

/// Sends sd_notify(3) messages if NOTIFY_SOCKET is set, and does nothing otherwise. The watchdog messages are sent from
/// the event loop. If the loop hangs they stop, and the service manager restarts the daemon.
class ServiceNotifier {
 public:
  /// Reads the sd_notify variables and removes them from the environment, so that child processes do not inherit them.
  explicit ServiceNotifier(Loop& loop);
  /// Reports that startup is complete, and starts the watchdog messages, about four per WATCHDOG_USEC.
  void ready();
  /// Sets the status line that `systemctl status` shows.
  void status(const std::string& text);
  /// Raises systemd's watchdog timeout to just below a long grace period. systemd would otherwise treat a pause of the
  /// whole host as a hang. A daemon that does hang is still restarted before the grace period ends.
  void set_grace_period(Duration grace);
  /// Reports that a clean shutdown has begun.
  void stopping();

 private:
  void send_message(const std::string& message) const;

  Loop& loop_;
  std::string socket_;
  Duration watchdog_{};
  std::optional<Steady> watchdog_timer_;  ///< the timer for the watchdog messages
};

}  // namespace relevo::io
