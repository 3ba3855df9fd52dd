// The inputs, the output and the status of a node's witness client.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/note.hpp"
#include "common/base/time.hpp"
#include "membership/witness/saved.hpp"

namespace relevo::witness {

/// What cluster.conf says. A reload can change it without affecting the vote.
struct Settings {
  NodeId self{};
  NodeId peer{};
  std::string peer_name{};
  bool late_claim = true;
  Duration check_interval = 300s;
  Duration grace = 3s;              ///< FailureGrace::after_detection
  Duration detection_skew = 400ms;  ///< how much later than this node the peer may detect a split
  std::string name{};
  bool repeats_requests = true;  ///< on a share, the kernel retransmits, and a copy would only delay the original
};

/// The membership, as this node sees it.
struct Situation {
  RingId ring{};                  ///< the last regular configuration
  bool has_peer = false;          ///< the peer is in that ring
  bool is_synced = false;         ///< that ring is complete, and is not breaking up
  bool has_joint_quorum = false;  ///< this node has quorum through the peer's vote
  bool has_manager = false;       ///< the local resource manager is in its process group
  bool waits_for_all = false;
  bool lacks_carrier = false;
  bool detects_late = false;       ///< the ring waits for the whole grace period before it drops a node
  bool has_forced_quorum = false;  ///< the node has quorum alone, because the expected votes were lowered
};

/// What the shell does after a step, from top to bottom.
struct Output {
  /// If set, replaces the hold, or deletes it. That must happen before anything else of this step takes effect.
  std::optional<std::optional<Hold>> hold{};
  std::optional<Saved> save{};  ///< write it durably, and call Client::on_saved(). Nothing waits for that
  std::vector<Request> requests{};
  std::optional<Bytes> statement{};  ///< for the peer, in the total order of the current ring
  Notes notes{};
};

/// What the reports show.
struct Summary {
  std::string_view state{};  ///< one word; see docs/guide/witness.md
  std::uint64_t record = 0;  ///< the number of the stored record
  std::string peer_trouble{};
  std::uint64_t checks = 0;  ///< counts the checks of the store that have ended
  std::optional<Duration> since_check{};
  Duration claim_time{};  ///< how long the two requests of a claim took in the last cycle
  Duration deadline{};
  bool can_unblock = false;
  bool awaits_sync = false;  ///< the CIBs are not in sync, although this node was unblocked or has its peer
};

}  // namespace relevo::witness
