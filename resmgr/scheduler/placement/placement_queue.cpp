// Searches the colocations depth first, so that each primary is placed before its dependents.
#include "resmgr/scheduler/placement/placement_queue.hpp"

#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {

void PlacementQueue::add(ResourceIndex top) {
  // In a colocation cycle, the primary is already on the stack. The dependent is then placed first.
  if (!is_waiting(top)) return;
  stages_[top] = Stage::added;
  stack_.push_back({top});
  collect_primaries(top, stack_.back().primaries);
}

std::optional<ResourceIndex> PlacementQueue::next() {
  if (stack_.empty()) return std::nullopt;
  while (stack_.back().next_primary < stack_.back().primaries.size()) {
    Entry& entry = stack_.back();
    add(entry.primaries[entry.next_primary++]);
  }
  const auto top = stack_.back().resource;
  stack_.pop_back();
  current_priority_ = cluster_.resources[top].options.priority;
  return top;
}

void PlacementQueue::collect_primaries(ResourceIndex resource, std::vector<ResourceIndex>& primaries) const {
  for (const bool runs : {true, false})  // Active primaries come first, so that stopped ones can follow them.
    for (const auto c : colocations_.primaries_of(resource)) {
      const auto primary = top_of(cluster_, cluster_.colocations[c].primary);
      if (is_waiting(primary) && is_running(cluster_, primary) == runs) primaries.push_back(primary);
    }
  for (const auto child : cluster_.resources[resource].children) collect_primaries(child, primaries);
}

}  // namespace relevo::scheduler
