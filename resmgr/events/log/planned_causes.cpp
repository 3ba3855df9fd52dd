// Prefers a cause that names the resource or its node, because unrelated changes can occur during a slow transition.
#include "resmgr/events/log/planned_causes.hpp"

#include <algorithm>

#include "common/message/codes/change.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/events/log/event_class.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::events {
namespace {

/// Limits the work for each stop while a script changes the configuration continuously.
constexpr std::size_t max_cause_candidates = 16, max_items_per_candidate = 64;

Cause planned_cause_of(const Entry& entry, const UserMessage& item) {
  if (entry.version.empty()) {
    const auto kind = classify_event(item);
    if (kind == EventClass::node_shutdown) return Cause::node_shutdown;
    return kind == EventClass::node_joined && !is_node_local_event(entry) ? Cause::node_joined : Cause::unknown;
  }
  if (item.is(msg::change::version_only)) return Cause::unknown;
  if (item.argument("name").text() == "standby") return Cause::standby;
  const auto id = item.argument("object").text();
  const bool is_move = id.starts_with("cli-prefer-") || id.starts_with("cli-ban-") || id.starts_with("cli-drill-");
  return is_move ? Cause::move : Cause::configuration;
}

bool names_resource_or_node(const CauseRecord& record, const std::string& resource, const std::string& node) {
  if (record.cause == Cause::node_shutdown) return record.message.argument("node").text() == node;
  const auto id = record.message.argument("object").text();
  // The generated ID of a constraint contains the IDs of its resources.
  if (record.cause == Cause::move ||
      record.message.argument("kind").is_any_of({msg::change::location_constraint, msg::change::colocation_constraint}))
    return (id + "-").find("-" + resource + "-") != std::string::npos;
  return id == resource || id == node;
}

}  // namespace

void PlannedCauses::track_plans(const Entry& entry, std::size_t index) {
  for (const auto& item : entry.description) {
    const auto instance = item.argument("resource").text(), resource = model::primitive_id_string(instance);
    if (classify_event(item) == EventClass::activated) plans_.erase(resource);
    if (!item.is_any_of(
            {msg::event::plan_stop, msg::event::plan_move, msg::event::plan_migrate, msg::event::plan_demote}))
      continue;
    // An old plan that led to no operation was abandoned.
    auto& plan = plans_.try_emplace(resource, Candidate{&entry, index}).first->second;
    if (time_ms(entry) - time_ms(*plan.entry) > cause_window_ms) plan = {&entry, index};
  }
}

void PlannedCauses::add(const Entry& entry, std::size_t index) {
  if (entry.version.empty()) track_plans(entry, index);
  if (std::ranges::any_of(entry.description,
                          [&](const UserMessage& item) { return planned_cause_of(entry, item) != Cause::unknown; })) {
    if (candidates_.size() == max_cause_candidates) candidates_.erase(candidates_.begin());
    candidates_.push_back({&entry, index});
  }
  const auto is_operation = [](const UserMessage& item) {
    const auto kind = classify_event(item);
    return kind == EventClass::activated || kind == EventClass::deactivated;
  };
  if (!entry.version.empty() || std::ranges::none_of(entry.description, is_operation)) return;
  operation_began_ms_ = time_ms(entry) - entry.duration_ms;
  if (operation_began_ms_ - operation_ended_ms_ > transition_pause_ms && !candidates_.empty()) {
    // A new transition has begun. The cluster was idle after the older candidates, so they did not cause it.
    const auto newest = candidates_.back().index;
    std::erase_if(candidates_, [&](const Candidate& one) {
      return operation_began_ms_ - time_ms(*one.entry) > (one.index == newest ? cause_window_ms : transition_pause_ms);
    });
  }
  operation_ended_ms_ = time_ms(entry);
}

CauseRecord PlannedCauses::find(const std::string& resource, const std::string& node, std::size_t active_since) const {
  // A change has only whole seconds, so its position shows whether it came too late to cause the plan.
  // An earlier release can write the change just after its plan. Such a history has no candidate before the plan.
  const auto plan = plans_.find(resource);
  const bool has_plan = plan != plans_.end() && !candidates_.empty() && candidates_.front().index < plan->second.index;
  CauseRecord newest;
  for (auto one = candidates_.rbegin(); one != candidates_.rend(); ++one) {
    if (has_plan && one->index > plan->second.index) continue;
    // Merged entries have the times of different nodes, so the comparison allows for a small offset.
    constexpr std::int64_t clock_tolerance_ms = 100;
    if (time_ms(*one->entry) > operation_began_ms_ + clock_tolerance_ms) continue;
    const auto& items = one->entry->description;
    for (std::size_t i = 0; i < std::min(items.size(), max_items_per_candidate); ++i) {
      CauseRecord record{planned_cause_of(*one->entry, items[i]), items[i], one->index};
      if (record.cause == Cause::unknown) continue;
      if (one->index >= active_since && names_resource_or_node(record, resource, node)) return record;
      if (!newest.entry) newest = std::move(record);
    }
  }
  return newest;
}

}  // namespace relevo::events
