// `relevo run` has no fencing and no shared data, so the hazard of a lower quorum is a duplicate address.
#include "resmgr/status/run_warnings.hpp"

#include "common/message/codes/quorum.hpp"
#include "common/message/codes/run_advice.hpp"
#include "resmgr/cib/run_cluster.hpp"
#include "resmgr/status/conditions.hpp"

namespace relevo::status {

void put_run_quorum_warning(ClusterView& cluster, const cib::Document& document) {
  if (!cluster.has_cluster || cluster.quorate || !cib::is_run_cluster(document)) return;
  const auto reason = typed_quorum_reason(cluster.quorum_reason);
  auto count = reason.find(msg::quorum::votes);
  if (count.empty()) count = reason.find(msg::quorum::votes_after_split);
  // With two nodes, an address needs no quorum.
  if (!count.empty() && cluster.nodes.size() > 2)
    cluster.warnings.push_back(msg::run_advice::no_quorum(count.argument("votes"), cluster.nodes.size()));
}

}  // namespace relevo::status
