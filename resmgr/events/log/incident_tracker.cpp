// The rules that begin, extend and close an incident.
#include "resmgr/events/log/incident_tracker.hpp"

#include <algorithm>

#include "common/message/codes/event.hpp"
#include "resmgr/events/log/incidents.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::events {
namespace {

constexpr std::size_t max_tracked_incidents = 64, incident_id_length = 16;

/// The first release writes no marks. Its copies of an event get the same time when the histories are merged.
std::string incident_id_of(const Entry& entry, const UserMessage& item) {
  if (!entry.event_id.empty()) return entry.event_id;
  return model::md5_hex(fmt::format("{} {}", entry.at.seconds, stored_text(entry, item))).substr(0, incident_id_length);
}

}  // namespace

/// The view of a node without quorum never changes an incident of the cluster, because the other nodes do not have it.
template <class Predicate>
IncidentTracker::State* IncidentTracker::find_newest(const Event& event, Predicate matches) {
  const auto found = std::find_if(incidents_.rbegin(), incidents_.rend(), [&](const State& state) {
    return state.observer.empty() == event.entry.origin.empty() && matches(state);
  });
  return found == incidents_.rend() ? nullptr : &*found;
}

/// Returns whether the event comes from the partition without quorum that has the incident. A merge keeps one copy of
/// each event, so the events of one partition can name different members as their origin.
bool IncidentTracker::is_seen_by(const State& state, const Event& event) {
  if (state.observer == event.entry.origin) return true;
  if (event.kind == EventClass::quorum_lost || state.lost_nodes.contains(event.entry.origin)) return false;
  return event.kind != EventClass::node_lost || state.observer != event.node;
}

IncidentTracker::State& IncidentTracker::open(const Event& event) {
  // Nodes that are lost in one membership change have the same mark.
  auto id = incident_id_of(event.entry, event.item);
  if (auto* same = find_newest(event, [&](const State& state) { return state.id == id; })) return *same;
  if (incidents_.size() == max_tracked_incidents) incidents_.pop_front();
  auto& state = incidents_.emplace_back();
  state.id = std::move(id);
  state.observer = event.entry.origin;
  return state;
}

void IncidentTracker::add_change() {
  for (auto& state : incidents_)
    if (state.stage == Stage::recovering) state.stage = Stage::finishing;
}

/// While an arbiter decides, both halves report the other half as lost, and neither has quorum. The half that then
/// fences the other one or starts resources has won, so its incident is that of the cluster.
void IncidentTracker::adopt_surviving_partition(const Event& event) {
  if (is_node_local_event(event.entry)) return;
  const bool is_fence = event.kind == EventClass::fence_requested || event.kind == EventClass::fenced;
  const bool is_operation = event.kind == EventClass::activated || event.kind == EventClass::deactivated;
  for (auto& state : incidents_) {
    if (state.observer.empty() || state.lost_nodes.empty()) continue;
    if (event.item.is(msg::event::quorum_gained)) state.regained_quorum = true;
    if (state.regained_quorum && (state.lost_nodes.contains(event.node) ? is_fence : is_operation))
      state.observer.clear();
  }
}

IncidentTracker::State* IncidentTracker::on_node_fault(const Event& event) {
  const bool is_loss = event.kind == EventClass::node_lost;
  auto* state = find_newest(event, [&](const State& one) {
    const auto pause = event.ended_ms - one.last_ms;
    if (!one.observer.empty())
      return one.stage == Stage::recovering && pause <= cause_window_ms && is_seen_by(one, event);
    if (one.fence_targets.contains(event.node)) return true;
    // A failed operation can lead to fencing, but not after its resource has been recovered.
    if (!one.nodes.contains(event.node))
      return one.failure_nodes.contains(event.node) && !one.inactive_resources.empty() && pause <= cause_window_ms;
    return one.awaits_takeover ? pause <= start_window_ms : pause <= cause_window_ms;
  });
  if (state == nullptr && event.kind == EventClass::fence_cancelled) return nullptr;
  if (state == nullptr) state = &open(event);
  state->stage = Stage::recovering;
  if (event.node.empty()) return state;
  state->nodes.insert(event.node);
  if (is_loss || (event.kind == EventClass::fenced && state->observer.empty())) state->lost_nodes.insert(event.node);
  if (is_loss || event.kind == EventClass::fenced) state->awaits_takeover = true;
  if (event.kind == EventClass::fence_requested) state->fence_targets.insert(event.node);
  // With a witness, the request and the result of a fence can belong to different incidents.
  if (event.kind == EventClass::fenced && state->observer.empty())
    for (auto& other : incidents_) other.fence_targets.erase(event.node);
  // The cluster retries a failed fence only if the node is lost.
  if (event.kind == EventClass::fenced || event.kind == EventClass::fence_cancelled ||
      (event.kind == EventClass::fence_failed && !state->lost_nodes.contains(event.node)))
    state->fence_targets.erase(event.node);
  return state;
}

IncidentTracker::State* IncidentTracker::find_for_operation(const Event& event, bool is_activation) {
  const auto is_current = [&](const State& state) {
    const auto pause = event.began_ms - state.last_ms;
    // The stops of a recovery continue after an unrelated change, as when a group stops one member at a time.
    if (state.stage == Stage::finishing)
      return (is_activation || !state.inactive_resources.empty()) && pause <= transition_pause_ms;
    return state.stage == Stage::recovering &&
           pause <= (is_activation && state.awaits_takeover ? start_window_ms : cause_window_ms);
  };
  auto* own = find_newest(event, [&](const State& state) {
    return state.inactive_resources.contains(event.resource) &&
           (is_current(state) || (is_activation && event.began_ms - state.last_ms <= start_window_ms));
  });
  if (own != nullptr) return own;
  // A resource that starts without a stop was on a lost node, even if another resource has failed since. The target of
  // a fence counts too, because it can have rebooted before the fence is recorded.
  const auto has_current_loss = [&](const State& one) {
    return (!one.lost_nodes.empty() || !one.fence_targets.empty()) && is_current(one);
  };
  const auto awaits_takeover = [&](const State& one) { return one.awaits_takeover && has_current_loss(one); };
  if (is_activation) {
    if (auto* loss = find_newest(event, awaits_takeover)) return loss;
    if (auto* loss = find_newest(event, has_current_loss)) return loss;
  }
  return find_newest(event, [&](const State& state) {
    return is_current(state) && (state.observer.empty() || is_seen_by(state, event));
  });
}

IncidentTracker::State* IncidentTracker::on_failure(const Event& event) {
  // A failed monitor is a new fault. Any other operation can be a step of a recovery.
  const auto task = event.item.argument("task").text();
  auto* state = task == "monitor" ? nullptr : find_for_operation(event, task == "start" || task == "promote");
  if (state == nullptr) state = &open(event);
  state->stage = Stage::recovering;
  state->failure_nodes.insert(event.node);
  state->inactive_resources.insert(event.resource);
  return state;
}

IncidentTracker::State* IncidentTracker::on_operation(const Event& event) {
  const bool is_activation = event.kind == EventClass::activated;
  auto* state = find_for_operation(event, is_activation);
  for (auto& other : incidents_) {
    if (other.observer.empty() != event.entry.origin.empty()) continue;
    other.inactive_resources.erase(event.resource);
    if (state == nullptr) other.stage = Stage::closed;
  }
  if (state == nullptr) return nullptr;
  if (is_activation)
    state->awaits_takeover = false;
  else
    state->inactive_resources.insert(event.resource);
  return state;
}

std::string IncidentTracker::add_event(const Entry& entry, const UserMessage& item) {
  const auto now = time_ms(entry);
  const Event event{entry,
                    item,
                    classify_event(item),
                    item.argument("node").text(),
                    item.argument("resource").text(),
                    now - entry.duration_ms,
                    now};
  adopt_surviving_partition(event);
  State* state = nullptr;
  switch (event.kind) {
    case EventClass::activated:
    case EventClass::deactivated:
      state = on_operation(event);
      break;
    case EventClass::operation_failed:
      state = on_failure(event);
      break;
    case EventClass::node_joined:
      if (is_node_local_event(entry)) return {};
      // The event does not name the node that has joined. If a lost node is lost again, that is a new incident.
      for (auto& one : incidents_) {
        one.nodes.clear();
        one.failure_nodes.clear();
        if (!one.observer.empty()) one.lost_nodes.clear();
        // The target of a fence can return before its resources are recovered and the fence is recorded.
        if (one.stage == Stage::recovering && one.fence_targets.empty()) one.stage = Stage::finishing;
      }
      return {};
    case EventClass::node_shutdown:
      if (!is_node_local_event(entry)) add_change();
      return {};
    case EventClass::other:
      // Plan events and warnings belong to a recovery in progress, but they do not extend it.
      state = find_newest(event, [&](const State& one) {
        return one.stage == Stage::recovering && now - one.last_ms <= cause_window_ms;
      });
      return state == nullptr || !item.code().starts_with("event.") ? std::string() : state->id;
    default:
      state = on_node_fault(event);
  }
  if (state == nullptr) return {};
  state->last_ms = now;
  return state->id;
}

}  // namespace relevo::events
