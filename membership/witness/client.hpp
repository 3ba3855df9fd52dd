// A node's side of the witness, a store that gives the third vote to one of two nodes.
// docs/internals/witness.md has the rules.
#pragma once

#include <cstdint>
#include <optional>

#include "common/base/result.hpp"
#include "common/base/view.hpp"
#include "membership/quorum/device.hpp"
#include "membership/witness/claimant.hpp"
#include "membership/witness/closing.hpp"
#include "membership/witness/cycle.hpp"

namespace relevo::witness {

/// What a client starts with.
struct ClientOptions {
  Settings settings{};
  std::uint64_t device_id = 0;
  std::uint64_t seed = 0;        ///< random, and different for each client
  std::optional<Saved> saved{};  ///< the last Output::save that has reached the disk
  std::optional<Hold> hold{};    ///< the last Output::hold of this boot
};

/// The functions that take an event only record it. The caller then calls step().
class Client final : public quorum::Device {
 public:
  Client(const ClientOptions& options, Instant now);

  void configure(const Settings& settings, Instant now);
  void on_answer(const Answer& answer);
  /// Takes the peer's Output::statement of `ring`. Accepts any bytes.
  void on_statement(const RingId& ring, BytesView bytes);
  void on_manager(const ManagerReport& report) { report_ = report; }
  /// Reports the end of Output::save. `error` is empty if it has succeeded.
  void on_saved(const UserMessage& error, Instant now);
  /// Reports that this process has not run for that long.
  void on_pause(Duration length, Instant now) { claimant_.on_pause(length, local_, now); }
  /// Gives the watchdog a new vouch, if this node holds the vote. That needs no request.
  void request_vouch(Instant now) { vouched_ = now; }
  /// Tests the store now.
  void check(Instant now);
  /// Claims the vote although the peer may have newer changes. Errors: the node is not alone, or holds the vote.
  [[nodiscard]] Status unblock(Instant now);
  /// Returns the requests for a witness that is being removed, or nothing if this node has no record.
  [[nodiscard]] std::optional<Closing> closing() const;
  /// Acts on the events, the membership and the time.
  [[nodiscard]] Output step(const Situation& situation, Instant now);

  [[nodiscard]] bool is_alive() const override { return local_.health.is_good(); }
  [[nodiscard]] bool has_vote(const RingId& ring) const override;
  [[nodiscard]] bool is_refused(const RingId& ring) const override;
  [[nodiscard]] bool keeps_vote() const override { return local_.holds || claimant_.is_in_doubt(local_, now_); }
  /// The number is constant, because a node can win only if its peer has not had the vote since they met.
  [[nodiscard]] std::uint64_t tenure() const override { return keeps_vote() ? 1 : 0; }
  [[nodiscard]] std::optional<Instant> last_vouch() const override;
  [[nodiscard]] Instant vote_expires() const override { return Instant::max(); }
  [[nodiscard]] Instant silent_since(NodeId) const override { return local_.peer_silent_since.value_or(now_); }
  [[nodiscard]] std::optional<Instant> next_deadline() const override;

  [[nodiscard]] WitnessView view() const;
  /// Returns why this node lacks the vote when it is alone, and what the administrator can do. With both nodes in
  /// the ring, it names the holder if there is one.
  [[nodiscard]] UserMessage obstacle() const;
  [[nodiscard]] Summary summary(Instant now) const;

 private:
  void follow_ring(const Situation& situation);
  void follow_peer();
  void run();
  void save();
  void tell_peer();
  [[nodiscard]] bool are_in_sync() const;
  [[nodiscard]] bool is_ready() const;
  [[nodiscard]] bool is_stale() const;
  [[nodiscard]] UserMessage trouble() const;
  [[nodiscard]] std::string_view state() const;

  Local local_;
  Claimant claimant_;
  std::optional<Cycle> cycle_;  ///< while both nodes are in a complete ring
  ManagerReport report_;
  RingId received_in_;
  std::optional<Statement> received_, sent_;
  std::optional<Saved> saving_;
  std::optional<Hold> hold_;  ///< as the shell has it
  UserMessage disk_error_, logged_trouble_;
  Instant now_, vouched_{}, save_again_at_{};
  bool were_in_sync_ = false;
};

}  // namespace relevo::witness
