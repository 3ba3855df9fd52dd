// Reads cluster.conf, and finds the state of the arbiter and the failed fences in a snapshot.
#include "resmgr/status/conditions.hpp"

#include <set>

#include "common/message/codes/event.hpp"
#include "common/message/codes/quorum.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/status/membership_settings.hpp"

namespace relevo::status {

UserMessage typed_quorum_reason(const UserMessage& reason) {
  if (!reason.code().empty()) return reason;
  const auto event = events::read_legacy_event(events::legacy_text(msg::event::quorum_gained(reason)));
  return event.is(msg::event::quorum_gained) ? event.argument("why") : reason;
}

forecast::Conditions conditions_of(const resmgr::Snapshot& snapshot, const io::Root& root, LocalTime now) {
  forecast::Conditions conditions{now, false, snapshot.holds, nullptr, typed_quorum_reason(snapshot.quorum_reason)};
  if (auto config = read_cluster_config(root))
    conditions.config = std::make_shared<const config::ClusterConfig>(std::move(*config));
  // With the arbiter's vote, the code is votes_with_arbiter.
  conditions.is_arbiter_missing = !conditions.quorum_reason.find(msg::quorum::votes).empty();
  std::set<std::string> seen;
  for (const auto& fence : snapshot.fences)
    if (fence.state != model::FenceState::pending && seen.insert(fence.target).second &&
        fence.state == model::FenceState::failed && fence.action != "on")
      conditions.failed_fences.emplace(fence.target, fence.reason_message());
  return conditions;
}

}  // namespace relevo::status
