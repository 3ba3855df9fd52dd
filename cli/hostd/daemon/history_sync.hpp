// Synchronizes the event history between nodes. Each node periodically asks the others for the hours in which their
// history differs, so it receives the events that it missed while offline or partitioned (resmgr/events/log/merge.hpp).
#pragma once

#include <map>
#include <set>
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
  /// Notes where the reply of a host was cut, so that a later request of this round continues there.
  void note_rest(const std::string& name, const HistoryDelta& delta);
  /// Stores the texts, and then fetches the next part of a reply that was cut.
  void merge(const HistoryTexts& fetched, const HistorySummary& summary);
  void fetch_rest(const HistorySummary& summary);

  io::Loop& loop_;
  const SharedData& shared_data_;
  HostClient& hosts_;
  HelperClient& helper_;
  io::Timer timer_;
  bool is_syncing_ = false;
  std::map<std::string, std::string> rests_;               ///< by host, the point at which its reply was cut
  std::set<std::pair<std::string, std::string>> resumed_;  ///< the points that this round has asked for
  bool has_learned_ = false, lacks_rest_ = false;          ///< describe this round
  Instant full_round_at_;                                  ///< when a round must compare the whole history again
};

}  // namespace relevo::cli::hostd
