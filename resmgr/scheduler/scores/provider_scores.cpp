// Reads the attributes of resmgr/cib/provider_attributes.hpp. A failed node is not banned, because it keeps trying.
#include "resmgr/scheduler/scores/provider_scores.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/cib/assignment_notices.hpp"
#include "resmgr/cib/provider_attributes.hpp"
#include "resmgr/model/vip_score.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"

namespace relevo::scheduler {
namespace {

std::string_view attribute_for(const Node& node, std::string_view prefix, std::string_view id) {
  return node.online ? value_of(node.attributes, std::string(prefix).append(id)).value_or("") : "";
}

std::uint64_t route_number(const Node& node, std::string_view id) {
  return parse_uint(attribute_for(node, cib::provider_route_prefix, id)).value_or(0);
}

/// A failing check only lowers the score, so `provider_score` would outweigh it. A missing result counts as failing.
bool passes_checks(const ClusterState& cluster, const Node& node, const std::string& id) {
  const auto has_result = [&](const Node& one) {
    return one.online && value_of(one.attributes, vip_score::attribute_of(id));
  };
  if (!has_result(node)) return std::ranges::none_of(cluster.nodes, has_result);
  for (const auto* tracker : {vip_score::vip_check_tracker, vip_score::import_tracker}) {
    auto reasons = vip_score::read_reasons(value_of(node.attributes, vip_score::reasons_of(tracker)).value_or(""));
    if (std::ranges::any_of(reasons[id].effects, [](const auto& effect) { return effect.failed_since != 0; }))
      return false;
  }
  return true;
}

bool is_eligible(const ClusterState& cluster, const Table<ResourceIndex, NodeScores>& scores, ResourceIndex address,
                 NodeIndex node) {
  const auto top = top_of(cluster, address);
  auto parts = primitives_of(cluster, top);
  parts.push_back(top);
  return std::ranges::all_of(parts, [&](ResourceIndex part) {
    return scores[part][node.value].score() >= Score(0) &&
           passes_checks(cluster, cluster.nodes[node], std::string(cluster.resources[part].id));
  });
}

}  // namespace

std::vector<ResourceIndex> addresses_with_provider_failure(const ClusterState& cluster) {
  std::vector<ResourceIndex> found;
  for (const auto& node : cluster.nodes)
    for (const auto& [name, value] : node.attributes) {
      if (!node.online || value != cib::provider_access_failed || !name.starts_with(cib::provider_access_prefix))
        continue;
      const auto address = find_resource(cluster, name.substr(cib::provider_access_prefix.size()));
      if (address && cluster.resources[*address].kind == ResourceKind::primitive &&
          !cluster.resources[*address].orphan && !enclosing_clone(cluster, *address))
        found.push_back(*address);
    }
  std::ranges::sort(found);
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

std::vector<ProviderPreference> provider_preferences(const ClusterState& cluster,
                                                     const Table<ResourceIndex, NodeScores>& scores) {
  std::vector<ProviderPreference> all;
  for (const auto address : addresses_with_provider_failure(cluster)) {
    const auto id = cluster.resources[address].id;
    std::uint64_t newest = 1;
    for (const auto& node : cluster.nodes) newest = std::max(newest, route_number(node, id));
    for (const auto n : cluster.nodes.indexes()) {
      const auto& node = cluster.nodes[n];
      const bool is_routed = route_number(node, id) == newest ||
                             attribute_for(node, cib::assignment_prefix, id) == cib::assignment_confirmed;
      const bool has_access = attribute_for(node, cib::provider_access_prefix, id) == cib::provider_access_ok;
      if ((is_routed || has_access) && is_eligible(cluster, scores, address, n)) all.push_back({address, n, is_routed});
    }
  }
  return all;
}

}  // namespace relevo::scheduler
