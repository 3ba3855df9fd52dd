// Decides which sets of nodes can give a proof, and which sets can prevent one.
#pragma once

#include <cstdint>
#include <set>
#include "membership/watchdog/messages.hpp"
#include "membership/watchdog/types.hpp"

namespace relevo::watchdog {

/// Stands for the arbiter in a set of voters. No node has this ID.
inline constexpr NodeId arbiter_voter{0};

/// The nodes and the arbiter, with the quorum rules that currently apply to them.
class Voters {
 public:
  Voters(NodeId self, std::uint64_t incarnation, Instant now)
      : self_(self), incarnation_(incarnation), rules_since_(now) {}
  void update(const Membership& membership, Instant now);

  [[nodiscard]] NodeId self() const { return self_; }
  [[nodiscard]] const Membership& membership() const { return membership_; }
  [[nodiscard]] bool is_peer(NodeId node) const { return node != self_ && membership_.votes.contains(node); }
  /// Returns a digest of the quorum rules. Two quorums are certain to intersect only under the same rules.
  [[nodiscard]] std::uint64_t rules() const { return rules_; }
  [[nodiscard]] Instant rules_since() const { return rules_since_; }

  /// Returns whether there are two nodes without an arbiter or a tie breaker, so that only a disk can decide a split.
  [[nodiscard]] bool is_pair() const;
  /// Returns whether this partition may fence and start resources. For a pair without two_node, the resource manager
  /// decides that with no-quorum-policy.
  [[nodiscard]] bool may_act() const { return membership_.quorate || (is_pair() && !membership_.bases.is_two_node()); }
  /// Applies the rules of the quorum module, except that two_node needs both nodes.
  [[nodiscard]] bool is_quorum(const std::set<NodeId>& voters) const;
  /// Returns whether every quorum contains one of `voters`.
  [[nodiscard]] bool blocks_quorum(const std::set<NodeId>& voters) const;

  [[nodiscard]] Stamp stamp(Instant now) const { return {incarnation_, now}; }
  /// Returns whether this process can have made the stamp.
  [[nodiscard]] bool is_own(const Stamp& stamp, Instant now) const {
    return stamp.incarnation == incarnation_ && stamp.sent <= now;
  }
  void send_to_peers(const Message& message, Output& out) const;

 private:
  NodeId self_;
  std::uint64_t incarnation_;
  Membership membership_;
  quorum::Bases bases_;
  std::uint64_t rules_ = 0;
  Instant rules_since_;
};

}  // namespace relevo::watchdog
