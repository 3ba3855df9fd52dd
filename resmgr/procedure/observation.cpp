// Selects among the active instances, and says why an action has not happened.
#include "resmgr/procedure/observation.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/procedure.hpp"
#include "resmgr/procedure/failed_action.hpp"

namespace relevo::procedure {

Observation::Observation(const cib::Document& document, LocalTime now) : document_(document), now_(now) {
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  has_quorum_ = cluster.quorum || cluster.options.no_quorum == scheduler::QuorumPolicy::ignore;
  instances_ = forecast::active_instances(cluster);
  std::erase_if(instances_, [](const ActiveInstance& instance) { return instance.is_auxiliary; });
}

ActiveInstances Observation::active(const std::string& resource, const std::string& node) const {
  ActiveInstances selected;
  for (const auto& instance : instances_)
    if (instance.is_part_of(resource) && (node.empty() || instance.is_on(node))) selected.push_back(instance);
  return selected;
}

UserMessage Observation::advice(const std::string& resource, std::string_view action) const {
  if (!has_quorum_) return msg::procedure::advice_no_quorum();
  const auto failure = failed_action(document_, resource, action);
  return failure.empty() ? msg::procedure::advice_explain(resource)
                         : msg::procedure::advice_after_failure(resource, failure);
}

Status require_managed(const ActiveInstances& instances) {
  for (const auto& instance : instances)
    if (!instance.is_managed) return fail(msg::procedure::unmanaged(instance.primitive));
  return {};
}

}  // namespace relevo::procedure
