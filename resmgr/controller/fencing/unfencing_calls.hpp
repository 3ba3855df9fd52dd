// Follows the unfencing calls that one node makes for another (rule P9 in docs/internals/safety.md).
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/fencer/fencer.hpp"

namespace relevo::controller {

/// A stalled resource manager leaves the group without killing its agent, and another node repeats the call. The fence
/// history then shows a successful unfencing, although the first agent can still undo a later fence.
///
/// Every member follows the calls, because any of them can become responsible for that fence. A new process learns
/// them from its predecessor and from the other members.
class UnfencingCalls {
 public:
  /// Examines an accepted call of a fence agent on any node.
  void on_request(const OpRequest& request, const Replica& replica);
  /// Examines the result of a fence agent on any node.
  void on_result(const OpResult& message, Instant now);
  /// Records that the calls of the node will get no result.
  void on_departure(const std::string& node, Instant now);
  /// Records that this process may miss results and departures from now on.
  void on_cluster_lost(Instant now);
  /// Adds the list() of another process. A call counts as interrupted unless its runner is one of the `members`.
  void learn(const std::vector<AgedUnfencingCall>& calls, const std::set<std::string>& members, Instant now);
  /// Forgets the interrupted calls that have timed out. Returns whether the set of calls has changed.
  [[nodiscard]] bool take_changed(Instant now);

  /// Returns the calls that may still take effect.
  [[nodiscard]] std::vector<AgedUnfencingCall> list(Instant now) const;
  /// Returns the interrupted call for the target whose timeout ends last, if that time has not come yet.
  [[nodiscard]] std::optional<fencer::FailedUnfencing> interrupted(const std::string& target, Instant now) const;

 private:
  struct Entry {
    UnfencingCall call;
    std::optional<Instant> since{};  ///< when it was interrupted or answered; the entry lasts one timeout from then
  };
  std::vector<Entry> calls_, answered_;
  bool has_changed_ = false;
};

}  // namespace relevo::controller
