// Decides whether a set of nodes would have quorum, with the rule of the membership daemon.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "membership/quorum/basis.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::forecast {

/// The names of nodes.
using Members = std::set<std::string>;

/// Returns the cluster nodes that the status section shows in the membership.
[[nodiscard]] Members members_of(const cib::Document& document);

/// The numbers in a report of the membership daemon. A number that the report lacks is 0.
struct VoteCounts {
  std::int64_t present = 0, expected = 0, needed = 0;
};
/// Reads the numbers from the quorum reason of a snapshot.
[[nodiscard]] VoteCounts vote_counts_in(const UserMessage& quorum_reason);

/// The way in which a cluster counts its votes now.
class QuorumRule {
 public:
  /// `document` has the current membership.
  QuorumRule(const cib::Document& document, const Conditions& conditions);

  /// Returns whether the nodes would have quorum. It assumes that a voting quorum device keeps voting for them.
  [[nodiscard]] bool has_quorum(const Members& members) const {
    return has_quorum(members, witness_holder_.empty() ? has_arbiter_vote_ : members.contains(witness_holder_));
  }
  /// Returns whether only the vote of the quorum device is missing.
  [[nodiscard]] bool needs_arbiter(const Members& members) const {
    return !has_quorum(members) && has_quorum(members, true);
  }
  /// Returns whether one of two nodes has quorum.
  [[nodiscard]] bool is_two_node() const { return basis_.rule.two_node; }
  /// Returns whether a quorum device or auto_tie_breaker decides an even split.
  [[nodiscard]] bool has_tie_breaker() const { return options_.device || options_.auto_tie_breaker; }

 private:
  [[nodiscard]] bool has_quorum(const Members& members, bool with_arbiter) const;
  [[nodiscard]] quorum::Presence presence(const Members& members, bool with_arbiter) const;
  void count_unlisted_members(std::int64_t reported_votes);

  quorum::Options options_;
  quorum::Basis basis_;
  std::map<std::string, NodeId> ids_;
  Members current_;
  Members unlisted_;  ///< nodes that vote although the CIB shows them as offline
  bool is_quorate_;
  bool has_arbiter_vote_;
  std::string witness_holder_;  ///< this node keeps the vote of a witness, and its peer cannot claim it
  bool waits_for_all_ = false;
};

}  // namespace relevo::forecast
