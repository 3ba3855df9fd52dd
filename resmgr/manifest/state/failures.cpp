// Reads the fail counts and the operation history from the input of the scheduler.
#include "resmgr/manifest/state/failures.hpp"

#include <fmt/format.h>

#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::manifest {
namespace {

std::string fail_count_key(const scheduler::ClusterState& cluster, const scheduler::FailCount& count) {
  return fmt::format("{} {}", cluster.nodes[count.node].name, count.attribute);
}

std::string parameter_text(const Object* resource) {
  std::string text;
  if (resource != nullptr)
    for (const auto& set : resource->element.children("instance_attributes")) text += canonical_text(set);
  return text;
}

/// Returns whether the node has a failed operation of the resource with parameters other than the old ones.
bool has_failed_with_new_parameters(const scheduler::ClusterState& cluster, const scheduler::FailCount& count,
                                    const std::set<std::string>& old_digests) {
  for (const auto index : cluster.resources[count.resource].histories) {
    const auto& history = cluster.histories[index];
    if (history.node != count.node) continue;
    for (const auto position : history.entries)
      if (const auto& entry = cluster.entries[position];
          entry.has_failure_id() && !old_digests.contains(std::string(entry.text("op-digest"))))
        return true;
  }
  return false;
}

}  // namespace

FailureBaseline failure_baseline(const cib::Document& before, const cib::Document& after, LocalTime now) {
  const auto cluster = scheduler::read_cluster_state(before, now.at, now.utc_offset);
  FailureBaseline baseline;
  for (const auto& count : cluster.fail_counts)
    baseline.counts[fail_count_key(cluster, count)] = {count.count.value, count.last.seconds};
  const Objects old_objects(before), new_objects(after);
  for (const auto& resource : cluster.resources) {
    const Key key{Kind::resource, std::string(resource.id)};
    if (parameter_text(old_objects.find(key)) == parameter_text(new_objects.find(key))) continue;
    for (const auto history : resource.histories)
      for (const auto position : cluster.histories[history].entries)
        // A recorded failure can stem from an earlier attempt with the new parameters.
        if (const auto& entry = cluster.entries[position]; !entry.has_failure_id() && !entry.text("op-digest").empty())
          baseline.old_digests[key.name].emplace(entry.text("op-digest"));
  }
  return baseline;
}

std::set<std::string> failed_since(const cib::Document& document, const FailureBaseline& baseline, LocalTime now) {
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  std::set<std::string> failed;
  for (const auto& count : cluster.fail_counts) {
    const auto found = baseline.counts.find(fail_count_key(cluster, count));
    const auto known = found != baseline.counts.end() ? found->second : FailureBaseline::Count();
    // A change of parameters clears the count, so a lower count with a later time is a new failure too.
    if (count.count.value <= 0 || (count.count.value <= known.count && count.last.seconds <= known.last)) continue;
    std::string id(cluster.resources[count.resource].id);
    const auto digests = baseline.old_digests.find(id);
    if (digests == baseline.old_digests.end() || has_failed_with_new_parameters(cluster, count, digests->second))
      failed.insert(std::move(id));
  }
  return failed;
}

}  // namespace relevo::manifest
