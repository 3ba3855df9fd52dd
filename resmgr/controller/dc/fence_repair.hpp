// Lets one of two nodes use a change that waits for the fence of its peer, if that fence needs the change.
// docs/internals/fencing.md, "Repair from the running node", describes the rules.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "resmgr/controller/fencing/power_checks.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/sync/requests.hpp"

namespace relevo::controller {

/// Applies the waiting changes to a private copy of the CIB, and fences the peer as that copy requires.
///
/// The copy is used only for that fence. The changes are ordered as usual once the fence has succeeded or the
/// peer has rejoined, so none is acknowledged that the peer could discard.
class FenceRepair {
 public:
  /// The effect of the waiting changes on the fence.
  enum class State : std::uint8_t {
    unrelated,  ///< they neither cause the fence nor alter its devices
    running,    ///< a fence that uses them is due or pending
    failed,     ///< that fence has failed, and the power status has not replaced it
  };

  /// Examines the changes that wait for the fence of `peer`. Returns the fence to request now, if there is one.
  /// `holds` must omit the pause after a failed attempt.
  [[nodiscard]] std::optional<FenceRequest> advance(const Replica& replica, NodeId peer,
                                                    const std::vector<const PendingCommands::Pending*>& waiting,
                                                    const model::Holds& holds, PowerChecks& power_checks, Instant now,
                                                    WallTime wall, std::chrono::seconds utc_offset);
  /// Discards the copy, because no change waits for a fence.
  void reset() { *this = {}; }

  [[nodiscard]] State state() const { return state_; }
  /// Returns why the fence has failed.
  [[nodiscard]] const UserMessage& failure() const { return failure_; }
  /// Returns the CIB whose devices a new fence or power check uses.
  [[nodiscard]] const cib::Document& configuration(const Replica& replica) const {
    return copy_ ? *copy_ : replica.cib();
  }

 private:
  using RequestId = std::pair<ConnectionId, std::uint64_t>;
  void evaluate(const Replica& replica, const std::string& peer,
                const std::vector<const PendingCommands::Pending*>& waiting, WallTime wall,
                std::chrono::seconds utc_offset);
  /// Follows a fence that began with the copy.
  void follow(const FenceEntry& fence, NodeId peer, PowerChecks& power_checks, Instant now);

  std::vector<RequestId> evaluated_;  ///< the changes that evaluate() has seen
  State state_ = State::unrelated;
  std::optional<cib::Document> copy_;
  std::optional<FenceRequest> request_;  ///< until it has been sent
  Instant status_due_;                   ///< the fence waits for the power status until then
  std::uint64_t earlier_fence_ = 0;      ///< the number of the last fence that began without the copy
  std::uint64_t failed_fence_ = 0;       ///< the number of the fence that has failed with the copy
  UserMessage failure_;
  bool has_own_query_ = false;  ///< the query for the power status began with this copy
  bool has_status_ = false;     ///< that query has ended before the fence
};

}  // namespace relevo::controller
