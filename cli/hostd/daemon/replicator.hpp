// Replicates the shared data. A host sends its own changes to all other hosts. It synchronizes with a few of them
// (fan_out.hpp) after it has learned something new, and at a long interval. It retries a host until that answers.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/daemon/sync_intervals.hpp"
#include "cli/hostd/protocol/operations.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Exchanges the shared data with the other hosts.
class Replicator {
 public:
  /// `on_sync` is called when the initial synchronization ends, and then at the start of each later round. It is
  /// never called earlier, because the local copy can be out of date until then.
  Replicator(io::Loop& loop, SharedData& shared_data, Peers& peers, std::function<void()> on_sync,
             SyncIntervals intervals = {});
  Replicator(const Replicator&) = delete;
  Replicator& operator=(const Replicator&) = delete;

  /// Starts the initial synchronization and the periodic one. Call it once, after the TLS port is open.
  void start();
  /// Calls `callback` after the first synchronization with the other hosts, which takes at most 2 s. Logins and
  /// sessions wait for it, because a session or a role may have been revoked while this host was down.
  void after_initial_sync(std::function<void()> callback);
  /// Synchronizes after a short delay, which combines consecutive changes into one synchronization.
  void schedule_sync(SharedData::Change cause);
  /// Synchronizes with all other hosts.
  void sync_with_all();
  /// Synchronizes with all other hosts once, and calls `done` with their replies.
  void sync_once(std::function<void(std::map<std::string, Reply>)> done);
  /// Sends the shared data to one host, and merges the copy that the host returns. After a failure, `done` is called
  /// with the error, and the exchange is repeated in the background.
  void sync_with(const std::string& name, std::function<void(Reply)> done = [](const Reply&) {});

 private:
  void sync_with_some();
  /// Synchronizes with the named hosts, and schedules the periodic round.
  void start_round(const std::vector<std::string>& names);
  void retry_later(const std::string& name);
  void retry();

  SharedData& shared_data_;
  Peers& peers_;
  std::function<void()> on_sync_;
  SyncIntervals intervals_;
  io::Timer sync_delay_timer_, periodic_sync_timer_, initial_sync_timer_, retry_timer_;
  std::set<std::string> missed_;  ///< the hosts for the next retry; `retry_timer_` runs unless it is empty
  bool initial_sync_done_ = false;
  bool is_relay_scheduled_ = false;                          ///< the periodic round has been brought forward
  std::vector<std::function<void()>> after_sync_callbacks_;  ///< the pending callbacks of after_initial_sync()
};

}  // namespace relevo::cli::hostd
