// Derives incidents and failovers from the event history. docs/internals/incidents.md explains the rules.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/events/log/event_log.hpp"

namespace relevo::events {

/// Why an incident began, or why a resource left its node.
enum class Cause {
  node_lost,        ///< the node or its resource manager stopped responding
  node_fenced,      ///< the node was fenced on request while it was a member
  quorum_lost,      ///< the node was in a partition without quorum
  resource_failed,  ///< an operation of the resource failed, or an operation of a resource that it follows
  node_shutdown,
  node_joined,
  standby,
  move,           ///< a move or a ban was requested or cleared
  configuration,  ///< any other configuration change
  unknown,        ///< the history has no cause, for example because a transient node attribute changed
};
/// Returns the name of the enumerator. The names are stable, because metrics and JSON output contain them.
[[nodiscard]] std::string_view to_string(Cause cause);
/// Returns whether the cause is a fault. Only a fault begins an incident.
[[nodiscard]] constexpr bool is_fault(Cause cause) { return cause <= Cause::resource_failed; }

/// The downtime of a failover, split into parts that do not overlap.
struct FailoverPhases {
  /// Until the recovery began. After a node loss, it includes the grace period and the guard time.
  std::int64_t detection_ms = 0;
  std::int64_t fencing_ms = 0;  ///< from the fence request to its success
  std::int64_t stop_ms = 0;     ///< until the resource was stopped or demoted on the old node
  std::int64_t start_ms = 0;    ///< the rest, which includes the wait for other resources

  [[nodiscard]] std::int64_t total_ms() const { return detection_ms + fencing_ms + stop_ms + start_ms; }
  bool operator==(const FailoverPhases&) const = default;
};

/// A resource, or its promoted role, went from one node to another. It is a planned move unless is_fault(cause).
/// The `*_entry` members are indexes into the history.
struct Failover {
  std::string resource, from, to;
  bool is_promotion = false;  ///< the promoted role moved
  Cause cause = Cause::unknown;
  UserMessage cause_message;  ///< the item of `cause_entry` that explains the failover; secrets are not hidden
  std::string incident;       ///< empty for a planned move
  std::optional<std::size_t> cause_entry;
  std::optional<std::size_t> stop_entry;  ///< not set if the old node was lost
  std::size_t start_entry = 0;
  std::int64_t ended_ms = 0;  ///< the end of the start, in milliseconds since 1970
  FailoverPhases phases;      ///< all 0 for a live migration
  bool is_precise = true;     ///< false for entries of the first release, which have only whole seconds
};

/// A fault and the recovery from it.
struct Incident {
  std::string id;  ///< 16 hexadecimal digits; the same on all nodes that saw the fault
  Cause cause = Cause::unknown;
  UserMessage cause_message;                ///< the first event; secrets are not hidden
  std::string node, resource;               ///< what failed first; `resource` is empty for the fault of a node
  std::int64_t began_ms = 0, ended_ms = 0;  ///< the first and the last event, in milliseconds since 1970
  std::vector<std::size_t> entries;         ///< indexes into the history, ascending
};

/// The result of analyze_history(). Both lists are in the order of the history.
struct HistoryAnalysis {
  std::vector<Incident> incidents;
  std::vector<Failover> failovers;
};

/// Finds the incidents and the failovers. A restart on the same node is not a failover.
///
/// `detection_delay` is the time from a node failure to its detection. The history records only the detection.
[[nodiscard]] HistoryAnalysis analyze_history(const std::vector<Entry>& history, Duration detection_delay = {});

/// Returns the time of an entry in milliseconds since 1970. An absurd time is clamped, so differences cannot overflow.
[[nodiscard]] std::int64_t time_ms(const Entry& entry);

}  // namespace relevo::events
