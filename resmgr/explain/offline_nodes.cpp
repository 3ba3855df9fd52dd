// Compares the state of each offline node before and after a change.
#include "resmgr/explain/offline_nodes.hpp"

#include "common/message/codes/verify.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::explain {

bool has_offline_node(const cib::Document& document) {
  for (const auto& node : document.section("nodes").children("node")) {
    const auto state = xml::child(document.section("status"), "node_state", xml::attribute_or(node, "id"));
    if (!cib::read_membership(state).has_controller) return true;
  }
  return false;
}

std::vector<UserMessage> offline_node_warnings(const cib::Document& before, const cib::Document& after, LocalTime now) {
  const auto earlier = scheduler::read_cluster_state(before, now.at, now.utc_offset);
  const auto later = scheduler::read_cluster_state(after, now.at, now.utc_offset);
  std::vector<UserMessage> warnings;
  if (!later.options.fencing) return warnings;
  for (const auto& node : later.nodes) {
    const auto previous = scheduler::find_node(earlier, node.name);
    if (!previous || node.kind != scheduler::NodeKind::cluster || earlier.nodes[*previous].online) continue;
    if (!earlier.options.fencing)
      warnings.push_back(msg::verify::offline_node_misses_fencing(node.name));
    else if (node.unclean && node.fence_cause == scheduler::FenceCause::may_be_active &&
             !earlier.nodes[*previous].unclean)
      warnings.push_back(msg::verify::stopped_node_is_fenced(node.name));
  }
  return warnings;
}

}  // namespace relevo::explain
