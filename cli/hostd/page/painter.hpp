// Builds the cluster state for the web UI from the snapshots of the resource manager. This can be slow in a large
// cluster, so it runs on a worker thread.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/page/forecast.hpp"
#include "common/io/root.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/journal/journal.hpp"

namespace relevo::cli::hostd::page {

/// An immutable text that the event loop shares with a worker thread.
using SharedText = std::shared_ptr<const std::string>;

/// A snapshot of the resource manager with its parsed CIB.
struct Sight {
  resmgr::Snapshot snapshot;
  cib::Document document;
};
/// Parses a snapshot from its JSON text.
Result<Sight> read_sight(const std::string& event);

/// Returns the average time from a node failure to its detection, based on the timers in the local configuration.
[[nodiscard]] Duration notice_time(const io::Root& root);

/// Serializes the cluster state, and caches the parsed history and the failover forecast. Not thread-safe.
class Painter {
 public:
  Painter(io::Root root, std::string host) : root_(std::move(root)), host_(std::move(host)) {}

  /// Returns the state. `event` is the snapshot, or null while the cluster is not running on this host. `journal` is
  /// the event history, or null if it has not been read yet.
  [[nodiscard]] nlohmann::json paint(const SharedText& event, const SharedText& journal, WallTime now);
  /// Updates the failover forecast from the snapshot of the last paint(). Does nothing during a transition, because the
  /// result would soon be outdated. Returns true if the forecast changed, so that paint() must run again.
  [[nodiscard]] bool foresee(WallTime now);
  /// Returns whether the cluster was idle, or not running, at the last paint().
  [[nodiscard]] bool is_idle() const { return !sight_ || sight_->snapshot.idle; }

 private:
  /// Returns whether this host has a cluster configuration. The result is not cached, because a setup or a destroy
  /// produces no snapshot while the cluster is stopped.
  [[nodiscard]] bool has_cluster() const;
  /// Returns the cluster name from the membership configuration, for a CIB that has none.
  const std::string& cluster_name();

  io::Root root_;
  std::string host_, cluster_name_;
  SharedText journal_;
  std::vector<journal::Entry> past_;
  std::unique_ptr<Sight> sight_;
  std::vector<Successor> successors_;
};

}  // namespace relevo::cli::hostd::page
