// These checks run in production, so none of them reads more than the list of nodes in a healthy cluster.
#include "resmgr/controller/proofs/invariants.hpp"

#include "common/base/assert.hpp"

namespace relevo::controller {

void assert_safety_rules(const NodeView& node, const WatchdogGuard& guard, const LocalFenceCalls& fence_calls) {
  const auto& replica = node.replica;
  RELEVO_ASSERT(replica.seniority().size() > 1 || replica.expired_absences().empty(),
                "rule P2: a lone member without quorum trusts an absent node");
  RELEVO_ASSERT(guard.is_report_true(node), "rules P4 and P6: the node may hold a resource, but has reported none");
  RELEVO_ASSERT(!replica.has_unseen_peer() || !replica.may_change(),
                "rule P7: the node accepts changes although its peer may be ahead");
  RELEVO_ASSERT(!fence_calls.has_live_unfencing() || (!node.has_lost_cluster() && replica.may_fence()),
                "rule P9: an unfencing continues although another partition may fence its target");
}

}  // namespace relevo::controller
