// Limits the time for which a command repeats a change that conflicts with the changes of other clients.
#pragma once

#include <chrono>

#include "cli/session/session.hpp"

namespace relevo::cli::session {

/// Returns whether Session::commit() has failed because of a concurrent change.
///
/// No other error may be retried. The resource manager has already waited for its own limit before it reports that the
/// membership is changing, or that a peer has not been fenced.
[[nodiscard]] bool is_concurrent_change(const Error& error);

/// The attempts to make one change. Create it before the first attempt.
class ConflictRetry {
 public:
  /// The limit is a time and not a count, because only one of N concurrent callers succeeds in each round, so the last
  /// one can need N attempts.
  static constexpr std::chrono::seconds limit{60};

  /// Call it after a conflict. It pauses, and leaves the session with the current CIB.
  /// Errors: try_again, if the limit has passed; those of Session::refresh().
  Status prepare_next_attempt(Session& session);

 private:
  std::chrono::steady_clock::time_point deadline_ = std::chrono::steady_clock::now() + limit;
  int conflicts_ = 0;
};

}  // namespace relevo::cli::session
