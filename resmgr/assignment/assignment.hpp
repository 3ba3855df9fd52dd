// Decides when the node that holds a virtual IP calls the provider's hook.
//
// The start and the stop of the address never wait for the provider, so an outage of its API moves nothing.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "common/base/time.hpp"
#include "common/message/message.hpp"

namespace relevo::assignment {

enum class Call : std::uint8_t { check, assign, owner };

/// How a call of a hook has ended.
struct HookResult {
  enum class Kind : std::uint8_t { done, temporary, permanent };
  Kind kind = Kind::done;
  std::string answer{};  ///< the last line of standard output
  UserMessage reason{};
};

/// What the cluster allows this node to do.
struct Conditions {
  bool is_managed = true;
  bool may_have_rival = false;  ///< a node in another partition may hold the address too
};

/// The assignment of one address to this node. It exists from the start of the address until its stop.
class Assignment {
 public:
  /// `is_started` is false for an address that a probe has found.
  Assignment(Instant now, bool is_started);

  /// Returns the call to make now. No other call begins until its result has been reported.
  [[nodiscard]] std::optional<Call> begin_call(Instant now, const Conditions& conditions);
  /// Returns the reason if the resource must fail on this node. `random` varies the delay of a retry.
  /// With `is_routed`, the provider is known to route to this node, so a refusal needs an answer to the contrary.
  [[nodiscard]] std::optional<UserMessage> on_result(const HookResult& result, Instant now, std::uint32_t random,
                                                     bool is_routed = false);
  /// Asks for the owner now and twice more, because another node may have sent a request.
  void recheck(Instant now);
  /// Returns true once, when the assignment has been unconfirmed for a minute.
  [[nodiscard]] bool take_alert(Instant now);
  /// Returns when begin_call() or take_alert() is due.
  [[nodiscard]] Instant next_deadline() const;

  [[nodiscard]] bool is_confirmed() const { return !unconfirmed_since_; }
  /// Returns the error of the last call, or an empty message.
  [[nodiscard]] const UserMessage& error() const { return error_; }

 private:
  [[nodiscard]] Instant next_call_time() const;
  void plan(Call call, Instant time);
  void on_owner(bool is_self, Instant now);

  Call call_ = Call::assign;
  Instant due_;
  std::optional<Instant> call_began_;
  std::set<Instant> rechecks_;
  std::optional<Instant> last_request_;  ///< the last `assign` that the provider has accepted
  bool has_repeated_request_ = false;    ///< The first correction after a takeover is never delayed.
  unsigned requests_ = 0;                ///< accepted requests since the last confirmation
  unsigned errors_ = 0;                  ///< consecutive failed calls
  std::optional<UserMessage> refusal_;   ///< a permanent error of `assign`
  std::optional<Instant> unconfirmed_since_;
  bool has_alerted_ = false;
  UserMessage error_;
};

}  // namespace relevo::assignment
