// Every choice is tested with the scheduler on a copy of the CIB.
#include "cli/commands/drill/plan.hpp"

#include <algorithm>

#include "common/message/codes/drill.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/mirror_check.hpp"
#include "resmgr/forecast/simulated_event.hpp"

namespace relevo::cli::drill {
namespace {

NodeScore ban(const std::string& node) { return {node, "-INFINITY"}; }

/// The stable state after a simulated step.
struct StepOutcome {
  std::string node;
  std::vector<forecast::Position> positions;
  cib::Document document;
};

Result<StepOutcome> outcome_of(const cib::Document& document, const Plan& plan, const NodeScores& scores, LocalTime now,
                               std::optional<forecast::EventKind> source_event = {}) {
  auto changed = cib::apply(document, {plan.constraints.replace(document, scores, now.at), "", "", "", now.at});
  if (!changed) return pass(changed.error());
  std::vector<forecast::SimulatedEvent> events;
  if (source_event) events.push_back({*source_event, plan.source});
  auto conditions = plan.conditions;
  conditions.now = now;
  auto stable = forecast::predict(changed->document, conditions, events);
  if (!stable) return pass(stable.error());
  // A drill must not run into a failure that is already known.
  const auto failure = std::ranges::find_if(stable->defects, &forecast::Defect::start_fails);
  if (failure != stable->defects.end() || !stable->unfenced.empty() || stable->costs_quorum() ||
      !stable->stopped_primaries.empty())
    return fail(forecast::warnings_of(*stable).front());
  const auto view = status::build(stable->document, {}, now);
  if (!view) return pass(view.error());
  return StepOutcome{node_of(*view, plan), stable->positions, std::move(stable->document)};
}

void add_effects(const std::vector<forecast::Position>& before, const std::vector<forecast::Position>& after,
                 std::vector<std::string>& effects) {
  for (const auto& one : before)
    if (const auto next = std::ranges::find(after, one.resource, &forecast::Position::resource);
        next != after.end() && *next != one)
      effects.push_back(fmt::format("{}: {} -> {}", one.resource, one.state, next->state));
}

/// Follows Runner::restore() from the result of the failover. The list ends at a step that the forecast cannot
/// complete, such as the promotion of an instance that has no promotion score yet. The drill waits for such a step.
std::vector<std::string> forecast_return(StepOutcome state, const Plan& plan, Kind kind, LocalTime now) {
  std::vector<std::string> effects;
  const auto advance = [&](Result<StepOutcome> next) {
    if (!next) return false;
    add_effects(state.positions, next->positions, effects);
    state = std::move(*next);
    return true;
  };
  // The fenced node rejoins. The cleanup of a failure ends the ban, which depends on the fail count.
  if (kind == Kind::fence && !advance(outcome_of(state.document, plan, plan.scores, now, forecast::EventKind::start)))
    return effects;
  if (kind == Kind::fail &&
      !advance(outcome_of(state.document, plan, {plan.scores.begin() + 1, plan.scores.end()}, now)))
    return effects;
  const auto scores = scores_for_move(state.document, plan, plan.target, plan.source, now);
  if (scores && advance(outcome_of(state.document, plan, *scores, now)))
    advance(outcome_of(state.document, plan, {}, now));
  return effects;
}

Status find_source(const pugi::xml_node& resource, const status::ClusterView& view, Plan& plan) {
  const auto& id = plan.constraints.resource;
  for (auto parent = edit::parent_resource(resource); parent; parent = edit::parent_resource(parent))
    if (std::string_view(parent.name()) != "group")
      return fail(msg::drill::inside_clone(id, xml::attribute_or(parent, "id")));
  const std::string_view type = resource.name();
  plan.constraints.is_promotion = type != "primitive" && type != "group";
  for (const auto& primitive : edit::primitives_in(resource))
    plan.primitives.emplace(xml::attribute_or(primitive, "id"));
  for (const auto& line : view.resources)
    if (plan.primitives.contains(line.id) && (!line.managed || line.maintenance))
      return fail(msg::drill::in_maintenance(line.id));
  plan.source = node_of(view, plan);
  return plan.source.empty() || type == "bundle" ? fail(msg::drill::not_on_one_node(id)) : Status{};
}

/// Returns an on-fail setting inside `element` that would not restart a resource after a failed monitor, or nothing.
std::string_view unusual_on_fail(const pugi::xml_node& element) {
  std::string_view value;
  const auto found = element.find_node([&](const pugi::xml_node& one) {
    const auto name = xml::attribute_or(one, "name");
    if (name != "monitor" && name != "on-fail") return false;
    value = xml::attribute_or(one, name == "monitor" ? "on-fail" : "value");
    return !value.empty() && value != "restart";
  });
  return found ? value : std::string_view();
}

/// Selects the primitive to stop, and returns the fail counts that its monitors can set. In a group it is the last
/// member, because nothing in the group depends on that one.
Result<std::vector<std::string>> plan_failure(const cib::Document& document, const pugi::xml_node& resource,
                                              const status::ClusterView& view, Duration timeout, Plan& plan) {
  const auto primitive = edit::primitives_in(resource).back();
  const auto& id = plan.failing_primitive = xml::attribute_or(primitive, "id");
  const auto base = cib::ResourceView(primitive).template_element();
  for (const auto& element : {primitive, base, document.configuration().child("op_defaults")})
    if (const auto value = unusual_on_fail(element); !value.empty())
      return fail(msg::drill::fail_needs_restart(id, value));
  std::vector<std::string> fail_counts;
  plan.monitor_interval_ms = to_ms(timeout);
  for (const auto& history : view.history)
    for (const auto& operation : history.operations)
      if (history.resource == id && history.node == plan.source && operation.interval_ms > 0) {
        fail_counts.push_back(fmt::format("fail-count-{}#{}_{}", id, operation.task, operation.interval_ms));
        plan.monitor_interval_ms = std::min(plan.monitor_interval_ms, operation.interval_ms);
      }
  if (plan.monitor_interval_ms == to_ms(timeout)) return fail(msg::drill::fail_needs_monitor(id));
  return fail_counts;
}

/// Sets the target, and the scores that lead to it. The first score is that of the source.
Status choose_target(const cib::Document& document, const status::ClusterView& view, const Request& request,
                     LocalTime now, Plan& plan) {
  const bool is_fence = request.kind == Kind::fence;
  // The score 0 has no effect. Its constraint only marks the drill as being in progress.
  plan.scores = {is_fence ? NodeScore{plan.source, "0"} : ban(plan.source)};
  const auto event = is_fence ? std::optional(forecast::EventKind::fence) : std::nullopt;
  auto result = outcome_of(document, plan, plan.scores, now, event);
  if (result && !request.to.empty() && result->node != request.to) {
    // A preference would move the resource before the fault, and would open a node of an opt-in cluster to it.
    for (const auto& node : view.nodes)
      if (node.name != plan.source && node.name != request.to) plan.scores.push_back(ban(node.name));
    result = outcome_of(document, plan, plan.scores, now, event);
    if (result && result->node != request.to) return fail(msg::drill::target_unusable(request.resource, request.to));
  }
  if (!result) return pass(result.error());
  if (result->node.empty() || result->node == plan.source) return fail(msg::drill::no_target(request.resource));
  plan.target = result->node;
  if (request.kind == Kind::move) {
    auto scores = scores_for_move(document, plan, plan.source, plan.target, now);
    if (!scores) return pass(scores.error());
    plan.scores = std::move(*scores);
    result = outcome_of(document, plan, plan.scores, now);
    if (!result) return pass(result.error());
  }
  add_effects(forecast::positions(document, now), result->positions, plan.effects);
  plan.return_effects = forecast_return(std::move(*result), plan, request.kind, now);
  return {};
}

Status check_kind(Kind kind, const status::ClusterView& view, const Plan& plan, const std::string& local_node) {
  if (kind == Kind::fence && !view.fencing_enabled) return fail(msg::drill::fencing_disabled());
  if (kind == Kind::fence && plan.source == local_node) return fail(msg::drill::would_fence_self(local_node));
  if (kind == Kind::fail && plan.constraints.is_promotion) return fail(msg::drill::fail_needs_primitive());
  if (kind == Kind::fail && plan.source != local_node) return fail(msg::drill::fail_needs_source(plan.source));
  return {};
}

}  // namespace

Status check_health(const status::ClusterView& view, const ExpectedFaults& expected) {
  // While an arbiter decides about the fenced node, the survivor has no quorum.
  if (!view.quorate && expected.fenced_node.empty()) return fail(msg::drill::no_quorum());
  if (view.maintenance_mode) return fail(msg::drill::cluster_in_maintenance());
  for (const auto& node : view.nodes) {
    if (node.kind != scheduler::NodeKind::cluster || node.name == expected.fenced_node) continue;
    if (!node.online || node.unclean || node.pending || node.shutdown) return fail(msg::drill::node_down(node.name));
    if (node.maintenance) return fail(msg::drill::in_maintenance(node.name));
  }
  for (const auto& action : view.failed)
    if (action.resource != expected.failed_resource || action.node != expected.failed_node || action.interval_ms == 0)
      return fail(msg::drill::resource_failed(action.resource, action.node));
  for (const auto& count : view.fail_counts)
    if (count.resource != expected.failed_resource || count.node != expected.failed_node)
      return fail(msg::drill::resource_failed(count.resource, count.node));
  return {};
}

std::string node_of(const status::ClusterStatus& status, const Plan& plan) {
  std::set<std::string> nodes, active;
  for (const auto& line : status.resources)
    if (plan.primitives.contains(line.id) && !line.failed &&
        line.role_or_pending() == (plan.constraints.is_promotion ? "Promoted" : "Started")) {
      nodes.insert(line.nodes.begin(), line.nodes.end());
      active.insert(line.id);
    }
  return nodes.size() == 1 && active == plan.primitives ? *nodes.begin() : std::string();
}

Result<NodeScores> scores_for_move(const cib::Document& document, const Plan& plan, const std::string& from,
                                   const std::string& to, LocalTime now) {
  const NodeScore preference{to, "INFINITY"};
  for (const auto& scores : {NodeScores{preference}, NodeScores{preference, ban(from)}}) {
    const auto result = outcome_of(document, plan, scores, now);
    if (!result) return pass(result.error());
    if (result->node == to) return scores;
  }
  return fail(msg::drill::target_unusable(plan.constraints.resource, to));
}

Result<Plan> make_plan(const cib::Document& document, const resmgr::Snapshot& snapshot, const Request& request,
                       const std::string& drill_id, const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  const auto resource = edit::find_resource(document, request.resource);
  if (!resource) return pass(resource.error());
  if (!request.to.empty())
    if (const auto node = edit::find_node(document, request.to); !node) return pass(node.error());
  if (const auto other = resource_in_drill(document, now.at); !other.empty())
    return fail(msg::drill::other_drill(other));
  const auto view = status::build(document, snapshot, now);
  if (!view) return pass(view.error());
  if (auto healthy = check_health(*view); !healthy) return pass(healthy.error());
  if (!snapshot.idle) return fail(msg::drill::busy());
  Plan plan(conditions);
  plan.constraints = {request.resource, drill_id};
  if (auto found = find_source(*resource, *view, plan); !found) return pass(found.error());
  if (auto kept = forecast::check_mirrors_without(document, now, {plan.source}); !kept) return pass(kept.error());
  if (request.to == plan.source) return fail(msg::drill::already_there(request.resource, request.to));
  if (auto allowed = check_kind(request.kind, *view, plan, snapshot.local_node); !allowed) return pass(allowed.error());
  if (auto chosen = choose_target(document, *view, request, now, plan); !chosen) return pass(chosen.error());
  if (request.kind == Kind::fail) {
    // The ban takes effect with the failure. Without it, the cluster would usually restart the resource in place.
    auto fail_counts = plan_failure(document, *resource, *view, request.timeout, plan);
    if (!fail_counts) return pass(fail_counts.error());
    plan.scores.front().if_defined = std::move(*fail_counts);
  }
  const auto third = std::ranges::find_if(view->nodes, [&](const status::NodeLine& node) {
    return node.kind == scheduler::NodeKind::cluster && node.name != plan.source && node.name != plan.target;
  });
  plan.observer = third == view->nodes.end() ? plan.target : third->name;
  return plan;
}

}  // namespace relevo::cli::drill
