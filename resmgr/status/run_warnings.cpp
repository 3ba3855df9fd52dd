// `relevo run` has no fencing and no shared data, so the hazard of a lower quorum is a duplicate address.
#include "resmgr/status/run_warnings.hpp"

#include <algorithm>

#include "common/message/codes/quorum.hpp"
#include "common/message/codes/run.hpp"
#include "common/message/codes/run_advice.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/run_cluster.hpp"
#include "resmgr/model/run_standing.hpp"
#include "resmgr/status/conditions.hpp"

namespace relevo::status {
namespace {

void put_node_reports(std::vector<UserMessage>& warnings, const cib::Document& document) {
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& pair : state.child("transient_attributes").child("instance_attributes").children("nvpair")) {
      const auto node = xml::attribute_or(state, "uname"), name = xml::attribute_or(pair, "name"),
                 value = xml::attribute_or(pair, "value");
      auto warning = name == model::taken_attribute ? msg::run::addresses_taken(value, node)
                     : name == model::run_standing_attribute
                         ? model::run_warning(node, model::decode_run_standing(value))
                         : UserMessage();
      // Each node whose file is in effect names the same other nodes.
      if (!warning.empty() && std::ranges::count(warnings, warning) == 0) warnings.push_back(std::move(warning));
    }
}

}  // namespace

void put_run_warnings(ClusterView& cluster, const cib::Document& document) {
  if (!cib::is_run_cluster(document)) return;
  put_node_reports(cluster.warnings, document);
  if (!cluster.has_cluster || cluster.quorate) return;
  const auto reason = typed_quorum_reason(cluster.quorum_reason);
  auto count = reason.find(msg::quorum::votes);
  if (count.empty()) count = reason.find(msg::quorum::votes_after_split);
  // With two nodes, an address needs no quorum.
  if (!count.empty() && cluster.nodes.size() > 2)
    cluster.warnings.push_back(msg::run_advice::no_quorum(count.argument("votes"), cluster.nodes.size()));
}

}  // namespace relevo::status
