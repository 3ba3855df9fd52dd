// Reads cluster.conf, and finds the state of the arbiter and the failed fences in a snapshot.
#include "resmgr/status/conditions.hpp"

#include <set>

#include "common/message/codes/event.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/status/membership_settings.hpp"

namespace relevo::status {

UserMessage typed_quorum_reason(const UserMessage& reason) {
  if (!reason.code().empty()) return reason;
  const auto event = events::read_legacy_event(events::legacy_text(msg::event::quorum_gained(reason)));
  return event.is(msg::event::quorum_gained) ? event.argument("why") : reason;
}

forecast::Conditions conditions_of(const resmgr::Snapshot& snapshot, const io::Root& root, LocalTime now) {
  std::shared_ptr<const config::ClusterConfig> config;
  if (auto read = read_cluster_config(root)) config = std::make_shared<const config::ClusterConfig>(std::move(*read));
  std::map<std::string, UserMessage> failed_fences;
  std::set<std::string> seen;
  for (const auto& fence : snapshot.fences)
    if (fence.state != model::FenceState::pending && seen.insert(fence.target).second &&
        fence.state == model::FenceState::failed && fence.action != "on")
      failed_fences.emplace(fence.target, fence.reason_message());
  return forecast::Conditions::of_cluster(now, snapshot.holds, std::move(config),
                                          typed_quorum_reason(snapshot.quorum_reason), std::move(failed_fences));
}

}  // namespace relevo::status
