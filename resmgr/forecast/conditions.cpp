// Derives the state of the quorum device from the report of the membership daemon.
#include "resmgr/forecast/conditions.hpp"

#include <utility>

#include "common/message/codes/quorum.hpp"

namespace relevo::forecast {

Conditions Conditions::of_cluster(LocalTime now, model::Holds holds,
                                  std::shared_ptr<const config::ClusterConfig> config, UserMessage quorum_reason,
                                  std::map<std::string, UserMessage> failed_fences) {
  Conditions conditions(now);
  conditions.holds = std::move(holds);
  conditions.config = std::move(config);
  // With the vote of an arbiter or a witness, the reason has another code.
  conditions.is_arbiter_missing = !quorum_reason.find(msg::quorum::votes).empty();
  conditions.quorum_reason = std::move(quorum_reason);
  conditions.failed_fences = std::move(failed_fences);
  return conditions;
}

}  // namespace relevo::forecast
