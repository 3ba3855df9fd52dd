// Compares resource locations and simulates the end of maintenance mode. Uses the scheduler and changes nothing.
#include "cli/import/pacemaker/placement.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/migrate.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::migrate {
namespace {

/// Splits a state by node: `Started n1, n2` yields `Started n1` and `Started n2`. `Stopped` yields nothing.
std::set<std::string> locations_in(const std::string& state) {
  std::set<std::string> out;
  for (const auto& part : split(state, ';')) {
    const auto all = words(part);
    for (std::size_t i = 1; i < all.size(); ++i) out.insert(all[0] + " " + all[i].substr(0, all[i].find(',')));
  }
  return out;
}

/// A fence device is active only within its stack, so the other stack always finds it stopped.
cib::Document without_fence_device_history(const cib::Document& document) {
  auto copy = document.clone();
  for (const auto& node : copy.section("status").children("node_state")) {
    auto resources = node.child("lrm").child("lrm_resources");
    while (const auto device = resources.find_child_by_attribute("class", "stonith")) resources.remove_child(device);
  }
  return copy;
}

}  // namespace

std::set<std::string> online_nodes(const cib::Document& document, LocalTime time) {
  std::set<std::string> out;
  if (const auto cluster = status::build(document, {}, time))
    for (const auto& node : cluster->nodes)
      if (node.online && !node.pending) out.insert(node.name);
  return out;
}

std::vector<UserMessage> location_changes(const cib::Document& before, const cib::Document& now, LocalTime time) {
  const auto found = forecast::positions(now, time);
  std::vector<UserMessage> out;
  for (const auto& previous : forecast::positions(without_fence_device_history(before), time)) {
    const auto current =
        std::find_if(found.begin(), found.end(), [&](const auto& one) { return one.resource == previous.resource; });
    // Additional nodes are acceptable, because a node may already have left when the earlier CIB was saved.
    const auto old_locations = locations_in(previous.state),
               new_locations = locations_in(current == found.end() ? "" : current->state);
    if (std::includes(new_locations.begin(), new_locations.end(), old_locations.begin(), old_locations.end())) continue;
    out.push_back(current == found.end()
                      ? msg::migrate::resource_disappeared(previous.resource, previous.state)
                      : msg::migrate::resource_state_changed(previous.resource, previous.state, current->state));
  }
  return out;
}

std::vector<UserMessage> disruptive_actions(const cib::Document& document, LocalTime time) {
  auto managed = document.clone();
  using forecast::EventKind;
  if (const auto off = forecast::apply_event(managed, {EventKind::property, "maintenance-mode=false"}, time); !off)
    return {off.error().reason};
  scheduler::PlanOptions options;
  options.utc_offset = time.utc_offset;
  const auto plan = scheduler::plan(managed, time.at, options);
  if (!plan) return {plan.error().reason};
  std::vector<UserMessage> out;
  for (const auto& placement : plan->placements) {
    // If only the start is withheld, the stop before it is still executed.
    const auto* hold = scheduler::find_hold(*plan, placement);
    const auto kind = hold != nullptr ? hold->kind : scheduler::HoldKind::none;
    const bool is_blocked =
        placement.blocked && kind != scheduler::HoldKind::withheld && kind != scheduler::HoldKind::waiting;
    if (placement.from == scheduler::no_entry || is_blocked || placement.verdict == scheduler::Verdict::leave ||
        placement.verdict == scheduler::Verdict::promote)
      continue;
    const auto& resource = plan->resources[placement.resource].instance;
    const auto action = scheduler::verdict_message(placement.verdict);
    const auto details = scheduler::details_message(*plan, placement);
    const auto reason = scheduler::reason_message(*plan, placement);
    out.push_back(reason.empty() ? msg::migrate::planned_action(resource, action, details)
                                 : msg::migrate::planned_action_with_reason(resource, action, details, reason));
  }
  return out;
}

}  // namespace relevo::cli::migrate
