// Builds the cluster state for the web UI from the snapshots of the resource manager. This can be slow in a large
// cluster, so it runs on a worker thread.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/downtime.hpp"
#include "cli/hostd/core/detection_time.hpp"
#include "common/io/root.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/forecast/readiness.hpp"

namespace relevo::cli::hostd::api {

/// An immutable text that the event loop shares with a worker thread.
using SharedText = std::shared_ptr<const std::string>;

/// A snapshot of the resource manager with its parsed CIB.
struct ParsedSnapshot {
  resmgr::Snapshot snapshot;
  cib::Document document;
};
/// Parses the CIB of a snapshot.
Result<ParsedSnapshot> parse_snapshot(const resmgr::Snapshot& snapshot);

/// Serializes the cluster state, and caches the parsed history and the failover forecast. Not thread-safe.
class StateSerializer {
 public:
  StateSerializer(io::Root root, std::string host) : root_(std::move(root)), host_(std::move(host)) {}

  /// Returns the state. `snapshot` is null while the cluster is not running on this host.
  /// `journal` is the event history, or null if it has not been read yet.
  [[nodiscard]] nlohmann::json serialize(const std::shared_ptr<const resmgr::Snapshot>& snapshot,
                                         const SharedText& journal, WallTime now);
  /// Updates the failover forecast from the snapshot of the last serialize(). Does nothing during a transition, because
  /// the result would soon be outdated. Returns true if the forecast changed, so that serialize() must run again.
  [[nodiscard]] bool update_forecast(WallTime now);
  /// Returns whether the cluster was idle, or not running, at the last serialize().
  [[nodiscard]] bool is_idle() const { return !parsed_ || parsed_->snapshot.idle; }

 private:
  /// Returns whether this host has a cluster configuration. The result is not cached, because a setup or a destroy
  /// produces no snapshot while the cluster is stopped.
  [[nodiscard]] bool has_cluster() const;
  /// Returns the cluster name from the membership configuration, for a CIB that has none.
  const std::string& cluster_name();

  io::Root root_;
  std::string host_, cluster_name_;
  SharedText journal_;
  std::vector<events::Entry> history_;
  std::shared_ptr<const resmgr::Snapshot> snapshot_;  ///< the source of `parsed_`
  std::unique_ptr<ParsedSnapshot> parsed_;
  bool has_forecast_ = false;  ///< `failovers_` was computed from `parsed_`
  std::vector<forecast::Readiness> failovers_;
  bool has_downtimes_ = false;  ///< `downtimes_` was computed from `parsed_` and `history_`
  Downtimes downtimes_;
  std::int64_t forecast_minute_ = 0;
};

}  // namespace relevo::cli::hostd::api
