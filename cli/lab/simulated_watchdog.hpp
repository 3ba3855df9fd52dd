// The simulated watchdog of a lab node (`relevo lab up --watchdog`). It is a socket at /dev/watchdog that the node's
// keeper serves from outside, so it keeps running while the node is paused. docs/TESTING.md lists its requests.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/lab/topology.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::lab {

/// Behaves like a watchdog driver of the kernel. It does nothing for a host without a watchdog.
class SimulatedWatchdog {
 public:
  /// Creates the socket. Call it in the keeper, before the host starts.
  SimulatedWatchdog(const Lab& lab, const Host& host);

  /// Returns whether the host has a watchdog.
  [[nodiscard]] bool exists() const { return shortest_timeout_.count() > 0; }
  /// Binds the socket and creates the files in /sys/class/watchdog. Call it inside the host.
  Status install() const;
  /// Prepares the keeper to serve the host whose init process is `init`.
  void attach(pid_t init);

  /// Return the descriptors to poll, and the longest time to wait in milliseconds.
  [[nodiscard]] std::vector<int> descriptors() const { return {listener_.get(), connection_.get()}; }
  [[nodiscard]] int poll_timeout() const;
  /// Handles the pending requests and connections without blocking, and then checks the timer.
  void serve();
  /// Returns whether the host must go down now.
  [[nodiscard]] bool has_expired() const { return has_expired_; }
  /// Returns whether the host has asked to stay off.
  [[nodiscard]] bool stays_off() const { return stays_off_; }

 private:
  using Clock = std::chrono::steady_clock;

  void read_requests();
  void handle(std::string_view request);
  void feed() { expiry_ = Clock::now() + timeout_; }
  /// Updates the files in /sys/class/watchdog, and then sends the reply.
  void reply(std::string_view text) const;
  Status write_attributes() const;

  std::chrono::seconds shortest_timeout_, timeout_;
  io::Fd listener_, connection_;
  std::string root_;                         ///< the host's root directory, as this process sees it
  std::optional<Clock::time_point> expiry_;  ///< set while the watchdog is armed
  bool has_expired_ = false, stays_off_ = false;
};

/// Counts one reset of a host.
void record_reset(const Lab& lab, const Host& host);
/// Returns how often a host was reset by its watchdog or has rebooted itself.
[[nodiscard]] std::uint64_t reset_count(const Lab& lab, const Host& host);

}  // namespace relevo::cli::lab
