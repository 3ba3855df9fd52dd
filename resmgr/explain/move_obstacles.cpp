// Describes each possible obstacle to a move, and pairs it with the command that removes it.
#include "resmgr/explain/move_obstacles.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "common/message/codes/explain.hpp"
#include "common/message/codes/move_refusal.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/explain/remedy_steps.hpp"
#include "resmgr/model/mirror_attributes.hpp"

namespace relevo::explain {
namespace {

using namespace scheduler;
namespace refusal = msg::move_refusal;

UserMessage joined_causes(const UserMessage& first, const UserMessage& second) {
  return first.empty() ? second : second.empty() ? first : refusal::both(first, second);
}

UserMessage resource_in_role(const ClusterState& cluster, ResourceIndex resource, Role role) {
  const auto id = cluster.resources[resource].id;
  if (role == Role::promoted) return refusal::promoted_instance(id);
  return role == Role::unpromoted ? refusal::unpromoted_instance(id) : verbatim(fmt::format("'{}'", id));
}

UserMessage colocation_meaning(const ClusterState& cluster, const Colocation& colocation) {
  const auto message = colocation.score.value < 0 ? refusal::keeps_apart : refusal::keeps_with;
  return message(colocation.id, resource_in_role(cluster, colocation.dependent, colocation.dependent_role),
                 resource_in_role(cluster, colocation.primary, colocation.primary_role), to_string(colocation.score));
}

/// A top-level resource that must share a node with the moved resource.
struct TiedResource {
  ResourceIndex top;
  UserMessage cause{};  ///< the colocations that lead to it; empty for the moved resource
  Role role = Role::started;
};

/// Follows the mandatory colocations from `resource` to their primaries, and optionally also to their dependents.
std::vector<TiedResource> tied_resources(const ClusterState& cluster, ResourceIndex resource, bool with_dependents) {
  std::vector<TiedResource> tied{{top_of(cluster, resource)}};
  for (std::size_t next = 0; next < tied.size(); ++next)
    for (const auto& colocation : cluster.colocations) {
      if (!colocation.score.is_plus_infinity() || colocation.id.empty()) continue;
      const auto dependent = top_of(cluster, colocation.dependent), primary = top_of(cluster, colocation.primary);
      const bool follows = dependent == tied[next].top;
      if (!follows && (!with_dependents || primary != tied[next].top)) continue;
      const auto other = follows ? primary : dependent;
      if (std::ranges::find(tied, other, &TiedResource::top) != tied.end()) continue;
      tied.push_back({other, joined_causes(tied[next].cause, colocation_meaning(cluster, colocation)),
                      follows ? colocation.primary_role : colocation.dependent_role});
    }
  return tied;
}

/// Implements move_obstacles().
class ObstacleCollector {
 public:
  ObstacleCollector(const SchedulerRun& scheduler_run, ResourceIndex resource)
      : run_(scheduler_run),
        cluster_(scheduler_run.cluster),
        resource_(resource),
        tied_(tied_resources(cluster_, resource, true)) {}

  std::vector<MoveObstacle> collect(const std::vector<NodeIndex>& nodes) {
    for (const auto node : nodes) add_states(node);
    for (const auto node : nodes) add_opt_in(node);
    add_stickiness();
    for (const auto node : nodes) add_capacity(node);
    for (const auto node : nodes) add_locations(node);
    add_colocations(false);
    add_colocations(true);
    return std::move(obstacles_);
  }

 private:
  using Removal = std::function<Status(cib::Document&)>;

  [[nodiscard]] std::string_view id(ResourceIndex resource) const { return cluster_.resources[resource].id; }
  [[nodiscard]] std::string_view name(NodeIndex node) const { return cluster_.nodes[node].name; }
  [[nodiscard]] auto find_tied(ResourceIndex resource) const {
    return std::ranges::find(tied_, top_of(cluster_, resource), &TiedResource::top);
  }
  [[nodiscard]] bool is_tied(ResourceIndex resource) const { return find_tied(resource) != tied_.end(); }

  /// Appends to a cause that concerns `subject` why it also affects the moved resource.
  [[nodiscard]] UserMessage with_relation(const UserMessage& cause, ResourceIndex subject) const {
    const auto parent = cluster_.resources[subject].parent;
    const bool is_member = subject != resource_ && parent && cluster_.resources[*parent].kind == ResourceKind::group;
    const auto membership = is_member ? refusal::group_member(id(subject), id(*parent)) : UserMessage();
    return joined_causes(joined_causes(cause, membership), find_tied(subject)->cause);
  }

  void add(MoveObstacle obstacle) {
    const auto is_same = [&](const MoveObstacle& one) {
      return obstacle.command.empty() ? one.cause == obstacle.cause : one.command == obstacle.command;
    };
    if (std::ranges::none_of(obstacles_, is_same)) obstacles_.push_back(std::move(obstacle));
  }

  [[nodiscard]] Removal by_event(forecast::SimulatedEvent event) const {
    return [event = std::move(event), now = run_.conditions.now](cib::Document& document) -> Status {
      const auto applied = forecast::apply_event(document, event, now);
      return applied ? Status{} : pass(applied.error());
    };
  }

  [[nodiscard]] Removal by_edit(std::function<cib::edit::Operations(const cib::Document&)> edit) const {
    return [edit = std::move(edit), now = run_.conditions.now](cib::Document& document) -> Status {
      auto applied = cib::apply(document, {edit(document), "", "", "", now.at});
      if (!applied) return pass(applied.error());
      document = std::move(applied->document);
      return {};
    };
  }

  /// Returns the element of a constraint. An implicit constraint has none.
  [[nodiscard]] pugi::xml_node constraint_element(std::string_view constraint) const {
    return run_.document.section("constraints").find_child([&](const pugi::xml_node& one) {
      return !constraint.empty() && xml::attribute_or(one, "id") == constraint;
    });
  }

  [[nodiscard]] MoveObstacle constraint_obstacle(std::string_view constraint, UserMessage cause) const {
    return {std::move(cause), msg::explain::step_delete_constraint(constraint).text(),
            by_event({forecast::EventKind::remove, std::string(constraint)})};
  }

  // ---- the states of resources, nodes and tickets

  void add_states(NodeIndex node) {
    using forecast::EventKind;
    for (const auto& step : candidate_steps(run_, tied_.front().top, node)) {
      const auto& [kind, subject] = step.event;
      const auto cause = state_cause(kind, subject, node);
      if (cause.empty()) continue;
      auto command = step.message.text();
      if (kind == EventKind::start) command = "relevo cluster start " + subject;
      // Another site may hold the ticket.
      if (kind == EventKind::grant || kind == EventKind::activate) command.clear();
      add({cause, std::move(command), by_event(step.event)});
    }
  }

  /// Describes the state that an event would end. Returns an empty message for the events that change constraints.
  [[nodiscard]] UserMessage state_cause(forecast::EventKind kind, const std::string& subject, NodeIndex node) const {
    using forecast::EventKind;
    const auto of_resource = [this](const MessageCode<1>& message, const std::string& resource) {
      return with_relation(message(resource), *find_resource(cluster_, resource));
    };
    switch (kind) {
      case EventKind::enable:
        return of_resource(refusal::disabled, subject);
      case EventKind::manage:
        return of_resource(refusal::unmanaged, subject);
      case EventKind::meta:
        return of_resource(refusal::in_maintenance, subject.substr(0, subject.find(':')));
      case EventKind::cleanup:
        for (const auto& one : cluster_.fail_counts)
          if (one.node == node && id(top_of(cluster_, one.resource)) == subject)
            return with_relation(refusal::fail_count(id(one.resource), name(node), to_string(one.count)), one.resource);
        return of_resource(refusal::failed, subject);
      case EventKind::unstandby:
        return msg::explain::node_unusable(subject, msg::explain::is_in_standby());
      case EventKind::unmaintenance:
        return msg::explain::node_unusable(subject, msg::explain::is_in_maintenance());
      case EventKind::start:
        return msg::explain::node_unusable(subject, msg::explain::is_offline());
      case EventKind::grant:
        return msg::explain::step_grant_ticket(subject);
      case EventKind::activate:
        return msg::explain::step_activate_ticket(subject);
      case EventKind::property:
        return refusal::property_set(subject.substr(0, subject.find('=')));
      default:
        return {};
    }
  }

  // ---- location constraints

  void add_opt_in(NodeIndex node) {
    if (cluster_.options.symmetric) return;
    for (const auto& tied : tied_) {
      bool is_allowed = false;
      // With a lower score than on another node, the resource would move back.
      Score best(0);
      for (const auto& location : cluster_.locations) {
        if (top_of(cluster_, location.resource) != tied.top) continue;
        for (const auto& [where, score] : location.scores) {
          is_allowed = is_allowed || (where == node && score.value >= 0);
          if (!score.is_plus_infinity()) best = std::max(best, score);
        }
      }
      if (is_allowed) continue;
      const auto step = preference(id(tied.top), name(node), best);
      add({with_relation(refusal::not_opted_in(id(tied.top), name(node)), tied.top), step.message.text(),
           by_event(step.event)});
    }
  }

  void add_locations(NodeIndex node) {
    for (const auto& location : cluster_.locations) {
      if (!is_tied(location.resource) || !constraint_element(location.id)) continue;
      const auto meaning = location_meaning(location, node);
      if (meaning.empty()) continue;
      auto obstacle = constraint_obstacle(location.id, with_relation(meaning, location.resource));
      if (location.id.starts_with(model::drbd_constraint_prefix)) {
        obstacle.cause = refusal::drbd_fencing(obstacle.cause);
        obstacle.command.clear();
      }
      add(std::move(obstacle));
    }
  }

  /// Describes how the constraint favors another node over `node`. Returns an empty message if it does not.
  [[nodiscard]] UserMessage location_meaning(const Location& location, NodeIndex node) const {
    const auto constraint =
        (constraint_element(location.id).child("rule") ? refusal::location_rule : refusal::location)(location.id);
    const auto subject = resource_in_role(cluster_, location.resource, location.role);
    const auto here = std::ranges::find(location.scores, node, &NodeScore::node);
    const bool is_listed = here != location.scores.end();
    const auto score = is_listed ? here->score : Score(0);
    if (score.is_minus_infinity()) return refusal::bans(constraint, subject, name(node));
    if (score.value < 0) return refusal::avoids(constraint, subject, name(node), to_string(score));
    if (!is_listed && location.discovery == Discovery::exclusive) return refusal::restricts(constraint, subject);
    const auto best = std::ranges::max_element(location.scores, {}, [](const auto& one) { return one.score.value; });
    if (best == location.scores.end() || best->score.value <= score.value) return {};
    return refusal::prefers(constraint, subject, name(best->node), to_string(best->score));
  }

  // ---- colocations

  void add_colocations(bool mandatory) {
    for (const auto& colocation : cluster_.colocations) {
      if (colocation.score.is_plus_infinity() != mandatory || !constraint_element(colocation.id)) continue;
      if (!is_tied(colocation.dependent) && !is_tied(colocation.primary)) continue;
      auto cause = colocation_meaning(cluster_, colocation);
      if (!mandatory)
        cause = with_relation(cause, is_tied(colocation.dependent) ? colocation.dependent : colocation.primary);
      auto obstacle = constraint_obstacle(colocation.id, std::move(cause));
      obstacle.separates_resources = mandatory;
      add(std::move(obstacle));
    }
  }

  // ---- stickiness and utilization

  void add_stickiness() {
    // This value outweighs the usual scores of constraints, but not the INFINITY of a move.
    constexpr int high_stickiness = 1000;
    for (const auto& tied : tied_)
      for (const auto primitive : primitives_of(cluster_, tied.top)) {
        const auto& row = cluster_.resources[primitive];
        if (!row.element) continue;
        if (row.options.stickiness.is_plus_infinity())
          add_stickiness_value(primitive, high_stickiness, refusal::infinite_stickiness(row.id));
        if (row.options.stickiness.value != 0 || tied.top != tied_.front().top) continue;
        if (row.options.has_stickiness)
          add_stickiness_value(primitive, 1, refusal::no_stickiness(row.id));
        else
          add({refusal::no_stickiness(id(resource_)), "relevo resource defaults update resource-stickiness=1",
               by_edit([](const cib::Document& document) {
                 return cib::edit::set_default(document, "rsc_defaults", "resource-stickiness", "1");
               })});
      }
  }

  void add_stickiness_value(ResourceIndex primitive, int value, const UserMessage& cause) {
    const auto setting = fmt::format("resource-stickiness={}", value);
    add({with_relation(cause, primitive), fmt::format("relevo resource meta {} {}", id(primitive), setting),
         by_event({forecast::EventKind::meta, fmt::format("{}:{}", id(primitive), setting)})});
  }

  /// Returns the utilization of the resources that would run on the node after the move.
  [[nodiscard]] std::map<std::string_view, std::int64_t> utilization_after_move(NodeIndex node) const {
    std::map<std::string_view, std::int64_t> needed;
    for (const auto resource : cluster_.resources.indexes()) {
      const auto& row = cluster_.resources[resource];
      std::int64_t count = 0;
      for (const auto instance : row.instances) count += run_.placement.assignments[instance].assigned == node ? 1 : 0;
      if (count == 0 && !row.instances.empty() && is_tied(resource)) count = 1;
      for (const auto& [attribute, amount] : row.utilization) needed[attribute] += count * amount;
    }
    return needed;
  }

  void add_capacity(NodeIndex node) {
    if (cluster_.options.strategy == Strategy::plain) return;
    const auto& row = cluster_.nodes[node];
    for (const auto& [attribute, needed] : utilization_after_move(node)) {
      const auto found = std::ranges::find(row.capacity, attribute, [](const auto& one) { return one.first; });
      const int capacity = found == row.capacity.end() ? 0 : found->second;
      if (needed <= capacity) continue;
      add({refusal::capacity(row.name, attribute, capacity, needed),
           fmt::format("relevo node utilization {} {}={}", row.name, attribute, needed),
           by_edit([node_id = std::string(row.id), key = std::string(attribute),
                    value = std::to_string(needed)](const cib::Document& document) {
             return cib::edit::set_pair(document, cib::edit::node_pairs(document, node_id, "utilization"), key, value);
           })});
    }
  }

  const SchedulerRun& run_;
  const ClusterState& cluster_;
  ResourceIndex resource_;
  std::vector<TiedResource> tied_;  ///< the moved resource is first
  std::vector<MoveObstacle> obstacles_;
};

}  // namespace

std::vector<MoveObstacle> move_obstacles(const SchedulerRun& scheduler_run, ResourceIndex resource,
                                         const std::vector<NodeIndex>& nodes) {
  return ObstacleCollector(scheduler_run, resource).collect(nodes);
}

std::vector<ColocationPrimary> colocation_primaries(const ClusterState& cluster, ResourceIndex resource) {
  std::vector<ColocationPrimary> primaries;
  for (const auto& [top, cause, role] : tied_resources(cluster, resource, false))
    if (!cause.empty()) primaries.push_back({std::string(cluster.resources[top].id), role == Role::promoted, cause});
  return primaries;
}

}  // namespace relevo::explain
