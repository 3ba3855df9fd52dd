// Decides what one node publishes about the provider of one virtual IP, so that placement can follow the traffic.
//
// Unlike an Assignment, a Route outlives the stop of the address. docs/internals/addresses.md has the rules.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/assignment/assignment.hpp"

namespace relevo::assignment {

/// What the other online nodes publish about the address.
struct Peers {
  std::uint64_t newest_route = 0;
  bool is_confirmed = false;  ///< one of them holds the address, and the provider has confirmed that
  bool has_failure = false;   ///< one of them gets no confirmation
};

/// Whether this node can expect a confirmation.
enum class Access : std::uint8_t { unknown, ok, failed };

class Route {
 public:
  /// `number` is what number() returned in the previous process.
  explicit Route(std::uint64_t number = 0) : number_(number) {}

  /// Call these when this node gets the address, and when it gives it up.
  void on_start(Instant now);
  void on_stop(Instant now);
  void observe(const Peers& peers);
  /// Makes a probe due at once, because a move to this node is planned.
  void request_probe(Instant now);
  /// Returns whether this node, which does not hold the address, must call `owner` now.
  [[nodiscard]] bool begin_probe(Instant now);
  /// Takes the result of a probe, or of a call of the Assignment.
  void on_result(Call call, const HookResult& result, Instant now, WallTime wall);
  /// Returns when begin_probe() is due, or when access() changes by itself.
  [[nodiscard]] Instant next_deadline(Instant now) const;

  /// Returns 0 unless the provider routes to this node, as far as it knows. Newer knowledge has a higher number.
  [[nodiscard]] std::uint64_t number() const { return number_; }
  [[nodiscard]] bool is_holder() const { return is_holder_; }
  [[nodiscard]] Access access(Instant now) const;
  /// Returns whether a requested probe has not ended yet.
  [[nodiscard]] bool is_probe_requested() const { return is_probe_requested_; }

 private:
  [[nodiscard]] Instant next_probe() const;
  void claim(WallTime wall);
  void on_holder_result(Call call, const HookResult& result, Instant now, WallTime wall);
  void on_probe_result(const HookResult& result, Instant now, WallTime wall);

  std::uint64_t number_, newest_seen_ = 0;
  bool is_holder_ = false, has_peer_failure_ = false;
  std::optional<Instant> unconfirmed_since_;
  bool is_request_accepted_ = false;  ///< since `unconfirmed_since_`

  bool has_failed_ = false;
  unsigned failed_starts_ = 0;  ///< how often this node has failed as the holder since its last confirmation
  Instant retry_at_{};          ///< before this time, a successful probe does not end the failure

  bool is_probe_requested_ = false, has_answer_ = false;
  std::optional<Instant> probe_began_;
  Instant probe_due_{}, answer_shown_until_{};
  unsigned probe_errors_ = 0;
};

}  // namespace relevo::assignment
