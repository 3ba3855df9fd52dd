// Synchronizes the event history between nodes. A node asks the others for the hours in which their history differs, so
// it receives the events that it missed while offline or partitioned (resmgr/events/log/merge.hpp).
//
// A node asks after its own history has changed. Its request has the digests of that history, so the others notice what
// they lack, and ask in turn. While no history changes, only the rare full round opens a connection.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/hostd/daemon/host_client.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/daemon/sync_intervals.hpp"
#include "cli/hostd/helper/helper_client.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Fetches missing events from the other nodes. The helper reads and writes the history file.
class HistorySync {
 public:
  /// `on_return` is called for a host that answers after it has failed to.
  HistorySync(io::Loop& loop, const SharedData& shared_data, HostClient& hosts, HelperClient& helper,
              SyncIntervals intervals, std::function<void(const std::string&)> on_return)
      : loop_(loop),
        shared_data_(shared_data),
        hosts_(hosts),
        helper_(helper),
        intervals_(intervals),
        on_return_(std::move(on_return)),
        timer_(loop) {}
  HistorySync(const HistorySync&) = delete;
  HistorySync& operator=(const HistorySync&) = delete;

  /// Fetches the events that the local history lacks from the other nodes, if there is a reason to. It then repeats
  /// that test at each SyncIntervals::retry. Most rounds compare only the last hours.
  void sync();
  /// Notes the summary with which the host `name` has asked for events. If it differs, a round follows soon.
  void note_request(const std::string& name, const HistorySummary& theirs);

 private:
  /// Records the local summary as compared. Returns whether it has changed.
  bool record_summary(const HistorySummary& summary);
  /// Returns a few of the other `nodes`, starting with those in `preferred`.
  [[nodiscard]] Strings choose_hosts(Strings nodes, const std::set<std::string>& preferred) const;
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
  SyncIntervals intervals_;
  std::function<void(const std::string&)> on_return_;
  io::Timer timer_;
  bool is_syncing_ = false;
  std::map<std::int64_t, std::string> compared_;  ///< the local digests that the other hosts have been sent, by hour
  std::set<std::string> differing_;               ///< the hosts that may have events which this host lacks
  std::optional<std::int64_t> differs_since_;     ///< the time of the oldest such event
  std::set<std::string> unreachable_;             ///< the hosts whose last request has failed
  Instant asked_at_;                              ///< the start of the last round that contacted hosts
  std::map<std::string, std::string> rests_;      ///< by host, the point at which its reply was cut
  std::set<std::pair<std::string, std::string>> resumed_;  ///< the points that this round has asked for
  bool has_learned_ = false, lacks_rest_ = false;          ///< describe this round
  Instant full_round_at_;                                  ///< when a round must compare the whole history again
};

}  // namespace relevo::cli::hostd
