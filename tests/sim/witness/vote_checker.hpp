// Judges each won claim by what has really happened in the store and on the two nodes.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "membership/witness/saved.hpp"

namespace relevo::sim {

/// The check of one witness.
class VoteChecker {
 public:
  enum class Verdict {
    no_win,
    correct,
    two_holders,
    stale_holder,    ///< the peer has won last, and the nodes have opened no record since
    remaining_risk,  ///< the store has lost a won claim that the loser had not seen, and the loser took its place
  };

  /// `has_predecessor` says whether the store has the record before this one.
  void on_created(const witness::Record& record, bool has_predecessor);
  /// Reports that a restore has removed the record.
  void on_lost(const witness::Record& record);
  /// Reports that the state has reached the node's disk.
  void on_saved(NodeId node, const witness::Saved& saved);
  /// Takes each hold that a client writes.
  [[nodiscard]] Verdict on_hold(const witness::Hold& hold);
  /// Reports that neither the node's client nor its file has the vote.
  void on_release(NodeId node) { holders_.erase(node); }

 private:
  [[nodiscard]] bool is_remaining_risk(const witness::Record& claim) const;

  std::set<NodeId> holders_;
  std::map<NodeId, witness::Record> wins_;  ///< the last one of each node since the last open record
  std::set<NodeId> informed_;               ///< the nodes that have stored since then that they are stale
  std::vector<witness::Record> lost_;
  std::optional<witness::Record> unblock_;  ///< the last forced record that was created
  bool is_unblock_lost_ = false;
  bool is_unblock_overtaken_ = false;        ///< the peer has created a claim while that record was lost
  std::vector<witness::Record> overtaking_;  ///< the claims that were created before a lost claim was repaired
};

}  // namespace relevo::sim
