// Decides when a node claims the vote, how long it is in doubt, and when a won claim counts (rules 5 and 6).
#pragma once

#include <cstdint>
#include <optional>

#include "membership/witness/claim.hpp"
#include "membership/witness/local.hpp"
#include "membership/witness/repair.hpp"
#include "membership/witness/unblocks.hpp"

namespace relevo::witness {

/// Runs the claims of a node that lacks the vote, and the repairs of a node that holds it.
class Claimant {
 public:
  /// `is_settled` is that of the hold that an earlier process has left.
  Claimant(bool is_settled, Instant now);

  /// Must be called before `local` gets the new situation. `cycle` is the number of this node's current cycle.
  void on_situation(const Situation& next, std::uint64_t cycle, Local& local, Instant now);
  void on_pause(Duration length, const Local& local, Instant now);
  void on_answer(const Answer& answer) { call_.on_answer(answer); }
  /// Begins an unblock.
  void force(Instant now);
  /// Makes the next pass begin without a wait.
  void check_now(Instant now) { next_pass_ = now; }
  void advance(Local& local, Instant now);
  [[nodiscard]] std::optional<Instant> next_deadline(const Local& local, Instant now) const;

  /// Returns whether the node would be in doubt without its peer.
  [[nodiscard]] bool is_in_doubt(const Local& local, Instant now) const;
  /// Returns whether the node tries to create a claim.
  [[nodiscard]] bool is_claiming() const { return mode_ && mode_ != Claim::Mode::watch; }
  /// Returns whether the node holds the vote alone, and may use it.
  [[nodiscard]] bool is_settled() const { return is_settled_; }
  /// Returns what the last pass in this ring has found, apart from failures.
  [[nodiscard]] Claim::Outcome finding() const { return finding_; }

 private:
  [[nodiscard]] bool wants_vote_alone(const Local& local) const;
  [[nodiscard]] Instant claims_at(const Local& local) const;
  [[nodiscard]] Instant settles_at(const Local& local) const;
  [[nodiscard]] std::optional<Claim::Mode> wanted_mode(const Local& local, Instant now) const;
  void cancel(Instant now);
  void run_claim(Local& local, Instant now);
  void run_unblock(Local& local, Instant now);
  void on_outcome(Claim::Outcome outcome, Local& local, Instant now);
  void win(Local& local, Instant now);
  void run_repair(Local& local, Instant now);

  Call call_;
  std::optional<Claim> claim_;
  std::optional<Unblock> unblock_;
  std::optional<Repair> repair_;
  std::optional<Claim::Mode> mode_;
  std::optional<std::uint64_t> nonce_;
  Claim::Outcome finding_ = Claim::Outcome::possible;
  Statement last_peer_;                     ///< from the last ring with the peer
  std::optional<Instant> lost_peer_;        ///< when the joint quorum ended. The doubt counts from here
  std::optional<Instant> peer_doubts_;      ///< when the peer last left the ring, if it may have been in doubt then
  std::optional<Instant> reading_since_;    ///< since when every watch has found that a claim is possible
  Instant paused_from_{}, paused_until_{};  ///< a loss of the peer between these is the result of a pause
  Instant doubt_ends_{}, prompt_until_{}, forced_until_{}, next_pass_{};
  bool is_settled_;
};

}  // namespace relevo::witness
