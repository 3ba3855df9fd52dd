// Renders the state of one host as Prometheus metrics. docs/guide/metrics.md lists the series.
#pragma once

#include <optional>
#include <set>
#include <string>

#include <nlohmann/json.hpp>

#include "cli/hostd/metrics/render/event_counters.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::hostd::metrics {

/// Everything that one scrape has collected. A part that could not be collected is empty.
struct Scrape {
  std::string version;
  LocalTime now{{}, {}};
  std::optional<cib::Document> cib;
  std::string local_node;
  std::optional<WallTime> last_change, certificate_expiry;
  nlohmann::json host;        ///< the reply of HostMetrics in the root helper
  nlohmann::json statistics;  ///< the resource manager's reply to `statistics`
  EventCounts events;
  std::map<std::string, bool> takeover_ready;  ///< by resource
  std::set<std::string> takeover_unchecked;    ///< the resources whose target has not run the takeover checks
  Duration cib_time{}, host_time{};            ///< how long collecting `cib` and `host` took
};

/// Returns the body of `/metrics`. It has no series about the cluster unless both daemons have answered.
[[nodiscard]] std::string render(const Scrape& scrape);

}  // namespace relevo::cli::hostd::metrics
