// What the notifier remembers about one alert between two runs. Each node has a copy, so that a new DC neither repeats
// nor forgets a message. All times are in milliseconds since 1970.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::notifier {

/// A set of names of nodes or resources.
using Names = std::set<std::string>;

/// One message. It is stored as text, because it must not change while its delivery is retried.
struct Message {
  std::string id;         ///< the same in each attempt to deliver the message
  std::string kind;       ///< `incident`, `readiness` or `test`
  bool is_ended = false;  ///< the problem is over, and no further message about it follows
  std::string problem;    ///< the same in all messages about one problem; the incident ID if there is one
  std::string subject;
  std::vector<std::string> happened;
  std::string downtime, next_step;
  std::int64_t downtime_ms = 0, began_ms = 0;
  Names nodes, resources;
  bool operator==(const Message&) const = default;
};

/// A reported incident or outage whose end has not been reported.
struct OpenIncident {
  std::string id;
  std::string title;           ///< the cause, as the subject of the first message gives it
  std::string resource, node;  ///< what failed first; `resource` is empty for the fault of a node
  std::int64_t began_ms = 0, downtime_ms = 0;
  Names lost_nodes;      ///< the nodes that were still offline
  Names down;            ///< the services that were still down
  Names without_target;  ///< the services that a failure has left without a node to fail over to
  std::int64_t further_faults = 0;
  std::int64_t improved_ms = 0;  ///< since when the next message has been due; 0 if it is not
  bool operator==(const OpenIncident&) const = default;
};

/// A reported loss of readiness whose end has not been reported.
struct OpenLoss {
  std::string id, title;
  std::int64_t began_ms = 0;
  std::map<std::string, bool> services;  ///< each with whether a defect was reported for it
  std::int64_t improved_ms = 0;          ///< since when all of them have been ready again; 0 if they are not
  bool operator==(const OpenLoss&) const = default;
};

/// A condition that is reported if it lasts.
struct Pending {
  std::int64_t began_ms = 0;
  std::int64_t waits_from_ms = 0, delay_ms = 0;  ///< the wait begins again when the delay changes
  bool operator==(const Pending&) const = default;
};

/// The memory of the notifier for one alert.
struct State {
  std::int64_t created_ms = 0;
  std::int64_t quorate_revision = 0, revision = 0;  ///< the number of changes made with quorum, and of all changes

  std::int64_t ignores_before_ms = 0;             ///< an incident that began earlier is not reported
  std::map<std::string, std::int64_t> incidents;  ///< the handled incidents, each with its beginning
  std::vector<OpenIncident> open_incidents;
  std::vector<OpenLoss> open_losses;
  std::map<std::string, Pending> pending_outages, pending_losses;  ///< by service
  Names was_ready, had_target;  ///< the services whose best verdict so far is `ready`, and `unchecked`
  /// When the recent messages about a node or a resource were made. Many of them mean that it is flapping.
  std::map<std::string, std::vector<std::int64_t>> recent;

  std::vector<Message> outbox;  ///< not delivered yet, the oldest first
  std::int64_t message_count = 0, failed_attempts = 0, last_attempt_ms = 0;
  std::string delivery_error;  ///< of the last attempt
  bool operator==(const State&) const = default;
};

/// Returns the state as one line of JSON.
[[nodiscard]] std::string encode_state(const State& state);
/// Returns nothing if the text is damaged. Unknown members are skipped, and missing ones have their default.
[[nodiscard]] std::optional<State> decode_state(std::string_view text);
/// Returns whether `a` replaces `b`. After a split, the copy of the partition that had quorum does.
[[nodiscard]] bool is_newer(const State& a, const State& b);

}  // namespace relevo::notifier
