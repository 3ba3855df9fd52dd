// Pauses between the attempts for a random time that grows, so that concurrent callers stop colliding.
#include "cli/session/conflict_retry.hpp"

#include <algorithm>

#include "cli/support/process.hpp"
#include "common/base/rng.hpp"
#include "common/message/codes/session.hpp"

namespace relevo::cli::session {

bool is_concurrent_change(const Error& error) { return error.reason.is(msg::session::concurrent_change); }

Status ConflictRetry::prepare_next_attempt(Session& session) {
  const auto now = std::chrono::steady_clock::now();
  if (now >= deadline_) return fail(ErrorKind::try_again, msg::session::concurrent_change());
  // The session has read the CIB to detect the conflict, so the first retry starts at once.
  const int earlier_conflicts = conflicts_++;
  if (earlier_conflicts == 0) return {};
  constexpr int step_ms = 10, longest_ms = 200;
  Rng random(static_cast<std::uint64_t>(now.time_since_epoch().count()));
  pause_for(std::chrono::milliseconds(random.between(0, std::min(earlier_conflicts * step_ms, longest_ms))));
  return session.refresh();
}

}  // namespace relevo::cli::session
