// Synchronizes the event history between nodes. Each node periodically asks the others for the hours in which their
// history differs, so it receives the events that it missed while offline or partitioned (resmgr/events/log/merge.hpp).
#pragma once

#include <string>
#include <vector>

#include "cli/hostd/daemon/host_client.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/helper/helper_client.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Fetches missing events from the other nodes. The helper reads and writes the history file.
class HistorySync {
 public:
  HistorySync(io::Loop& loop, const SharedData& shared_data, HostClient& hosts, HelperClient& helper)
      : loop_(loop), shared_data_(shared_data), hosts_(hosts), helper_(helper), timer_(loop) {}
  HistorySync(const HistorySync&) = delete;
  HistorySync& operator=(const HistorySync&) = delete;

  /// Fetches the events that the local history lacks from the other nodes, and repeats that every 20 s.
  /// Most rounds compare only the last hours.
  void sync();

 private:
  /// Sends the summary of the local history to the named hosts, and stores the events that they return.
  void fetch(const std::vector<std::string>& names, const HistorySummary& summary, bool is_full);

  io::Loop& loop_;
  const SharedData& shared_data_;
  HostClient& hosts_;
  HelperClient& helper_;
  io::Timer timer_;
  bool is_syncing_ = false;
  Instant full_round_at_;  ///< when a round must compare the whole history again
};

}  // namespace relevo::cli::hostd
