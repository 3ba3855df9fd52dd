// The nodes of the cluster: their names, which of them are synced members, and what is known about the absent ones.
// docs/internals/safety.md states the rules that this file cites.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/controller/replica/partition.hpp"
#include "resmgr/controller/replica/shared_cib.hpp"
#include "resmgr/controller/replica/status.hpp"

namespace relevo::controller {

/// Why an absent node is known to hold nothing.
enum class Evidence : std::uint8_t {
  fenced,
  fenced_during_migration,  ///< holds for all resources but the migrating ones, until the migration has ended
  left_cleanly,
  never_started,
  saved_departure,
  same_tenure,  ///< it was stopped, and cannot have had quorum since (rule P11)
};

/// The replicated table of nodes.
///
/// A node's standing is stored in its `node_state`, because the scheduler and the tools read it there. The functions
/// that need it therefore take the CIB.
class NodeTable {
 public:
  // ---- names and members (node_table.cpp)

  /// Sets the nodes of cluster.conf.
  void set_configured(const std::vector<NodeName>& nodes);
  /// Forgets the nodes that are neither in cluster.conf nor in the CIB, so that they are not added again and fenced.
  void forget_removed(const SharedCib& cib);
  /// Replaces the table with that of an Image. The senders of `hellos` become the members.
  void load(const Image& image, const std::map<groups::Member, Hello>& hellos);
  /// Writes the table into an Image.
  void save(Image& image) const;
  void remove_member(const groups::Member& member) { std::erase(members_, member); }
  void remove_member(NodeId node);
  void remove_all_members() { members_.clear(); }
  /// Records that all members have been in sync with a majority; see Details::proven.
  void prove_members();
  /// Moves the members in safe mode to the end of the seniority, so that a healthy member is the DC.
  void rank_safe_mode_last(const SharedCib& cib);

  [[nodiscard]] const std::map<NodeId, std::string>& names() const { return names_; }
  [[nodiscard]] std::string name_of(NodeId node) const;
  [[nodiscard]] std::optional<NodeId> node_of(const std::string& name) const;
  /// Returns the node's ID in the CIB.
  [[nodiscard]] std::string uuid_of(const SharedCib& cib, NodeId node) const;
  /// Returns the synced members, oldest first.
  [[nodiscard]] const std::vector<groups::Member>& members() const { return members_; }
  /// Returns whether the node has a synced resource manager.
  [[nodiscard]] bool is_member(NodeId node) const;
  /// See Details::proven.
  [[nodiscard]] bool is_proven(NodeId node) const;
  [[nodiscard]] std::vector<groups::Member> proven_members() const;
  /// Returns the lowest protocol level of the members.
  [[nodiscard]] std::uint8_t level() const;
  /// Returns the last incarnation of the node that has joined. It is empty if none is known.
  [[nodiscard]] Incarnation incarnation_of(NodeId node) const;
  /// Returns the hosts that have left the ring after their resource manager had vanished.
  [[nodiscard]] const std::set<NodeId>& orphaned() const { return orphaned_; }
  void set_orphaned(NodeId node, bool is_orphaned);

  // ---- standing and evidence (proofs/absences.cpp)

  /// Returns the node's standing, or nothing if it has not been seen since the cluster started.
  [[nodiscard]] std::optional<Standing> standing_of(const SharedCib& cib, NodeId node) const;
  /// Returns whether the node is absent, and only a fence or a confirmation can release its resources.
  [[nodiscard]] bool is_unclean(const SharedCib& cib, NodeId node) const;
  /// Returns whether the node may run a resource that its history does not show, so that it cannot leave cleanly.
  [[nodiscard]] bool has_incomplete_history(const SharedCib& cib, NodeId node) const;
  /// Returns whether a live migration to the node may still be running on its source.
  [[nodiscard]] bool has_running_arrival(const SharedCib& cib, NodeId node) const;
  /// Returns whether the node counts as stopped, although the evidence for that has ended (rules P2 and P5).
  [[nodiscard]] bool has_expired_evidence(const SharedCib& cib, const Partition& partition, NodeId node) const;
  /// Returns the absent nodes that count as stopped, and whose history shows nothing active.
  [[nodiscard]] std::vector<NodeId> nodes_without_resources(const SharedCib& cib, const Partition& partition) const;
  /// Records that a node is absent and may still run resources.
  void mark_absent(SharedCib& cib, NodeId node, Standing standing) const;
  /// Records that a node is absent and needs no fence. No other function does that.
  void mark_stopped(SharedCib& cib, NodeId node, Evidence evidence) const;
  /// Updates cib::missed_fencing_notice of the absent nodes, after fencing has been enabled or disabled.
  void note_missed_fencing(SharedCib& cib) const;

  // ---- edits (proofs/unclean_edits.cpp)

  [[nodiscard]] bool has_unclean_node(const SharedCib& cib) const;
  /// Fails if `after`, the result of a change, lacks something that `cib` knows about an unclean node.
  /// `has_status` is false if `after` was made without the status section, which the change does not touch.
  [[nodiscard]] Status check_unclean_nodes_kept(const SharedCib& cib, const cib::Document& after,
                                                bool has_status) const;

 private:
  /// Returns the notices that stay when the transient attributes of this node are cleared because it is absent.
  [[nodiscard]] std::vector<std::string_view> notices_to_keep(const SharedCib& cib, NodeId node) const;

  /// A member's report from the last sync.
  struct Report {
    std::uint8_t level = own_level;
    bool is_proven = false;
  };

  std::map<NodeId, std::string> names_;
  std::set<NodeId> configured_;
  std::vector<groups::Member> members_;
  std::map<NodeId, Report> reports_;
  std::map<NodeId, Incarnation> incarnations_;
  std::set<NodeId> orphaned_;
};

}  // namespace relevo::controller
