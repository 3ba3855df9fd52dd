// Collects the inputs of a scrape from the resource manager and the root helper, and renders them on a worker thread.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/core/resmgr_connection.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd::metrics {

/// The inputs of a scrape that do not come from the resource manager.
struct Sources {
  std::function<void(std::function<void(nlohmann::json)>)> host_metrics;  ///< the reply of HostMetrics
  std::function<void(std::function<void(std::string)>)> history;          ///< the end of the event history
  std::function<std::optional<WallTime>()> certificate_expiry{};          ///< empty without a web UI
};

/// Runs one collection at a time. Scrapes that arrive in the meantime share the next one.
class Collector {
 public:
  using Done = std::function<void(const std::string& text)>;

  Collector(io::Loop& loop, io::Root root, Sources sources);

  /// Calls `done` with metrics that were collected after this call.
  void scrape(Done done);
  /// Restarts the counters of failures, failovers and fence attempts at 0.
  void reset_counters();

 private:
  struct History;
  struct Forecast;
  struct Collection;
  void schedule();
  void collect();
  /// Adds the CIB, and fetches it first if it has changed.
  void collect_cib(const std::shared_ptr<Collection>& collection);
  /// Renders the collection after its last part has arrived.
  void on_part(const std::shared_ptr<Collection>& collection);
  void finish(const Collection& collection);

  io::Loop& loop_;
  io::Root root_;
  Sources sources_;
  ResmgrConnection resmgr_;
  resmgr::Snapshot snapshot_;  ///< the last one that was fetched
  io::Timer start_timer_;
  Instant next_start_;
  std::vector<Done> waiting_, collecting_;
  std::shared_ptr<History> history_;    ///< only the worker thread uses its content
  std::shared_ptr<Forecast> forecast_;  ///< likewise
};

}  // namespace relevo::cli::hostd::metrics
