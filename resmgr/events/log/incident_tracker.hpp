// Assigns events to incidents, one event at a time. The resource manager uses it for the log, and analyze_history()
// for the stored history.
//
// The result must be the same on every node. It therefore depends only on events since the fault, because a node may
// have joined just before it. It does not depend on plan events, because only the DC has those at once.
#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <string>

#include "resmgr/events/log/event_class.hpp"
#include "resmgr/events/log/event_log.hpp"

namespace relevo::events {

/// Remembers the recent incidents. Its memory use is bounded.
class IncidentTracker {
 public:
  /// Returns the ID of the incident to which an item of an event belongs, or an empty string.
  [[nodiscard]] std::string add_event(const Entry& entry, const UserMessage& item);
  /// Reports a configuration change. The operations that it causes belong to no incident.
  void add_change();

 private:
  enum class Stage {
    recovering,  ///< every operation belongs to the incident
    finishing,   ///< something else can cause operations; only those that continue the recovery at once belong to it
    closed,
  };
  struct State {
    std::string id;
    /// The node whose partition had no quorum when it saw the fault. Empty if the fault is true for the whole cluster.
    std::string observer;
    Stage stage = Stage::recovering;
    std::int64_t last_ms = 0;
    bool awaits_takeover = false;  ///< a node was lost, and nothing has been started since
    bool regained_quorum = false;
    std::set<std::string> nodes;               ///< the nodes that were lost or fenced
    std::set<std::string> failure_nodes;       ///< the nodes on which an operation failed
    std::set<std::string> lost_nodes;          ///< reported by `node_lost`
    std::set<std::string> fence_targets;       ///< the nodes whose fencing has not succeeded yet
    std::set<std::string> inactive_resources;  ///< failed or stopped, and not started again
  };
  struct Event {
    const Entry& entry;
    const UserMessage& item;
    EventClass kind;
    std::string node, resource;
    std::int64_t began_ms, ended_ms;
  };

  template <class Predicate>
  State* find_newest(const Event& event, Predicate matches);
  static bool is_seen_by(const State& state, const Event& event);
  State& open(const Event& event);
  void adopt_surviving_partition(const Event& event);
  State* on_node_fault(const Event& event);
  State* on_failure(const Event& event);
  State* on_operation(const Event& event);
  State* find_for_operation(const Event& event, bool is_activation);

  std::deque<State> incidents_;  ///< the oldest first
};

}  // namespace relevo::events
