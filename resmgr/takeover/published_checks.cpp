// Compares the results of the target with those of the node on which the resource is active.
#include "resmgr/takeover/published_checks.hpp"

#include <array>

#include "common/message/codes/takeover.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::takeover {

using scheduler::NodeIndex;
using scheduler::ResourceIndex;

PublishedChecks::PublishedChecks(const scheduler::ClusterState& cluster) : cluster_(cluster) {
  for (const auto& node : cluster.nodes) records_.push_back(record_of(node));
}

std::optional<CheckResult> PublishedChecks::result_on(ResourceIndex primitive, NodeIndex node) const {
  const auto& record = records_[node.value];
  const auto found = record.empty() ? record.end() : record.find(record_key(cluster_, primitive, node));
  return found == record.end() ? std::nullopt : std::optional(found->second);
}

Judgment PublishedChecks::judge(ResourceIndex primitive, std::optional<NodeIndex> source, NodeIndex target) const {
  const auto name = cluster_.nodes[target].name;
  if (is_in_use_on(cluster_, primitive, target)) return {Verdict::ready, msg::takeover::already_active(name)};
  const auto result = result_on(primitive, target);
  if (!result) return {Verdict::unchecked, msg::takeover::not_checked(name)};
  constexpr std::array checks{"takeover.files", "takeover.agent", "takeover.unit", "takeover.interface",
                              "takeover.validate"};
  const auto on_active = source ? result_on(primitive, *source) : std::nullopt;
  // A file that the active node lacks too is evidently not needed.
  const bool has_files = (result->missing_files & ~on_active.value_or(*result).missing_files) == 0;
  if (has_files && result->problem == Problem::validation && on_active && on_active->problem == Problem::validation)
    return {Verdict::unchecked, msg::takeover::validation_inconclusive(name)};
  if (has_files && result->problem == Problem::none) return {Verdict::ready, msg::takeover::checks_passed(name)};
  return {Verdict::blocked, msg::takeover::check_failed(checks.at(static_cast<std::size_t>(result->problem)), name),
          result->problem != Problem::none};
}

}  // namespace relevo::takeover
