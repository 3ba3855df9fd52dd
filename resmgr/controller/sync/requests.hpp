// What local clients asked for and have not been answered: commands on their way, waiting for disks, or held back.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/controller/replica/messages.hpp"

namespace relevo::controller {

/// What is known of a change that was sent when the quorum went: those who have it may have taken it.
[[nodiscard]] Error in_doubt(const UserMessage& why);

/// Commands of this node. Each is answered exactly once, unless its client left.
class PendingCommands {
 public:
  struct Pending {
    ConnectionId connection;
    std::uint64_t request = 0;
    Command command;                      ///< its id is given when it is sent
    bool sent = false;                    ///< since the last sync
    std::optional<cib::Version> applied;  ///< the configuration version that has to be on every disk
    Instant deadline;
    bool needs_votes = true;  ///< false for a change of the CIB that any partition accepts
    int times_sent = 0;
    Instant submitted{};
    bool is_held = false;  ///< it alters more than attributes, and waits in a partition that accepts only those
    /// At least once: whoever has it may go on without this node.
    [[nodiscard]] bool was_sent() const { return command.id != 0; }
  };

  /// Takes a client's command.
  void add(ConnectionId connection, std::uint64_t request, Command command, Instant now, Duration limit,
           bool needs_votes = true);
  /// Those to be multicast now, in order; they count as sent. Changes of the CIB only when there are votes for them.
  [[nodiscard]] std::vector<Command> take_unsent(bool with_changes, bool with_held = true);
  /// Returns the changes of the CIB that wait for votes, oldest first.
  [[nodiscard]] std::vector<const Pending*> waiting_changes() const;
  /// Holds the unsent changes for which `needs_all_rights` is true.
  void hold_if(const std::function<bool(const cib::Change&)>& needs_all_rights);
  /// Answers the held changes with the error.
  [[nodiscard]] std::vector<Reply> refuse_held(const Error& error);
  /// After a sync: what was sent and not applied is to be sent again; what was applied must be confirmed again.
  void resend_all();
  /// Keeps a change that the replica has refused, to send it again when there are votes for it.
  static void hold_back(Pending& refused);
  /// Moves the deadline of each change of the CIB to `deadline`, unless it is later.
  void extend_changes(Instant deadline);
  [[nodiscard]] Pending* find(std::uint64_t id);
  /// Removes it and gives the reply.
  std::optional<Reply> finish(std::uint64_t id, Answer answer);
  void client_gone(ConnectionId connection);
  /// Applied ones whose version is on all disks, by the given lowest version.
  [[nodiscard]] std::vector<Reply> stored_everywhere(const cib::Version& lowest);
  /// Applied ones that cannot become safe.
  [[nodiscard]] std::vector<Reply> answer_applied(const Error& error);
  /// Those that waited too long; the error tells what is known.
  [[nodiscard]] std::vector<Reply> expire(Instant now);
  /// Changes of the CIB that are not on their way: there is no quorum for them. Those that were sent before the quorum
  /// went are answered with doubt instead.
  [[nodiscard]] std::vector<Reply> refuse_changes(const Error& error);
  /// Answers every command that is not on its way, of any kind, as refuse_changes() does.
  [[nodiscard]] std::vector<Reply> refuse_unsent(const Error& error);
  /// Removes and returns the writes of that node's transient attributes, oldest first.
  [[nodiscard]] std::vector<Pending> take_attribute_writes(const std::string& node);
  /// Returns when the oldest write of that node's transient attributes was submitted, apart from those of `except`.
  [[nodiscard]] std::optional<Instant> oldest_attribute_write(const std::string& node, ConnectionId except) const;
  /// Gives those writes to `owner`. Returns them as they were, oldest first, so that their clients can be answered.
  [[nodiscard]] std::vector<Pending> hand_over_attribute_writes(const std::string& node, ConnectionId owner);
  /// Answers all writes of transient attributes with the error.
  [[nodiscard]] std::vector<Reply> refuse_attribute_writes(const Error& error);
  [[nodiscard]] bool has_attribute_write(ConnectionId connection) const;
  [[nodiscard]] std::optional<Instant> next_deadline() const;
  [[nodiscard]] bool is_empty() const { return pending_.empty(); }
  /// Returns whether a change that needs votes is pending, whether or not it has been sent.
  [[nodiscard]] bool has_changes() const;

 private:
  /// Removes those that `which` names and answers them.
  template <class Which, class AnswerOf>
  std::vector<Reply> take(Which which, AnswerOf answer_of) {
    std::vector<Reply> replies;
    std::erase_if(pending_, [&](const Pending& pending) {
      if (!which(pending)) return false;
      replies.push_back({pending.connection, pending.request, answer_of(pending)});
      return true;
    });
    return replies;
  }

  std::vector<Pending> pending_;
  std::uint64_t last_id_ = 0;
};

}  // namespace relevo::controller
