// A watchdog device of the kernel, or the socket that replaces it in the lab.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/io/fd.hpp"
#include "common/io/root.hpp"
#include "common/watchdog/state.hpp"
#include "common/watchdog/timing.hpp"

namespace relevo::watchdog {

/// What sysfs says about a watchdog.
struct DeviceInfo {
  std::string driver{};  ///< empty if the kernel does not publish it
  Grade grade = Grade::best_effort;
  bool nowayout = false;  ///< the watchdog cannot be stopped after it has been opened
};

/// Returns whether this host is a virtual machine, whose watchdog stops while it is paused.
[[nodiscard]] bool is_virtual_machine(const io::Root& root);

/// Describes the watchdog at `path` below `root` without opening it.
/// Errors: not_found, invalid (no watchdog, or one that only raises an alarm).
Result<DeviceInfo> inspect_device(const io::Root& root, const std::string& path);

/// An open watchdog. Warning: destroying the object without disarm() leaves the watchdog running.
class Device {
 public:
  /// Opens the watchdog at `path` below `root`, which starts and feeds it.
  /// Errors: those of inspect_device(), exists (another process has opened it).
  static Result<Device> open(const io::Root& root, const std::string& path);
  /// Uses a descriptor that is already open. This does not feed the watchdog.
  Device(io::Fd fd, std::string path);

  /// Sets the shortest timeout of at least `wanted` that the driver grants. It feeds the watchdog several times.
  Result<Granted> negotiate(std::chrono::seconds wanted);
  /// Feeds the watchdog exactly once, with a timeout that negotiate() has returned.
  Status feed(std::chrono::seconds timeout);
  /// Feeds the watchdog with its current timeout.
  Status keep_alive();
  /// Stops and closes the watchdog. After an error, as with nowayout, it stays open and must still be fed.
  Status disarm();

  [[nodiscard]] int descriptor() const { return fd_.get(); }
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] bool is_simulated() const { return simulated_; }
  /// Tells the lab to reset or power off this host. Requires is_simulated().
  Status simulate_reset(bool power_off);

 private:
  Result<std::chrono::seconds> set_timeout(std::chrono::seconds wanted);
  Status send(std::string_view request);
  Result<std::string> receive();
  Result<std::string> ask(std::string_view request);
  [[nodiscard]] Error system_error() const;

  io::Fd fd_;
  std::string path_;
  bool simulated_ = false;
  std::chrono::seconds timeout_{};  ///< zero while it is unknown
};

}  // namespace relevo::watchdog
