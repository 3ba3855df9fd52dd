// Collects the incidents, and pairs each start of a resource with the outage that it ends.
#include "resmgr/events/log/incidents.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "common/message/codes/event.hpp"
#include "common/message/codes/witness.hpp"
#include "resmgr/events/log/incident_tracker.hpp"
#include "resmgr/events/log/planned_causes.hpp"

namespace relevo::events {
namespace {

/// A resource has left a node, and has not been started again.
struct Outage {
  std::string node;
  CauseRecord cause;
  std::string incident;
  std::int64_t began_ms = 0;
  std::optional<std::int64_t> detected_ms;  ///< not set after a node loss, until the recovery begins
  std::optional<std::int64_t> stopped_ms;
  std::optional<std::size_t> stop_entry;
  bool is_precise = true;
};

/// Where a resource is started, or where it is promoted. The instances of an anonymous clone share one name.
struct RoleState {
  std::map<std::string, std::size_t> nodes;  ///< each with the index of the start
  std::vector<Outage> outages;               ///< at most one for each node, the oldest first
  std::optional<Failover> migration;         ///< a live migration; the stop that follows it names the source
  bool was_started = false;                  ///< false if the last start is older than the history
};

/// The times of one node's loss and fencing within an incident.
struct NodeRecovery {
  std::optional<Outage> loss;
  std::optional<std::int64_t> fence_requested_ms, fenced_ms, first_start_ms;
  bool is_loss_shared = false, is_fence_cancelled = false;
};

Cause fault_cause_of(EventClass kind) {
  if (kind == EventClass::operation_failed) return Cause::resource_failed;
  if (kind == EventClass::quorum_lost) return Cause::quorum_lost;
  return kind == EventClass::node_lost ? Cause::node_lost : Cause::node_fenced;
}

/// Each part is limited to the time that is left, so the parts add up even if a clock was adjusted.
FailoverPhases split_downtime(const Outage& outage, const NodeRecovery& recovery, std::int64_t ended_ms) {
  auto left = std::max<std::int64_t>(ended_ms - outage.began_ms, 0);
  const auto take = [&](std::int64_t from, std::int64_t to) {
    const auto part = std::clamp<std::int64_t>(to - std::max(from, outage.began_ms), 0, left);
    left -= part;
    return part;
  };
  const auto fence_began = recovery.fence_requested_ms ? recovery.fence_requested_ms : recovery.fenced_ms;
  const auto detected = outage.detected_ms.value_or(fence_began.value_or(recovery.first_start_ms.value_or(ended_ms)));
  FailoverPhases phases;
  phases.detection_ms = take(outage.began_ms, detected);
  if (outage.stopped_ms) phases.stop_ms = take(detected, *outage.stopped_ms);
  if (recovery.fenced_ms) phases.fencing_ms = take(*fence_began, *recovery.fenced_ms);
  phases.start_ms = left;
  return phases;
}

class HistoryAnalyzer {
 public:
  HistoryAnalyzer(const std::vector<Entry>& history, Duration detection_delay)
      : history_(history), detection_delay_ms_(to_ms(detection_delay)) {}

  HistoryAnalysis run() && {
    for (; index_ < history_.size(); ++index_) {
      planned_.add(entry(), index_);
      if (!entry().version.empty())
        tracker_.add_change();
      else
        for (const auto& item : entry().description) read(item);
    }
    std::ranges::sort(result_.failovers, {}, &Failover::start_entry);
    return std::move(result_);
  }

 private:
  [[nodiscard]] const Entry& entry() const { return history_[index_]; }
  [[nodiscard]] std::int64_t now() const { return time_ms(entry()); }
  [[nodiscard]] std::int64_t operation_began() const { return now() - entry().duration_ms; }

  void read(const UserMessage& item) {
    const auto kind = classify_event(item);
    node_ = item.argument("node").text();
    resource_ = item.argument("resource").text();
    incident_ = tracker_.add_event(entry(), item);
    if (!incident_.empty()) extend_incident(item, kind);
    if (kind == EventClass::activated) on_activated(item);
    if (kind == EventClass::deactivated) on_deactivated(item.is(msg::event::resource_demoted));
    if (kind == EventClass::operation_failed) on_failed(item);
    if (kind == EventClass::node_lost || kind == EventClass::fenced) on_node_down(item, kind);
    if (kind == EventClass::fence_cancelled) on_fence_cancelled();
    if (kind == EventClass::fence_requested) on_fence_requested();
  }

  void on_fence_requested() {
    auto& recovery = recoveries_[incident_][node_];
    // The cancelled request has caused no downtime, unless its target was lost.
    if (std::exchange(recovery.is_fence_cancelled, false) && !recovery.loss) recovery.fence_requested_ms.reset();
    if (!recovery.fence_requested_ms) recovery.fence_requested_ms = now();
  }

  void extend_incident(const UserMessage& item, EventClass kind) {
    const auto [position, is_new] = incident_positions_.try_emplace(incident_, result_.incidents.size());
    if (is_new)
      result_.incidents.push_back(
          {incident_, fault_cause_of(kind), item, node_.empty() ? entry().origin : node_, resource_, now(), now(), {}});
    auto& incident = result_.incidents[position->second];
    // With a witness, each loss of a node begins with a claim, during which the survivor has no quorum.
    if (kind == EventClass::node_lost && !incident.cause_message.find(msg::witness::undecided).empty()) {
      incident.cause = Cause::node_lost;
      incident.cause_message = item;
      incident.node = node_;
    }
    incident.ended_ms = std::max(incident.ended_ms, now());
    if (incident.entries.empty() || incident.entries.back() != index_) incident.entries.push_back(index_);
    if (is_new || kind == EventClass::operation_failed) last_faults_[incident_] = {fault_cause_of(kind), item, index_};
  }

  /// Returns an outage that begins with the current operation.
  [[nodiscard]] Outage new_outage(const std::string& node, std::size_t active_since = 0) const {
    Outage outage;
    outage.node = node;
    outage.incident = incident_;
    outage.cause = incident_.empty() ? planned_.find(resource_, node, active_since) : last_faults_.at(incident_);
    if (outage.cause.cause == Cause::node_lost && is_node_local_event(entry())) outage.cause.cause = Cause::quorum_lost;
    outage.began_ms = operation_began();
    outage.detected_ms = outage.began_ms;
    outage.is_precise = entry().ms.has_value();
    return outage;
  }

  static Outage* find_outage(RoleState& role, const std::string& node) {
    const auto found = std::ranges::find(role.outages, node, &Outage::node);
    return found == role.outages.end() ? nullptr : &*found;
  }

  static Outage& set_outage(RoleState& role, Outage outage) {
    std::erase_if(role.outages, [&](const Outage& other) { return other.node == outage.node; });
    return role.outages.emplace_back(std::move(outage));
  }

  void on_deactivated(bool is_demotion) {
    // A failed instance can be stopped without a demote.
    if (!is_demotion && roles_[{resource_, true}].nodes.contains(node_)) on_deactivated(true);
    auto& role = roles_[{resource_, is_demotion}];
    auto* outage = find_outage(role, node_);
    const auto active = role.nodes.find(node_);
    const bool is_active = active != role.nodes.end();
    if (role.migration && role.migration->to != node_) {
      role.migration->from = node_;
      result_.failovers.push_back(*std::exchange(role.migration, {}));
    }
    // The stop after a failed start or after a live migration interrupts nothing.
    if (!is_active && (role.was_started || !role.outages.empty())) return;
    // An isolated node stops its resources while the others recover them. Their view counts.
    if (outage != nullptr && !outage->detected_ms && is_node_local_event(entry())) return;
    // An earlier outage did not happen if the failure was ignored, or if the node returned in time.
    if (outage == nullptr || outage->incident != incident_ || !outage->detected_ms)
      outage = &set_outage(role, new_outage(node_, is_active ? active->second : 0));
    outage->stopped_ms = now();
    outage->stop_entry = index_;
    role.nodes.erase(node_);
  }

  void on_failed(const UserMessage& item) {
    const auto task = item.argument("task").text();
    for (const bool is_promotion : {false, true}) {
      auto& role = roles_[{resource_, is_promotion}];
      if (!is_promotion && !role.was_started && role.outages.empty()) role.nodes.emplace(node_, index_);
      if (!role.nodes.contains(node_)) {
        // The target of a planned move has failed, so the failure decides where the resource runs next.
        if (!role.outages.empty() && role.outages.back().incident.empty()) {
          role.outages.back().cause = last_faults_.at(incident_);
          role.outages.back().incident = incident_;
        }
        continue;
      }
      auto* outage = find_outage(role, node_);
      if (outage == nullptr || outage->incident != incident_) outage = &set_outage(role, new_outage(node_));
      if (task == "stop" || task == "demote")
        outage->stopped_ms = now();
      else if (!outage->stopped_ms)
        outage->detected_ms = now();
    }
  }

  void on_node_down(const UserMessage& item, EventClass kind) {
    auto& recovery = recoveries_[incident_][node_];
    if (kind == EventClass::fenced && !recovery.fenced_ms) recovery.fenced_ms = now();
    if (!recovery.loss) {
      auto& loss = recovery.loss.emplace(new_outage(node_));
      if (!recovery.fence_requested_ms) loss.cause = {fault_cause_of(kind), item, index_};
      const auto delay = item.is(msg::event::resource_manager_lost) ? 0 : detection_delay_ms_;
      loss.began_ms = std::max(now() - delay, recovery.fence_requested_ms.value_or(now() - delay));
      loss.detected_ms.reset();
    }
    if (is_node_local_event(entry())) return share_loss_with_pending_fences(*recovery.loss);
    for (auto& [key, role] : roles_) apply_loss(role, *recovery.loss);
  }

  /// Copies a node loss that was seen without quorum to each incident with a pending fence of that node.
  /// If the node reboots quickly, its resources can start elsewhere before the fence is recorded.
  void share_loss_with_pending_fences(const Outage& loss) {
    for (auto& [incident, nodes] : recoveries_) {
      const auto target = nodes.find(loss.node);
      if (target == nodes.end()) continue;
      auto& recovery = target->second;
      if (!recovery.fence_requested_ms || recovery.is_fence_cancelled || recovery.loss) continue;
      recovery.is_loss_shared = true;
      auto& shared = recovery.loss.emplace(loss);
      shared.incident = incident;
      shared.cause = last_faults_.at(incident);
      shared.began_ms = std::max(loss.began_ms, *recovery.fence_requested_ms);
    }
  }

  /// Searches all incidents, because a node without quorum records the cancellation in a separate incident.
  void on_fence_cancelled() {
    for (auto& [incident, nodes] : recoveries_) {
      const auto target = nodes.find(node_);
      if (target == nodes.end() || target->second.fenced_ms) continue;
      target->second.is_fence_cancelled = true;
      if (std::exchange(target->second.is_loss_shared, false)) target->second.loss.reset();
    }
  }

  /// The node stays in `role.nodes`, because it can return before its resources are recovered.
  static void apply_loss(RoleState& role, const Outage& loss) {
    const auto* outage = find_outage(role, loss.node);
    if (outage != nullptr && outage->incident == loss.incident) return;
    if (role.nodes.contains(loss.node) || (outage != nullptr && outage->cause.cause == Cause::quorum_lost))
      set_outage(role, loss);
  }

  /// Applies the node losses of the current incident that on_node_down() could not apply. Either the loss was seen
  /// without quorum, or the history does not show where the resource ran.
  void apply_incident_losses(RoleState& role) {
    for (auto& [node, recovery] : recoveries_[incident_]) {
      if (!recovery.first_start_ms) recovery.first_start_ms = operation_began();
      if (!recovery.loss || node == node_) continue;
      if (!role.was_started && role.outages.empty()) role.nodes.emplace(node, 0);
      if (role.outages.empty() || role.outages.back().cause.cause == Cause::quorum_lost)
        apply_loss(role, *recovery.loss);
    }
  }

  void on_activated(const UserMessage& item) {
    const bool is_promotion = item.is(msg::event::resource_promoted);
    auto& role = roles_[{resource_, is_promotion}];
    role.migration.reset();
    if (item.is(msg::event::resource_migrated)) {
      role = {};
      role.migration = failover_of(new_outage(""), false);
      role.migration->phases = {};
    } else if (!incident_.empty()) {
      apply_incident_losses(role);
    }
    std::erase_if(role.outages, [&](const Outage& outage) {
      return outage.incident.empty() && operation_began() - outage.stopped_ms.value_or(now()) > start_window_ms;
    });
    auto from = node_;
    if (find_outage(role, node_) == nullptr && !role.outages.empty()) {
      from = role.outages.back().node;
      result_.failovers.push_back(failover_of(role.outages.back(), is_promotion));
    }
    std::erase_if(role.outages, [&](const Outage& outage) { return outage.node == from; });
    role.nodes.erase(from);
    role.nodes[node_] = index_;
    role.was_started = true;
  }

  Failover failover_of(const Outage& outage, bool is_promotion) {
    auto recovery = recoveries_[outage.incident][outage.node];
    if (!recovery.first_start_ms) recovery.first_start_ms = operation_began();
    return {resource_,
            outage.node,
            node_,
            is_promotion,
            outage.cause.cause,
            outage.cause.message,
            outage.incident,
            outage.cause.entry,
            outage.stop_entry,
            index_,
            now(),
            split_downtime(outage, recovery, now()),
            outage.is_precise && entry().ms.has_value()};
  }

  const std::vector<Entry>& history_;
  std::int64_t detection_delay_ms_;
  std::size_t index_ = 0;
  std::string node_, resource_, incident_;  ///< of the current event
  IncidentTracker tracker_;
  PlannedCauses planned_;
  std::map<std::pair<std::string, bool>, RoleState> roles_;                ///< by resource, and whether it is promoted
  std::map<std::string, std::map<std::string, NodeRecovery>> recoveries_;  ///< by incident and node
  std::map<std::string, CauseRecord> last_faults_;                         ///< by incident
  std::map<std::string, std::size_t> incident_positions_;
  HistoryAnalysis result_;
};

}  // namespace

std::string_view to_string(Cause cause) {
  constexpr std::array<std::string_view, 10> names = {"node_lost",     "node_fenced", "quorum_lost", "resource_failed",
                                                      "node_shutdown", "node_joined", "standby",     "move",
                                                      "configuration", "unknown"};
  static_assert(names.size() == static_cast<std::size_t>(Cause::unknown) + 1);
  return names[static_cast<std::size_t>(cause)];
}

std::int64_t time_ms(const Entry& entry) {
  constexpr std::int64_t max_seconds = std::int64_t{1} << 40;
  return std::clamp<std::int64_t>(entry.at.seconds, 0, max_seconds) * 1000 + entry.ms.value_or(0);
}

HistoryAnalysis analyze_history(const std::vector<Entry>& history, Duration detection_delay) {
  return HistoryAnalyzer(history, detection_delay).run();
}

}  // namespace relevo::events
