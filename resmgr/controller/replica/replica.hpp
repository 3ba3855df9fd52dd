// The replicated state. It applies the ordered messages, views and quorum reports to its parts, so all members of one
// synced view hold the same state. It sends nothing and knows no time.
//
// SharedCib holds the CIB, NodeTable the nodes and what is known about them, Fences the fence history, and
// DeviceTrust the distrusted fence devices. TwoNodeState is local to this node.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/cib/properties.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/controller/replica/ticket_revocations.hpp"
#include "resmgr/controller/replica/two_node_state.hpp"

namespace relevo::controller {

/// The name of the file that keeps a configuration which was not taken over.
[[nodiscard]] std::string apart_file(const cib::Version& version);

/// What a client's command did.
struct CommandOutcome {
  bool repeated = false;  ///< it had been applied before: a resent one
  bool configuration_changed = false;
  Answer answer;
  std::uint64_t fence = 0;  ///< the entry that tells what comes of the fence that was asked for
};

/// What an outcome means.
enum class FenceEffect {
  none,  ///< nobody waited for it any more
  failed,
  down,       ///< nothing runs there
  let_in,     ///< switched on, or allowed to take part
  outdated,   ///< it succeeded, but the node has rejoined since, so it proves nothing about the node now
  cancelled,  ///< the node returned before any device had run
};

/// A fence that ended before any device was called, or an unfencing that is no longer safe.
struct CancelledFence {
  enum class Cause { target_returned, quorum_lost, fencing_disabled, peer_lost };
  std::string target;
  Cause cause;
};

class Replica {
 public:
  /// What the disk had.
  void start(cib::Document cib, std::uint64_t lineage, ConfigAncestry trail, std::uint64_t unranked_epochs = 0);

  // ---- ordered events

  /// A regular configuration. Gives the nodes that count as lost by it.
  std::vector<NodeId> set_ring(const Configuration& ring);
  /// A transitional configuration: what is still delivered is seen by `together` alone.
  void ring_breaks(const std::vector<NodeId>& together) { partition_.together = together; }
  /// True when the partition's right to act changed.
  bool set_quorum(const QuorumView& quorum);
  /// A synced member left: how its node stands now.
  Standing depart(const groups::Departure& departure);
  /// The outcome of a sync: `image` from the `chosen` member, the others' own histories.
  Status load(const Image& image, const groups::Member& chosen, const std::map<groups::Member, Hello>& hellos);
  CommandOutcome apply(const Command& command, NodeId from);
  /// False: refused, because the node may not start anything now.
  bool apply(const OpRequest& request);
  /// True when it was a failure or something nobody asked for.
  bool apply(const OpResult& result);
  void apply(const NodeShutdown& shutdown);
  /// True when the node's standing changed by it.
  bool apply(const NodeLost& lost);
  /// Returns true if it has ended shutdown locks, so that the DC must plan again.
  bool apply(const Idle& idle);
  /// Merges a verdict, in sync or not. Returns whether the device has become trusted or distrusted by it.
  bool apply(const DeviceVerdict& verdict);
  /// Merges the verdicts from the disk. Returns false if they are damaged.
  bool restore_device_trust(const std::string& stored) { return device_trust_.merge_stored(stored); }
  /// True when the partition may act by it.
  bool apply(const Proceed& proceed);
  /// Gives the number of the entry: of a new one, or of one that is or was about the same.
  /// `planned`: the DC's plan asks for it.
  Result<std::uint64_t> begin_fence(const FenceRequest& request, bool planned = false);
  /// A call of a fence agent. False: it must not run, because its fence has ended or the partition may not fence.
  bool begin_fence_call(const executor::Operation& call);
  /// `devices` is the configuration that the fence has used, if that differs from the CIB; see FenceRepair.
  FenceEffect apply(const Fenced& fenced, const cib::Document* devices = nullptr);
  /// Gives the number of the entry that records it, or nothing if the proof is no longer valid.
  std::optional<std::uint64_t> apply(const PoweredOff& proof);
  /// The fences that ordered events have cancelled since the last call.
  [[nodiscard]] std::vector<CancelledFence> take_cancelled_fences() { return std::exchange(cancelled_fences_, {}); }

  // ---- what is known about absent nodes (proofs/evidence.cpp)
  /// Returns the absent nodes that count as stopped, although they can now get quorum without this partition, or
  /// although a live migration to them has outlasted their fence.
  /// The members can disagree on this, because each one has its own connection to the arbiter.
  [[nodiscard]] std::vector<NodeId> expired_absences() const;
  /// Marks such a node as lost, and returns whether it did. If there are other members, NodeLost must order this.
  bool expire_absence(NodeId node);
  /// Records the departure of a member during a sync as clean, if this state shows that its shutdown was over.
  /// The member must have been in sync with this state, and must have sent no result since.
  void accept_departure_during_sync(const groups::Member& member);
  /// Returns the absent nodes that a restarted process may still trust to hold nothing.
  [[nodiscard]] Departures departures() const;
  /// Takes the departures() of the previous process, if the Totem ring is still the same.
  /// `has_kept_quorum` means that the membership daemon has not lost quorum in that ring.
  void restore_departures(const Departures& saved, bool has_kept_quorum);
  /// Returns the other of two nodes, if this node is alone in the ring.
  [[nodiscard]] std::optional<NodeId> absent_peer() const;
  /// Returns whether the absent node was stopped or fenced, and its history shows everything that it may run.
  [[nodiscard]] bool is_known_stopped(NodeId node) const;
  [[nodiscard]] std::string node_state_text(NodeId node) const;
  /// Applies a record whose tenure has not ended. Returns whether the peer has become clean by it.
  bool resume_alone(const LoneRecord& record);
  /// See NodeTable::is_unclean().
  [[nodiscard]] bool is_unclean(NodeId node) const { return nodes_.is_unclean(cib_, node); }
  /// See NodeTable::check_unclean_nodes_kept().
  [[nodiscard]] Status check_unclean_nodes_kept(const cib::Document& after, bool has_status) const {
    return nodes_.check_unclean_nodes_kept(cib_, after, has_status);
  }
  /// Fails if the request would erase what is known about an unclean node now.
  [[nodiscard]] Status check_unclean_nodes_kept(const Request& request) const;
  /// Records that the other members may continue without this process, and acknowledge changes that it never sees.
  void on_left_behind() { two_nodes_.on_left_behind(partition_); }
  /// Returns whether the other of two nodes may have acknowledged changes while this process was not in sync.
  [[nodiscard]] bool has_unseen_peer() const { return two_nodes_.has_unseen_peer(); }

  // ---- questions

  [[nodiscard]] Image image() const;
  [[nodiscard]] const cib::Document& cib() const { return cib_.document(); }
  /// Returns the operation histories of the CIB, with fast lookups.
  [[nodiscard]] HistoryView history() const { return cib_.history(); }
  /// A cluster option that is a time.
  [[nodiscard]] Duration option(std::string_view name) const { return cib::duration_option(cib_.document(), name); }
  [[nodiscard]] Duration process_grace() const { return cib_.process_grace(); }
  /// Each node of a partition without quorum stops all its resources by itself. Otherwise the DC still plans.
  [[nodiscard]] bool stops_without_quorum() const;
  /// Returns whether this partition may run the resource although it has no quorum.
  [[nodiscard]] bool may_start_without_quorum(const std::string& resource) const;
  [[nodiscard]] bool ignores_quorum() const { return cib_.ignores_quorum(); }
  /// This partition has no quorum, and its DC plans only because some resources need none (`requires=nothing`).
  [[nodiscard]] bool runs_exempt_resources() const;
  /// Returns which resources would stop without quorum, as a rule that has no delay yet.
  [[nodiscard]] CutOffRule quorum_needs() const;
  /// What ran on a lost node waits so long for its end there: not at all when both halves of a cluster may act.
  [[nodiscard]] Duration guard_time() const;
  [[nodiscard]] std::uint64_t lineage() const { return cib_.lineage(); }
  [[nodiscard]] const ConfigAncestry& trail() const { return cib_.trail(); }
  /// By which level of releases all synced members compute: the lowest of theirs.
  [[nodiscard]] std::uint8_t level() const { return nodes_.level(); }
  /// See Details::proven.
  [[nodiscard]] bool is_proven(NodeId node) const { return nodes_.is_proven(node); }
  [[nodiscard]] const Configuration& ring() const { return partition_.ring; }
  [[nodiscard]] const QuorumView& quorum() const { return partition_.quorum; }
  /// Returns false during a change of the Totem ring. The quorum of the new ring is reported after its departures.
  [[nodiscard]] bool is_quorum_current() const { return partition_.together.empty() && partition_.has_quorum_report(); }
  /// Returns whether the Totem ring has gained a node whose resource manager has not been in a sync with this one.
  [[nodiscard]] bool may_expect_sync() const {
    return partition_.has_grown && ring().members.size() > seniority().size();
  }
  /// Returns why the partition has or lacks quorum.
  [[nodiscard]] UserMessage quorum_reason() const {
    return quorum().typed_reason.empty() ? verbatim(quorum().reason) : quorum().typed_reason;
  }
  /// Synced members, oldest first.
  [[nodiscard]] const std::vector<groups::Member>& seniority() const { return nodes_.members(); }
  [[nodiscard]] std::optional<groups::Member> leader() const;
  /// What only a leader may say counts from `member`. One that was not scheduled for a while may still take itself for
  /// the leader after the others have gone on without it.
  [[nodiscard]] bool follows(const groups::Member& member) const { return leader() == member; }
  /// Returns the last unfencing of a node that may run resources if it has failed, or null. Its agent may still run.
  [[nodiscard]] const FenceEntry* failed_unfencing(const std::string& target) const;
  /// Returns whether the node may run a resource that its history does not show, so that it cannot leave cleanly.
  [[nodiscard]] bool has_incomplete_history(NodeId node) const { return nodes_.has_incomplete_history(cib_, node); }
  [[nodiscard]] std::string name_of(NodeId node) const { return nodes_.name_of(node); }
  /// Returns the names of the members, in order of seniority.
  [[nodiscard]] std::vector<std::string> member_names() const;
  [[nodiscard]] std::optional<NodeId> node_of(const std::string& name) const { return nodes_.node_of(name); }
  [[nodiscard]] std::string uuid_of(NodeId node) const { return nodes_.uuid_of(cib_, node); }
  [[nodiscard]] const std::map<NodeId, std::string>& names() const { return nodes_.names(); }
  /// Returns whether a change may be accepted, because no other partition can acknowledge one that replaces it.
  [[nodiscard]] bool may_change() const;
  /// See controller::unfenced_peer().
  [[nodiscard]] std::optional<NodeId> unfenced_peer() const { return controller::unfenced_peer(view()); }
  /// See TwoNodeState::peer_that_may_be_ahead().
  [[nodiscard]] std::optional<NodeId> peer_that_may_be_ahead() const {
    return two_nodes_.peer_that_may_be_ahead(view());
  }
  /// Returns the unclean peer if no change is accepted before it has been fenced.
  [[nodiscard]] std::optional<NodeId> peer_to_fence_first() const;
  /// See TwoNodeState::unranked_epochs().
  [[nodiscard]] std::uint64_t unranked_epochs() const { return two_nodes_.unranked_epochs(); }
  /// Returns the version by which a sync ranks this state.
  [[nodiscard]] cib::Version ranked_version() const;
  /// This partition runs agents although it may not change the configuration: it ignores quorum, or its peer may be
  /// ahead. It stores the attributes that those agents write.
  [[nodiscard]] bool takes_only_attributes() const;
  /// If this partition may not change the CIB but accepts that change because it only revokes tickets: those tickets.
  [[nodiscard]] TicketRevocations revocations_without_votes(const cib::Change& change) const;
  /// The votes are there only because of nodes that came with an empty disk: somebody who is away may know changes that
  /// nobody here does, and what is changed now would be lost when he is back.
  [[nodiscard]] bool misses_memory() const;
  /// The votes of `members` are enough for what a change needs.
  [[nodiscard]] bool is_enough(const std::vector<groups::Member>& members) const {
    return partition_.is_enough(members);
  }
  /// Returns whether the synced members have more than half of the nodes' votes.
  [[nodiscard]] bool is_majority() const;
  /// What a node has told of its disk, if that does not take the configuration.
  [[nodiscard]] std::optional<std::string> disk_trouble(NodeId node) const;
  /// Hosts of the ring whose resource managers might know more than the synced ones, which therefore wait for them.
  [[nodiscard]] std::vector<NodeId> unheard() const;
  /// See Partition::can_minority_act().
  [[nodiscard]] bool can_minority_act() const { return partition_.can_minority_act(); }
  /// The partition has quorum and its state is the cluster's.
  [[nodiscard]] bool may_act() const { return partition_.may_act(); }
  /// Nodes that are members, not asked to shut down, and have nothing pending, count as quiet.
  [[nodiscard]] bool has_pending() const;
  [[nodiscard]] bool is_in_ring(NodeId node) const { return partition_.contains(node); }
  /// Returns false if the node is shutting down, and nothing keeps it in the cluster until the resource has arrived.
  [[nodiscard]] bool may_complete_migration(const std::string& target, const std::string& resource) const;
  /// Returns whether the source of a migration may still be running it, although a restart has lost its history.
  [[nodiscard]] bool is_source_unknown(const std::string& source) const;
  /// Nobody on the host can have stopped what it ran: its leases have to end.
  [[nodiscard]] bool is_orphaned(NodeId node) const { return nodes_.orphaned().contains(node) || is_in_ring(node); }
  [[nodiscard]] bool is_shutting_down(NodeId node) const;
  [[nodiscard]] bool is_idle() const { return cib_.is_idle(); }
  /// Counts everything that may need a plan.
  [[nodiscard]] std::uint64_t position() const { return cib_.position(); }
  [[nodiscard]] std::string digest() const;
  /// Returns the name of a cache that differs from a fresh computation, or an empty string.
  [[nodiscard]] std::string_view find_stale_cache() const;
  /// What belongs on disk, and its fingerprint.
  [[nodiscard]] std::string disk_text() const { return cib_.document().disk_text(); }

  [[nodiscard]] const Fences& fences() const { return fences_; }
  [[nodiscard]] const DeviceTrust& device_trust() const { return device_trust_; }
  /// Returns the boot ID with which the node has last joined, or an empty string.
  [[nodiscard]] std::string boot_of(NodeId node) const { return nodes_.incarnation_of(node).boot; }
  [[nodiscard]] bool is_fencing_enabled() const { return cib_.is_fencing_enabled(); }
  /// Returns the property `have-watchdog`.
  [[nodiscard]] bool has_watchdog() const { return cib_.has_watchdog(); }
  [[nodiscard]] bool may_fence() const;
  /// Returns whether this partition is certain to keep its right to fence while that node is off.
  [[nodiscard]] bool has_quorum_without(NodeId node) const;
  /// Returns whether any partition without quorum would start a resource.
  [[nodiscard]] bool starts_without_quorum() const;
  /// The node has a synced resource manager.
  [[nodiscard]] bool is_member(NodeId node) const { return nodes_.is_member(node); }
  /// Returns whether `node-pending-timeout` applies: the host is in the ring, and the cluster counts it as stopped.
  [[nodiscard]] bool may_fence_pending_node(NodeId node) const;
  /// The node is unclean, and is not in the ring.
  [[nodiscard]] bool is_unclean_and_silent(NodeId node) const;
  /// A pending fence may take the node down at any moment, so nothing is started on it.
  [[nodiscard]] bool is_being_fenced(const std::string& node) const;
  /// Returns whether the node has joined with another boot ID since the fence was dispatched.
  [[nodiscard]] bool has_rebooted(const FenceEntry& entry, NodeId node) const;
  /// Returns whether a fenced node may still act in its own partition, because no device has cut its power.
  [[nodiscard]] bool survives_fence(NodeId peer, const Fenced& fenced, const cib::Document& devices) const;
  /// Returns whether a device that provides unfencing took part in the fence.
  [[nodiscard]] bool has_cut_storage(NodeId peer, const Fenced& fenced, const cib::Document& devices) const;
  /// Returns whether an absent node can restart and act without meeting this node, which `wait_for_all` prevents.
  [[nodiscard]] bool can_absent_node_act() const;
  /// Who has that node fenced.
  [[nodiscard]] std::optional<groups::Member> fencer_of(const std::string& target) const;

  /// The nodes of cluster.conf. A reload changes them on all members at the same place in the order.
  void set_node_list(const std::vector<NodeName>& nodes);
  /// The name in cluster.conf. It becomes the property `cluster-name` when the nodes are added to the CIB.
  void set_cluster_name(std::string name) { cluster_name_ = std::move(name); }
  /// The connection to the membership daemon is lost. Returns the nodes whose absence has expired with it.
  std::vector<NodeId> set_members_unsynced();
  /// A new sync has begun: until load() the members that are known here are those of an older state.
  void begin_sync() { partition_.is_in_sync = false; }

 private:
  [[nodiscard]] ReplicaView view() const { return {cib_, nodes_, partition_}; }

  // ---- rights (replica.cpp)
  [[nodiscard]] bool has_votes() const { return is_enough(seniority()); }
  /// The resources that may run although this partition has no quorum. Empty while it has quorum.
  [[nodiscard]] const std::set<std::string>& exempt_resources() const;
  bool refresh_rights();
  void refresh_attributes();
  /// `are_new`: they were added to a running cluster, so they have never run a resource.
  bool ensure_nodes(bool are_new);

  // ---- the end of a sync (replica_load.cpp)
  void take_in(const groups::Member& member, const Hello& hello, bool joined);
  void refresh_absent();

  // ---- evidence (proofs/evidence.cpp)
  /// Records that a node is absent and may still run resources, and applies that to the pending fences.
  void mark(NodeId node, Standing standing);
  /// Nothing runs on the node, and it is not expected back.
  void mark_fenced(NodeId node, Evidence evidence = Evidence::fenced);
  /// Sets FenceEntry::overlaps_migration where it applies now.
  void flag_fences_during_migration();
  /// Returns what a successful fence proves, and sets its flag `overlaps_migration` accordingly.
  [[nodiscard]] Evidence evidence_of(FenceEntry& entry, NodeId node, bool self_fenced) const;
  void cancel_unfencing_of_others(NodeId lost);
  /// Returns the numbers of the failed unfencings that a cleanup of the fence history must keep.
  [[nodiscard]] std::vector<std::uint64_t> unfencings_that_delay_a_fence() const;

  // ---- commands and operations (replica_apply.cpp)
  Answer run(const cib::Change& change, bool& configuration_changed);
  Answer run(const AttributeRequest& attribute);
  /// Records an accepted request in the CIB.
  void write_down(const OpRequest& request, const std::string& uuid);
  [[nodiscard]] bool is_repeated_last_stop(const OpRequest& request, const std::string& uuid);
  /// Returns whether the node may be the target of a live migration.
  [[nodiscard]] bool accepts_migration(const std::string& target) const;

  // ---- fences (replica_fence.cpp)
  void run(const FenceRequest& request, CommandOutcome& outcome);
  Answer run(const FenceCleanupRequest& cleanup);
  Result<std::uint64_t> confirm_fence(const FenceRequest& request, NodeId node, FenceEntry* pending);
  /// Returns whether the other of two nodes can still win the fence race after these devices have fenced it.
  [[nodiscard]] bool can_still_fence(NodeId peer, const Fenced& fenced, const cib::Document& devices) const;
  /// What a successful fence means for its target.
  FenceEffect complete_fence(FenceEntry& entry, NodeId node, bool self_fenced);
  /// Cancels pending fences that are no longer justified, and marks members that a dispatched fence may still hit.
  void review_fences();

  SharedCib cib_;
  NodeTable nodes_;
  Partition partition_;
  TwoNodeState two_nodes_;
  Fences fences_;
  DeviceTrust device_trust_;
  std::vector<CancelledFence> cancelled_fences_;
  std::map<NodeId, LastCommand> commands_;
  std::string cluster_name_;
};

}  // namespace relevo::controller
