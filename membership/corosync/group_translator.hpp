// Translates the events of one connection into the callbacks of libcpg.
// docs/internals/corosync-libraries.md lists the guarantees.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/ipc/membership.hpp"
#include "membership/corosync/ring_tracker.hpp"
#include "membership/groups/types.hpp"

namespace relevo::corosync {

/// A member as libcpg names it.
struct Process {
  NodeId node;
  std::uint32_t pid = 0;
  auto operator<=>(const Process&) const = default;
};

/// A member that has joined or left.
struct Change {
  Process process;
  groups::Reason reason = groups::Reason::join;
  bool operator==(const Change&) const = default;
};

/// A change of the group. At least one member has joined or left.
struct GroupChange {
  std::string group;
  std::vector<Process> members;  ///< sorted
  std::vector<Change> left, joined;
  bool operator==(const GroupChange&) const = default;
};

/// A whole message.
struct Message {
  std::string group;
  Process from;
  Bytes data;
  bool operator==(const Message&) const = default;
};

/// A new Totem ring. It follows the departures and arrivals that the ring has caused.
struct RingChange {
  RingId ring;
  std::vector<NodeId> members;
  bool operator==(const RingChange&) const = default;
};

using GroupEvent = std::variant<GroupChange, Message, RingChange>;

/// The callbacks of a connection that is in at most one group at a time.
class GroupTranslator {
 public:
  /// With `reports_first_ring`, the current ring is reported after the first join.
  GroupTranslator(ipc::GroupMember self, bool reports_first_ring) : self_(self), owes_first_ring_(reports_first_ring) {}

  void on_configuration(const Configuration& configuration) { rings_.on_configuration(configuration); }
  void on_quorum(const QuorumView& view);
  void on_view(const ipc::GroupView& view);
  void on_message(const ipc::GroupMessage& message);

  [[nodiscard]] bool has_event() const { return !queue_.empty() && queue_.front().event; }
  [[nodiscard]] std::optional<GroupEvent> pop();
  /// Returns roughly how much memory the waiting events use.
  [[nodiscard]] std::size_t queued_bytes() const { return message_bytes_ + queue_.size() * sizeof(Place); }

 private:
  /// An event, or the place that is reserved for a message whose last fragment is still to come.
  struct Place {
    std::optional<GroupEvent> event;
    ipc::GroupMember reserved_by{};
  };
  struct Incomplete {
    Bytes data;
    bool has_place = false;
  };

  [[nodiscard]] GroupChange change_to(const ipc::GroupView& view) const;
  [[nodiscard]] std::deque<Place>::iterator place_of(ipc::GroupMember sender);
  void reserve_places();
  void discard_incomplete(ipc::GroupMember sender);
  void report_ring();

  ipc::GroupMember self_;
  RingTracker rings_;
  std::map<ipc::GroupMember, std::uint32_t> pids_;  ///< of the members; empty outside a group
  std::map<ipc::GroupMember, Incomplete> incomplete_;
  std::deque<Place> queue_;
  std::size_t message_bytes_ = 0;
  bool owes_first_ring_;
  bool owes_ring_ = false;  ///< a ring is complete, and its view of the group comes next
};

}  // namespace relevo::corosync
