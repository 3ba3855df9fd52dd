// Adds up the durations along the dependencies of the actions.
#include "resmgr/forecast/timeline.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/forecast/active_instances.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::forecast {
namespace {

using scheduler::Task;
using std::chrono::milliseconds;

Estimate later_of(const Estimate& a, const Estimate& b) {
  return {std::max(a.expected, b.expected), std::max(a.longest, b.longest), a.is_measured && b.is_measured};
}

}  // namespace

OperationTimes::OperationTimes(const cib::Document& document) {
  for (const auto state : document.section("status").children("node_state"))
    for (const auto history : op_history::NodeHistory(state).resources())
      for (const auto entry : history.entries())
        if (const auto duration = entry.exec_time(); duration && !entry.is_pending() && !entry.is_unexpected_result())
          record(history.id(), entry.task(), entry.changed_at().value_or(WallTime{}), *duration);
}

void OperationTimes::record(std::string_view resource, std::string_view operation, WallTime at, milliseconds duration) {
  auto& last = by_primitive_[model::primitive_id_string(resource)][std::string(operation)];
  if (at.seconds >= last.at) last = {at.seconds, std::clamp(duration, milliseconds(0), milliseconds(INT32_MAX))};
}

std::optional<milliseconds> OperationTimes::find(std::string_view primitive, std::string_view operation) const {
  const auto operations = by_primitive_.find(primitive);
  if (operations == by_primitive_.end()) return std::nullopt;
  const auto found = operations->second.find(operation);
  return found == operations->second.end() ? std::nullopt : std::optional(found->second.duration);
}

Estimate OperationTimes::of(const scheduler::PlannedResource& resource, const scheduler::Action& action) const {
  // No history records a notification. Like a monitor, it does not change the role, so it is assumed to take as long.
  const bool is_query = action.task == Task::probe || action.task == Task::monitor || action.task == Task::notify;
  const auto primitive = model::primitive_id(resource.name);
  if (const auto duration = find(primitive, is_query ? "monitor" : scheduler::operation_name(action.task)))
    return {*duration, action.timeout, true};
  Estimate estimate{find(primitive, "start").value_or(milliseconds(0)), action.timeout, is_query};
  // These agents wait for no process when they stop, so their start is an upper bound.
  estimate.is_measured |= action.task == Task::stop &&
                          (resource.type == "IPaddr2" || resource.type == "healthcheck" || resource.type == "Dummy");
  return estimate;
}

void Timeline::lose_node(const scheduler::ClusterState& before, std::string_view node, const Estimate& recovery) {
  end_ = recovery;
  for (const auto& instance : active_instances(before)) {
    if (!instance.is_on(node)) continue;
    const auto row = std::find_if(before.instances.begin(), before.instances.end(),
                                  [&](const auto& one) { return one.name == instance.name; });
    stops_[std::string(row->history_name)].try_emplace(row->name == row->history_name ? "" : instance.node);
    if (instance.has_promoted_role) demotes_.try_emplace(instance.primitive);
  }
}

void Timeline::add(const Forecast& forecast) {
  for (const auto& [plan, executed] : forecast.transitions) {
    const auto start = end_;
    std::vector<Estimate> ends(plan.actions.size());
    for (const auto id : executed) {
      const auto& action = plan.actions[id];
      auto time = start;
      for (const auto earlier : action.after) time = later_of(time, ends[earlier]);
      if (action.task == Task::fence || action.task == Task::unfence)
        time = add_fence(plan, action, time);
      else if (action.resource != scheduler::no_entry && action.task <= Task::reload)
        time = add_operation(forecast, plan, action, time);
      ends[id] = time;
      end_ = later_of(end_, time);
    }
  }
}

Estimate Timeline::add_fence(const scheduler::Plan& plan, const scheduler::Action& action, Estimate begin) const {
  // A guest node is fenced by the stop of its container, which is an action of its own.
  if (action.because.why == scheduler::Why::guest_unclean) return begin;
  for (const auto& [name, value] : scheduler::attributes_of(plan, action))
    if (name.ends_with("priority_fencing_delay")) begin.expected += parse_duration(value).value_or(milliseconds(0));
  begin.longest += plan.pace.fencing_timeout;
  if (fence_end_ && action.task == Task::fence) return fence_end_(plan.nodes[action.node].name, begin);
  begin.is_measured = false;
  return begin;
}

Estimate Timeline::add_operation(const Forecast& forecast, const scheduler::Plan& plan, const scheduler::Action& action,
                                 Estimate begin) {
  const auto& resource = plan.resources[action.resource];
  const auto primitive = model::primitive_id_string(resource.name);
  if (action.task == Task::promote && demote_ends_.contains(primitive)) {
    const auto wait = times_.find(primitive, promotion_wait);
    begin = later_of(begin, {demote_ends_[primitive].expected + wait.value_or(milliseconds(0)), {}, wait.has_value()});
  }
  const auto duration = times_.of(resource, action);
  const auto delay = action.task == Task::monitor ? milliseconds(0) : action.start_delay;
  // Nothing measures how long a start takes to fail, or how long a new instance needs to get a promotion score.
  const bool is_open = action.task == Task::start
                           ? std::ranges::count(forecast.defects, primitive, &Defect::resource) > 0
                           : action.task == Task::promote && forecast.open_promotions.contains(primitive);
  const Estimate end{begin.expected + delay + duration.expected, begin.longest + delay + duration.longest,
                     begin.is_measured && duration.is_measured && !is_open};
  const auto end_outage = [&](const std::map<std::string, Estimate>& outages, const std::string& key) {
    if (const auto found = outages.find(key); found != outages.end())
      downtimes_[resource.instance] =
          later_of({end.expected - found->second.expected, end.longest - found->second.longest, end.is_measured}, {});
  };
  auto& stops = stops_[resource.name];
  const auto node = resource.name == resource.instance ? "" : plan.nodes[action.node].name;
  if (action.task == Task::stop) stops.try_emplace(node, begin);
  if (action.task == Task::demote) demotes_.try_emplace(primitive, begin);
  if (action.task == Task::demote) demote_ends_.try_emplace(primitive, end);
  if (action.task == Task::start && !stops.empty()) {
    // An anonymous instance restarts on its node, or else replaces the instance that has been stopped the longest.
    const auto oldest = std::ranges::min_element(stops, {}, [](const auto& stop) { return stop.second.expected; });
    end_outage(stops, stops.contains(node) ? node : oldest->first);
  }
  if (action.task == Task::promote) end_outage(demotes_, primitive);
  return end;
}

}  // namespace relevo::forecast
