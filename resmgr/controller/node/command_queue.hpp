// Takes the commands of this node's clients from submission to reply. It decides when each is sent, refused or
// acknowledged. docs/internals/controller.md, "Acknowledging a change", gives the rules.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "resmgr/controller/dc/fence_repair.hpp"
#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/replica/ticket_revocations.hpp"
#include "resmgr/controller/sync/disks.hpp"
#include "resmgr/controller/sync/requests.hpp"

namespace relevo::controller {

/// The commands that this node has accepted and not yet answered: CIB changes, cleanups, attribute writes and fences.
class CommandQueue {
 public:
  /// The content of a command.
  using Body = decltype(Command::what);

  /// `request_limit` is how long a command may wait before it fails.
  explicit CommandQueue(Duration request_limit) : request_limit_(request_limit) {}
  /// Adds the time in which the membership daemon detects a failure. No message is delivered during that time.
  void set_grace(Duration grace) { grace_ = grace; }
  /// Sets the random number of this process. Each command carries it, so that a resent command is applied only once.
  void set_instance(std::uint64_t instance) { instance_ = instance; }

  // ---- accepting commands

  /// Queues a client's change of the CIB, or refuses it at once if it cannot succeed.
  void submit_change(ConnectionId connection, std::uint64_t request, cib::Change change, const NodeView& node,
                     Turn& turn);
  /// Queues any other command of a client.
  void submit(ConnectionId connection, std::uint64_t request, Body body, Instant now);
  /// Queues a command of the controller itself. No client receives its reply.
  void submit_internal(Body body, Instant now);
  /// Forgets the commands of a client that has disconnected.
  void client_gone(ConnectionId connection);

  // ---- sending

  /// Exchanges the writes of this node's transient attributes with `own_attributes`, and refuses the commands that
  /// would delay a local stop. `is_stopping` means that a local stop still has resources to stop.
  void serve_own_attributes(bool is_stopping, const NodeView& node, OwnAttributes& own_attributes, Turn& turn);
  /// Fails the commands that have waited too long. A change does not expire during the first fence of the other of two
  /// nodes.
  void expire(const Replica& replica, Turn& turn);
  /// Returns the changes that wait for the right to change the CIB.
  [[nodiscard]] std::vector<const PendingCommands::Pending*> waiting_changes() const {
    return pending_.waiting_changes();
  }
  /// Keeps those changes waiting for the fence of `peer` that uses them, or refuses them.
  void follow_repair(const FenceRepair& repair, NodeId peer, const Replica& replica, Turn& turn);
  /// Queues the ticket revocations that were made without quorum and then lost in a merge. The node must be in sync.
  void repeat_lost_revocations(const NodeView& node, Turn& turn);
  /// Refuses the unsent changes that the partition cannot accept. The node must be in sync.
  void refuse_impossible_changes(const NodeView& node, Turn& turn);
  /// Multicasts the commands that the partition can accept now. The node must be in sync.
  void send_unsent(const NodeView& node, Turn& turn);
  /// Marks all commands as unsent, because members ignore commands during a sync.
  void resend_all() { pending_.resend_all(); }
  /// Returns when the next command expires.
  [[nodiscard]] std::optional<Instant> next_deadline() const { return pending_.next_deadline(); }
  /// Returns whether a change that needs votes has not been answered yet.
  [[nodiscard]] bool has_changes() const { return pending_.has_changes(); }

  // ---- replying

  /// Handles the outcome of an ordered command. Commands of other processes are ignored.
  void on_applied(const groups::Member& from, const Command& command, CommandOutcome outcome, const Disks& disks,
                  const NodeView& node, Turn& turn);
  /// Acknowledges the changes that enough nodes have stored.
  void acknowledge_stored(const Disks& disks, const NodeView& node, Turn& turn);
  /// Answers the fence requests whose fence has ended, or whose outcome this node can no longer learn.
  void answer_fence_requests(const NodeView& node, Turn& turn);
  /// Removes the replies to internal commands from the step's output.
  static void drop_internal_replies(Turn& turn);

 private:
  /// A fence request that has been ordered. `number` is its entry in the replicated list of fences.
  struct FenceWaiter {
    ConnectionId connection;
    std::uint64_t request = 0, number = 0;
  };
  void add(ConnectionId connection, std::uint64_t request, Body body, Instant now, bool needs_votes);
  void answer_delayed_attribute_writes(const NodeView& node, OwnAttributes& own_attributes, Turn& turn);
  void answer_without_cluster(bool is_stopping, const NodeView& node, OwnAttributes& own_attributes, Turn& turn);

  Duration request_limit_, grace_{};
  std::uint64_t instance_ = 0;
  PendingCommands pending_;
  std::vector<FenceWaiter> fence_waiters_;
  std::set<std::uint64_t> attribute_changes_;  ///< IDs of changes that were applied without quorum and await the disks
  TicketRevocations revocations_;              ///< made on this node since it last could change the CIB
};

}  // namespace relevo::controller
