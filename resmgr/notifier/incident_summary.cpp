// Takes the failovers from the analysis of the history, and finds the restarts, which that analysis leaves out.
#include "resmgr/notifier/incident_summary.hpp"

#include <algorithm>
#include <map>

#include "common/message/codes/notifier.hpp"
#include "resmgr/events/log/event_class.hpp"
#include "resmgr/notifier/format.hpp"

namespace relevo::notifier {
namespace {

using events::EventClass;

class Summarizer {
 public:
  Summarizer(const std::vector<events::Entry>& history, const Names& services)
      : history_(history), services_(services) {}

  void add(const events::Incident& incident, const std::vector<events::Failover>& failovers) {
    std::map<std::string, Recovery> recoveries;
    for (const auto index : incident.entries)
      for (const auto& item : history_[index].description) {
        read_fault(history_[index], item);
        read_operation(history_[index], item, recoveries);
      }
    for (const auto& one : failovers) {
      if (one.incident != incident.id) continue;
      auto& recovery = recoveries[one.resource];
      recovery.downtime_ms = std::max(recovery.downtime_ms, one.phases.total_ms());
      recovery.line = msg::notifier::failed_over(one.resource, one.from, one.to, duration_text(recovery.downtime_ms));
    }
    for (const auto& [resource, recovery] : recoveries) {
      if (recovery.line.empty() || !services_.contains(resource)) continue;
      summary.interrupted.insert(resource);
      summary.recoveries.push_back(recovery.line);
      summary.downtime_ms = std::max(summary.downtime_ms, totals_[resource] += recovery.downtime_ms);
    }
  }

  IncidentSummary summary;

 private:
  struct Recovery {
    std::map<std::string, std::int64_t> stopped_ms;  ///< by node
    std::int64_t downtime_ms = 0;
    UserMessage line;
  };

  void read_fault(const events::Entry& entry, const UserMessage& item) {
    const auto kind = events::classify_event(item);
    const auto node = item.argument("node").text();
    if (kind != EventClass::other && !events::is_node_local_event(entry)) summary.is_cluster_wide = true;
    if (kind == EventClass::node_lost || kind == EventClass::fenced) summary.lost_nodes.insert(node);
    if (kind == EventClass::fence_failed) summary.unfenced_nodes.insert(node);
    if (kind == EventClass::fenced) summary.unfenced_nodes.erase(node);
    const bool is_fault = kind == EventClass::node_lost || kind == EventClass::fenced ||
                          kind == EventClass::fence_failed || kind == EventClass::operation_failed;
    if (!is_fault || !listed_.insert(item).second) return;
    const auto shown = events::without_secrets(events::event_entry(entry.at, {item}));
    summary.faults.push_back(msg::notifier::at_time(time_text(events::time_ms(entry)), shown.description.front()));
  }

  static void read_operation(const events::Entry& entry, const UserMessage& item,
                             std::map<std::string, Recovery>& recoveries) {
    const auto kind = events::classify_event(item);
    const auto node = item.argument("node").text(), resource = item.argument("resource").text();
    if (kind == EventClass::operation_failed || kind == EventClass::deactivated)
      recoveries[resource].stopped_ms.emplace(node, events::time_ms(entry) - entry.duration_ms);
    if (kind != EventClass::activated) return;
    auto& recovery = recoveries[resource];
    if (const auto stop = recovery.stopped_ms.find(node); stop != recovery.stopped_ms.end()) {
      recovery.downtime_ms = std::max<std::int64_t>(events::time_ms(entry) - stop->second, 0);
      recovery.line = msg::notifier::restarted(resource, node, duration_text(recovery.downtime_ms));
    }
  }

  const std::vector<events::Entry>& history_;
  const Names& services_;
  std::set<UserMessage> listed_;
  std::map<std::string, std::int64_t> totals_;  ///< the downtime of each service
};

}  // namespace

IncidentSummary summarize(const std::vector<const events::Incident*>& incidents,
                          const events::HistoryAnalysis& analysis, const std::vector<events::Entry>& history,
                          const Names& services) {
  Summarizer summarizer(history, services);
  for (const auto* incident : incidents) summarizer.add(*incident, analysis.failovers);
  return std::move(summarizer.summary);
}

}  // namespace relevo::notifier
