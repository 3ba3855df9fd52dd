// Takes this member through the sync rounds, and knows whether it is in sync or excluded.
// docs/internals/controller.md, "Joining", describes the protocol.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/controller/node/turn.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/sync/sync.hpp"

namespace relevo::controller {

/// This member's side of the sync protocol.
///
/// The caller builds the Hello and loads the Image, because both involve most parts of the controller.
/// A function that takes this member out of sync also marks the replica as out of sync.
class Synchronizer {
 public:
  /// `hello_timeout` is how long a round waits for a silent member.
  /// `exclusion_limit` is how long the other members may continue without this one before it drops out.
  Synchronizer(Duration hello_timeout, Duration exclusion_limit)
      : hello_timeout_(hello_timeout), exclusion_limit_(exclusion_limit) {}

  // ---- the sync round

  /// Starts a new round among `members`. The caller must then send a Hello.
  void begin_round(const std::vector<groups::Member>& members, Replica& replica, Instant now);
  /// Records the Details that precede a member's Hello.
  void on_details(const groups::Member& from, Details details) { round_.hear(from, std::move(details)); }
  /// Records a Hello. Returns true if it has restarted the round, so that the caller must send a new Hello.
  [[nodiscard]] bool on_hello(const groups::Member& from, Hello hello, const std::vector<groups::Member>& members,
                              Replica& replica, Turn& turn);
  /// Removes unresponsive members from the round. Returns true if `me` is one of them and must send a new Hello.
  [[nodiscard]] bool on_give_up(const GiveUp& message, const groups::Member& me, Replica& replica, Turn& turn);
  /// Removes a member that has left the group from the round.
  void on_departure(const groups::Departure& departure, Replica& replica);
  /// Acts on a round in which all Hellos have arrived. It checks the members' releases, and sends the Image if `me` has
  /// the best state.
  void continue_round(const groups::Member& me, Replica& replica, Turn& turn);
  /// Returns whether an Image from this sender completes the current round. Any other Image must be ignored.
  [[nodiscard]] bool awaits_image_from(const groups::Member& from, const groups::Member& me) const;
  /// Keeps a message that must be applied after the Image. Outside a round, the message is dropped.
  void defer(const groups::Member& from, Message message);
  /// Records that the Image has been loaded. This member is then in sync and no longer excluded.
  /// Calls request_resync().
  void finish_round(Turn& turn);
  /// Sends Resync if one is due after exclude_if_overdue(). Returns whether it did.
  [[nodiscard]] bool request_resync(Turn& turn);
  /// Records that a Resync from this member has been delivered.
  void on_own_resync();
  /// Returns the messages that defer() has kept, in their order of delivery.
  [[nodiscard]] std::vector<std::pair<groups::Member, Message>> take_deferred() { return round_.take_kept(); }

  // ---- timeouts

  /// On the DC, sends Proceed after the process grace if a node in the Totem ring has no resource manager in sync.
  void proceed_if_overdue(const groups::Member& me, const Replica& replica, Turn& turn);
  /// Excludes this member if the others have continued without it for too long.
  /// `has_to_stop` means that the exclusion will stop a resource.
  void exclude_if_overdue(bool has_to_stop, Replica& replica, Turn& turn);
  /// Sends GiveUp for the members that have delayed the round for too long.
  void give_up_if_overdue(const groups::Member& me, Turn& turn);
  /// Returns when give_up_if_overdue() is due.
  [[nodiscard]] std::optional<Instant> next_deadline(const groups::Member& me) const;
  /// Returns whether one of these three timeouts is running.
  [[nodiscard]] bool is_waiting() const { return round_.is_active() || unheard_since_ || passed_over_since_; }

  // ---- losing the cluster

  /// Records why this process starts without a usable CIB.
  void on_cib_unusable(UserMessage why) { offline_reason_ = std::move(why); }
  /// Records that the connection to the membership daemon has closed.
  void on_membership_lost(UserMessage why);
  /// Excludes this member. The others continue from a state that it lacks, and will start its resources.
  void exclude(UserMessage why, Replica& replica, Turn& turn);
  /// Excludes this member permanently, because the cluster has fenced its node.
  void on_own_fence(Replica& replica);
  /// Records that this member has left the group after its exclusion.
  void on_left_group() { passed_over_since_.reset(); }

  // ---- the current state

  /// Returns whether this member has the replicated state.
  [[nodiscard]] bool is_synced() const { return is_synced_; }
  /// Returns whether this member has been in sync since it connected to the membership daemon.
  [[nodiscard]] bool was_synced() const { return was_synced_; }
  /// Returns whether a round is running, or this member has requested one.
  [[nodiscard]] bool is_round_due() const { return round_.is_active() || awaits_resync(); }
  /// Returns whether the round of request_resync() has yet to begin.
  [[nodiscard]] bool awaits_resync() const { return undelivered_resyncs_ > 0; }
  /// Returns whether `me` is the DC.
  [[nodiscard]] bool is_dc(const groups::Member& me, const Replica& replica) const {
    return is_synced_ && replica.leader() == me;
  }
  /// Returns whether this member is excluded, and must therefore stop its resources.
  [[nodiscard]] bool is_excluded() const { return !exclusion_reason_.empty(); }
  /// Returns why this member is excluded. The message is empty if it is not.
  [[nodiscard]] const UserMessage& exclusion_reason() const { return exclusion_reason_; }
  /// Returns why this member has lost the cluster or could not start normally. Each successful sync clears it.
  [[nodiscard]] const UserMessage& offline_reason() const { return offline_reason_; }
  /// Returns whether this process has learned that its node was fenced.
  [[nodiscard]] bool was_fenced() const { return was_fenced_; }
  /// Returns the current or last round.
  [[nodiscard]] const SyncRound& round() const { return round_; }

 private:
  /// Leaves the members of an older release out of the round, or excludes this member.
  void check_releases(const groups::Member& me, Replica& replica, Turn& turn);
  void drop_out(UserMessage why, Replica& replica);

  Duration hello_timeout_, exclusion_limit_;
  SyncRound round_;
  /// During a sync, the members that the old replica still describes: they have stayed, and have sent no result since.
  std::set<groups::Member> current_members_;
  /// The nodes that have run an older release when this process last met them, with their names.
  std::map<NodeId, std::string> older_nodes_;
  bool is_synced_ = false;
  bool was_synced_ = false;
  bool has_sent_image_ = false;
  bool was_fenced_ = false;
  bool needs_resync_ = false;
  int undelivered_resyncs_ = 0;
  int recent_resyncs_ = 0;  ///< the requests since the last minute without one
  Instant last_resync_;
  std::optional<Instant> unheard_since_;      ///< the DC has waited since then for a resource manager in its ring
  std::optional<Instant> passed_over_since_;  ///< a GiveUp removed this member from the round at that time
  UserMessage exclusion_reason_;
  UserMessage offline_reason_;
};

}  // namespace relevo::controller
