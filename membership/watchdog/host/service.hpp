// The shell of the watchdog core, which runs in the membership daemon.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include "common/config/cluster_config.hpp"
#include "common/io/alarm.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "membership/watchdog/core.hpp"
#include "membership/watchdog/host/device_worker.hpp"
#include "membership/watchdog/host/disk_worker.hpp"
#include "membership/watchdog/host/local_watchdog.hpp"
#include "membership/watchdog/host/pause.hpp"
#include "membership/watchdog/host/reset_history.hpp"
#include "membership/watchdog/node_holdings.hpp"

namespace relevo::watchdog {

/// Reads the SBD configuration file, and checks it against cluster.conf. Returns the defaults if the watchdog is
/// disabled.
Result<sbd::Config> read_settings(const io::Root& root, const config::ClusterConfig& config);

/// What the service needs from the daemon. No function may call the service.
struct ServiceHooks {
  std::function<Membership()> membership;
  std::function<void(const Packet&)> send;
  std::function<void()> ping_arbiter;
  std::function<void(const State&)> publish;
};

/// Steps the core, and performs its output on the device, the disks and the files.
class Service {
 public:
  using Reply = std::function<void(Result<std::string>)>;

  Service(io::Loop& loop, const io::Root& root, NodeId self, Incarnation incarnation, ServiceHooks hooks);

  /// Applies cluster.conf, and reads the SBD configuration file. It must be the first call.
  void configure(const config::ClusterConfig& config);
  /// Does the same on a later turn of the loop, and reads the file on the disk thread.
  void reconfigure(const config::ClusterConfig& config);
  /// Passes a changed membership to the core. It costs nothing while the watchdog is disabled.
  void check_membership();
  void receive(const Packet& packet) { step(packet); }
  /// Calls `reply` once, now or later.
  void execute(const Command& command, const Reply& reply);
  /// Counts the DLM lockspaces of the kernel as held resources. Returns false while they wait for permission.
  [[nodiscard]] bool protect_lockspaces();
  /// Disarms the watchdog if the node holds nothing. The service does nothing afterward.
  void stop();
  [[nodiscard]] State state() const;

 private:
  [[nodiscard]] std::string promises_path() const { return root_.state_dir() + "/watchdog-promises"; }
  void apply_config(const config::ClusterConfig& config, const Result<sbd::Config>& file);
  void apply_settings();
  void watch_pause();
  void update_membership();
  void update_lockspaces();
  void step(const Input& input);
  void run(const Input& input);
  void notice_suspend();
  void step_core(const Input& input);
  void operate_device(const Output& output);
  void perform(const Output& output);
  void start_job(DiskJob job);
  void close_unused_disks();
  void store(const Promises& promises);
  void fence_host(const SelfFence& fence);
  void track_expected_reset();
  void answer(NodeId node, const Status& status);

  io::Loop& loop_;
  io::Root root_;
  NodeId self_;
  ServiceHooks hooks_;
  LocalWatchdog device_;
  DeviceWorker worker_;         ///< while it has a job, the loop must not use the device
  std::optional<Armed> armed_;  ///< the loop's copy of LocalWatchdog::armed()
  bool is_simulated_;
  Duration suspended_;  ///< since the boot, as far as the core knows
  Pause pause_;
  ResetHistory resets_;
  Core core_;
  io::Alarm alarm_;
  io::Timer pause_timer_, disk_cleanup_, lockspace_timer_, slow_read_;
  std::uint64_t last_reconfiguration_ = 0;
  NodeHoldings holdings_;
  Settings settings_;
  std::optional<WallTime> paused_until_;  ///< set during a pause
  std::map<NodeId, std::string> names_;
  std::map<std::string, DiskWorker> disks_;
  Membership membership_;
  std::optional<State> published_;
  std::map<NodeId, Reply> replies_;  ///< by fencing target; the entry of the local node waits for a confirmation
  bool stopped_ = false;
};

}  // namespace relevo::watchdog
