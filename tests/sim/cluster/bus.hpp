// The membership layer of the simulation: rings, their total order, what each daemon delivers, and group views.
// It keeps the promises of extended virtual synchrony exactly and nothing more; faults come from network.cpp.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <variant>
#include <vector>

#include "common/base/rng.hpp"
#include "common/base/view.hpp"
#include "membership/groups/types.hpp"
#include "resmgr/controller/types.hpp"
#include "tests/sim/cluster/witness.hpp"

namespace relevo::sim {

using groups::Member;

/// One place in a ring's order.
struct Join {
  Member member;
};
struct Leave {
  groups::Departure departure;
};
/// The arbiter's word, which all members of a ring hear at the same place.
struct Vote {
  bool yes = false;
  std::uint64_t tenure = 0;  ///< changes when the vote goes to a node that did not share the previous one
};
struct BusDaemon;
/// A message between the daemons of a cluster with a witness.
struct Control {
  groups::Guarantee guarantee;
  std::function<void(BusDaemon&)> deliver;
};
using Entry = std::variant<groups::GroupMessage, Join, Leave, Vote, Control>;

struct Ring {
  RingId id;
  std::vector<NodeId> members;
  std::vector<Entry> log;
  std::map<NodeId, std::size_t> received;
  std::size_t voted = 0;  ///< the places up to the last Vote
  bool has_vote = false;  ///< by the last Vote
  bool frozen = false;    ///< a member is unreachable and the others have not noticed yet
};

/// What a daemon hands to its local client, in order. `place` names a message's place in the total order.
struct Handed {
  controller::Input input;
  RingId ring;
  std::size_t place = 0;
  bool is_message = false;
  std::uint64_t parting = 0;  ///< after the transitional configuration: which members went on together
};

/// The membership daemon of one host.
struct BusDaemon {
  NodeId id;
  bool up = false;
  bool paused = false;         ///< with its whole host
  bool client_paused = false;  ///< the local process reads nothing
  std::shared_ptr<Ring> ring;
  std::size_t delivered = 0;
  std::set<Member> group;
  std::deque<Entry> outbox;
  QuorumView quorum;
  bool saw_all = false;  ///< since it started
  bool reaches_arbiter = true;
  std::uint64_t solitude = 0;            ///< names the time since another node was in its ring. It survives a crash
  std::uint64_t vote_tenure = 0;         ///< of the last vote
  std::optional<RingId> lost_quorum_in;  ///< the last ring in which it had quorum and then lost it
  std::uint64_t parting = 0;
  std::optional<Member> client;  ///< the connected local process
  std::deque<Handed> inbox;      ///< for that client
  /// If set before the start, its real quorum core replaces the model in votes.cpp.
  std::shared_ptr<WitnessDaemon> witness;
};

class Bus {
 public:
  /// Two nodes without an arbiter use `two_node`: one of them has quorum, once it has seen the other.
  Bus(std::size_t nodes, bool arbiter, Rng rng);

  /// Adds two traits of the real arbiter that older scenarios were stored without. It votes for a majority too, so one
  /// of two resource managers can act while the other is down. It also gives the vote back to its last holder at once.
  void make_arbiter_realistic() { is_realistic_ = true; }

  /// Sets the function that is called whenever a daemon reports its quorum.
  void on_quorum(std::function<void(NodeId)> handler) { on_quorum_ = std::move(handler); }

  /// Sets the function that is called after each delivery or new ring in a daemon with a witness.
  void on_witness_event(std::function<void(NodeId)> handler) { on_witness_event_ = std::move(handler); }
  /// Reports the view of the daemon's real quorum core, if it has changed.
  void publish_quorum(BusDaemon& daemon);

  BusDaemon& at(NodeId id) { return daemons_.at(id); }
  [[nodiscard]] const std::map<NodeId, BusDaemon>& daemons() const { return daemons_; }

  /// A daemon starts alone on a ring of its own, or dies at once.
  void start(NodeId id);
  void kill(NodeId id);
  /// Pauses the daemon with its host. As after kill(), the caller must call end_hold() later.
  void pause(NodeId id);
  /// `vote_expired`: the pause was longer than the lease of the arbiter's vote.
  void resume(NodeId id, bool vote_expired);
  void set_client_paused(NodeId id, bool paused);
  /// Cuts a daemon off from the arbiter. As after kill(), the caller must call end_hold() later.
  void lose_arbiter(NodeId id);
  /// Ends the lease of the vote of a lone node that still cannot reach the arbiter.
  void expire_vote(NodeId id);
  /// Returns what the daemon answers when its resource manager asks for the tenure.
  [[nodiscard]] std::uint64_t tenure(NodeId id) const;
  /// For a reboot or a clean stop.
  void end_tenure(NodeId id) { at(id).solitude = 0; }
  /// As `relevo quorum unblock`.
  void cancel_wait_for_all(NodeId id);
  /// Changes the node list on all running daemons.
  void add_node(NodeId id);
  void remove_node(NodeId id);
  /// Counts the changes of rings, groups, quorum and connectivity.
  [[nodiscard]] std::uint64_t changes() const { return changes_; }
  void note_change() { ++changes_; }
  /// The arbiter gives a vote that a silent daemon may still count on to nobody else before this is called.
  void end_hold() { --holds_; }
  /// A local process connects (its member name is given back) or vanishes.
  Member connect(NodeId id);
  void disconnect(NodeId id);
  /// The ring stands still until the next reform().
  void freeze(NodeId id);
  /// `members` become one ring, each bringing what its old ring had.
  void reform(const std::vector<NodeId>& members);
  /// Order, receive and deliver a little, as the dice fall.
  void turn();
  /// Nothing is on its way: the next turn would change nothing.
  [[nodiscard]] bool is_quiet() const;
  void send(NodeId from, Entry entry) { at(from).outbox.push_back(std::move(entry)); }
  /// Queues an input for the connected process, behind the events that it has not read yet.
  void tell_client(NodeId id, controller::Input input) { hand(at(id), std::move(input)); }

 private:
  void hand(BusDaemon& daemon, controller::Input input);
  void tell_node_list(BusDaemon& daemon);
  void reload_node_list();
  void deliver(BusDaemon& daemon);
  void deliver_entry(BusDaemon& daemon, const Entry& entry, std::size_t place);
  void turn(Ring& ring);
  [[nodiscard]] bool may_deliver(const BusDaemon& daemon) const;
  void set_quorum(BusDaemon& daemon, const std::vector<NodeId>& members, bool only_withdraw);
  void set_real_quorum(BusDaemon& daemon, const std::vector<NodeId>& members, bool only_withdraw);
  [[nodiscard]] QuorumView count(const BusDaemon& daemon, const std::vector<NodeId>& members) const;
  /// The half that waits for the arbiter's word, and whom it would be refused to before that.
  [[nodiscard]] std::vector<NodeId> undecided() const;
  /// Returns the ring of a majority that is about to get or lose the arbiter's vote, or null.
  [[nodiscard]] Ring* majority_with_wrong_vote() const;
  void arbitrate();
  static void take_vote(BusDaemon& daemon, bool yes);
  void leave_ring(const std::vector<NodeId>& together, const Ring& old);
  void tell_view(BusDaemon& daemon, std::vector<Member> joined, std::vector<groups::Departure> left);

  std::map<NodeId, BusDaemon> daemons_;
  std::function<void(NodeId)> on_quorum_, on_witness_event_;
  bool arbiter_;
  bool is_realistic_ = false;
  Rng rng_;
  std::uint64_t last_seq_ = 0, last_parting_ = 0, changes_ = 0;
  std::uint32_t last_client_ = 0;
  std::vector<NodeId> vote_holders_;  ///< the last ones
  std::uint64_t vote_tenure_ = 0;
  int holds_ = 0;
};

}  // namespace relevo::sim
