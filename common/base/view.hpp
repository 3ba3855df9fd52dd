// The cluster as the membership layer shows it to everyone above: configurations and quorum.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/ids.hpp"
#include "common/message/message.hpp"

namespace relevo {

/// A totem configuration. Members are sorted by node id.
/// Source: Moser et al., extended virtual synchrony.
struct Configuration {
  enum class Kind { transitional, regular };
  Kind kind = Kind::regular;
  RingId ring;  ///< transitional: the old ring
  std::vector<NodeId> members;
  bool operator==(const Configuration&) const = default;
};

/// What the resource manager must know about a witness; see docs/internals/witness.md.
struct WitnessView {
  NodeId holder{};                 ///< the member that has won a claim, or 0
  std::uint64_t sync_request = 0;  ///< changes when this node must confirm that it has stored every change
  UserMessage trouble{};           ///< why this node could not use the witness now
  bool was_unblocked = false;      ///< an administrator has given up the peer's changes, and no sync has followed
  bool operator==(const WitnessView&) const = default;
};

/// Whether this partition may act, and why.
struct QuorumView {
  bool quorate = false;
  std::uint32_t expected_votes = 0;
  std::uint32_t highest_expected = 0;
  std::uint32_t total_votes = 0;
  std::uint32_t quorum = 0;  ///< votes needed
  bool two_node = false;
  bool wait_for_all = false;          ///< the option is on
  bool waiting_for_all = false;       ///< still not quorate because not all were seen yet
  bool last_man_standing = false;
  bool auto_tie_breaker = false;
  bool allow_downscale = false;
  bool device_configured = false;     ///< an arbiter has a say
  bool device_alive = false;          ///< this node talks with it
  bool device_vote = false;           ///< it votes for this partition, and its votes are counted in total_votes
  bool device_pending = false;        ///< not quorate, but would be with its vote, which has not come yet
  /// The partition has lost quorum and awaits the device's decision. Active resources keep running, and none starts.
  /// An arbiter gives its vote to no other partition during this time. With a witness, the peer may already have won.
  /// In that case, this node does not regain quorum alone.
  bool in_doubt = false;
  std::uint32_t device_votes = 0;     ///< what its vote weighs
  RingId ring;
  std::vector<NodeId> members;
  std::vector<std::uint32_t> votes;  ///< one a member, same order
  std::string reason;                ///< one sentence for people, in English
  /// The same sentence as a code with arguments. It is verbatim(reason) if the daemon does not send a known code.
  UserMessage typed_reason{};
  /// Set if the device is a witness. With both nodes in the ring, `device_vote` then means that either could claim.
  std::optional<WitnessView> witness{};

  /// Sets `typed_reason`, and sets `reason` to its English text.
  void set_reason(UserMessage message) {
    reason = message.text();
    typed_reason = std::move(message);
  }
  bool operator==(const QuorumView&) const = default;
};

}  // namespace relevo
