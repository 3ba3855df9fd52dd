// Operates the watchdog of this host across restarts of the daemon.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include "common/io/root.hpp"
#include "common/watchdog/io/device.hpp"
#include "membership/watchdog/host/keeper.hpp"
#include "membership/watchdog/types.hpp"

namespace relevo::watchdog {

/// Resets or powers off a host whose watchdog is armed, without using the watchdog.
Status end_armed_host(sbd::TimeoutAction action);

/// Owns the device, its keeper process, and the files in /run that describe them.
///
/// save_last_feed() and set_idle() use only their files, so they may run while another thread uses the device.
class LocalWatchdog {
 public:
  /// Adopts a watchdog that an earlier process of this boot has left armed. This does not feed it.
  LocalWatchdog(io::Root root, std::string boot_id);

  [[nodiscard]] const std::optional<Armed>& armed() const { return armed_; }
  [[nodiscard]] bool is_simulated() const { return device_ && device_->is_simulated(); }
  Result<Armed> arm(const Arming& arming);
  /// Feeds the watchdog exactly once.
  Status feed(std::chrono::seconds timeout);
  /// Stops the watchdog. If the driver does not allow that, the keeper feeds it from now on.
  void disarm();
  /// Resets or powers off this host at once. Before a crash dump, the watchdog gets `dump_timeout`, or stops if that is
  /// 0.
  Status fence_host(sbd::TimeoutAction action, std::chrono::seconds dump_timeout);

  /// Records a feed for the next process. Any later use of the device first removes the record.
  void save_last_feed(const LastFeed& feed) const;
  /// Returns the record of the previous process, unless closing the device may have fed it since.
  [[nodiscard]] std::optional<LastFeed> load_last_feed() const;

  /// Records for the next process whether this node holds nothing.
  void set_idle(bool idle);
  [[nodiscard]] bool was_idle() const { return armed_ && idle_; }

 private:
  [[nodiscard]] std::string record_path() const { return root_.run_dir() + "/watchdog-armed"; }
  [[nodiscard]] std::string idle_path() const { return root_.run_dir() + "/watchdog-idle"; }
  [[nodiscard]] std::string last_feed_path() const { return root_.run_dir() + "/watchdog-fed"; }
  [[nodiscard]] std::string socket_path(std::string device) const;
  bool adopt(const std::string& path);
  Status open(const std::string& path);
  Status replace_keeper(Keeper::Task task);
  Result<Armed> set_up(const Arming& arming);
  void set_long_timeout();

  io::Root root_;
  std::string boot_id_;
  bool idle_;
  std::optional<Armed> armed_;
  std::optional<Device> device_;
  std::optional<Keeper> keeper_;
};

}  // namespace relevo::watchdog
