// The state that the parts of a witness client share, and their way to send requests.
#pragma once

#include <cstdint>
#include <optional>

#include "common/base/rng.hpp"
#include "common/witness/manager_report.hpp"
#include "membership/witness/statement.hpp"
#include "membership/witness/types.hpp"

namespace relevo::witness {

/// The results of the checks of the store.
class Health {
 public:
  /// Records the end of a check. `problem` is empty if it has succeeded. A single failure is not reported.
  void record(const UserMessage& problem, Instant now);

  [[nodiscard]] bool is_good() const { return checks_ != 0 && problem_.empty(); }
  [[nodiscard]] const UserMessage& problem() const { return problem_; }
  /// Returns the wait before a failed check is repeated.
  [[nodiscard]] Duration retry_delay() const;
  [[nodiscard]] std::uint64_t checks() const { return checks_; }
  [[nodiscard]] Instant checked() const { return checked_; }

 private:
  UserMessage problem_;
  std::uint64_t checks_ = 0, failures_ = 0;
  Instant checked_{};
};

/// What this node knows.
struct Local {
  Settings settings;
  Rng rng;
  Saved saved{};
  std::optional<Saved> durable{};  ///< what the disk has, if no write is in progress
  bool holds = false;
  bool knows_unblocks = false;  ///< a cycle has ended, and this node has not been alone beyond its deadline since
  std::uint64_t attempted_unblock = 0;  ///< a delayed request may still create the forced record with this number
  /// Since this time, the peer cannot have held the vote. It is always set while this node holds it.
  std::optional<Instant> peer_silent_since{};
  Situation situation{};
  ManagerReport manager{};
  std::optional<Statement> peer{};  ///< the peer's last statement in the current ring
  Health health{};
  Duration claim_time{}, previous_claim_time{};  ///< of a read and a creation, in the last two cycles
  Output out{};

  /// Returns how long a node stays in doubt.
  [[nodiscard]] Duration deadline() const;
};

/// At most one request that waits for its answer. Answers to earlier requests are ignored.
class Call {
 public:
  /// Sends a new request.
  void send(Request request, Local& local, Instant now);
  /// Sends the request again, if it has waited for `interval`. The first answer counts.
  void repeat(Duration interval, Local& local, Instant now);
  void cancel() { *this = {}; }
  void on_answer(const Answer& answer);
  /// Returns the answer once. It is a failure if none has come in time.
  [[nodiscard]] std::optional<Answer> take_answer(Instant now);

  [[nodiscard]] bool is_open() const { return request_.has_value(); }
  [[nodiscard]] Instant last_sent() const { return sent_; }
  [[nodiscard]] Instant expires() const { return expires_; }

 private:
  std::optional<Request> request_;
  std::optional<Answer> answer_;
  Instant sent_{}, expires_{};
};

}  // namespace relevo::witness
