// Collects the constraints, meta attributes, failures, tickets and node states that may keep a resource off a node.
#include "resmgr/explain/remedy_steps.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/explain.hpp"
#include "common/xml/tree.hpp"

namespace relevo::explain {
namespace {

using namespace scheduler;

/// Implements candidate_steps().
class CandidateCollector {
 public:
  CandidateCollector(const SchedulerRun& scheduler_run, ResourceIndex resource, NodeIndex node)
      : scheduler_run_(scheduler_run),
        cluster_(scheduler_run.cluster),
        node_(node),
        node_name_(cluster_.nodes[node].name) {
    colocated_.push_back(resource);
  }

  std::vector<Step> all() {
    collect_colocated();
    add_constraints();
    for (const auto one : colocated_) add_resource_steps(one);
    add_tickets();
    add_node();
    if (cluster_.options.maintenance) add_property("maintenance-mode");
    if (cluster_.options.stop_all) add_property("stop-all-resources");
    return std::move(steps_);
  }

 private:
  void add(forecast::EventKind what, std::string subject, UserMessage message) {
    const auto is_same = [&](const Step& step) { return step.event.kind == what && step.event.subject == subject; };
    if (std::none_of(steps_.begin(), steps_.end(), is_same))
      steps_.push_back({{what, std::move(subject)}, std::move(message)});
  }

  [[nodiscard]] bool is_colocated(ResourceIndex resource) const {
    return std::find(colocated_.begin(), colocated_.end(), top_of(cluster_, resource)) != colocated_.end();
  }

  /// Adds to `colocated_` all resources that are tied to it by mandatory colocations, in either direction.
  void collect_colocated() {
    for (bool grows = true; grows;) {
      grows = false;
      for (const auto& one : cluster_.colocations) {
        if (!one.score.is_plus_infinity() || is_colocated(one.dependent) == is_colocated(one.primary)) continue;
        colocated_.push_back(top_of(cluster_, is_colocated(one.dependent) ? one.primary : one.dependent));
        grows = true;
      }
    }
  }

  /// Removes the location constraints and anti-colocations that oppose the node. In an opt-in cluster, also allows the
  /// colocated resources on the node.
  void add_constraints() {
    const auto own =
        forecast::locations_for(scheduler_run_.document, cluster_.resources[colocated_.front()].id, node_name_);
    for (const auto& location : cluster_.locations) {
      if (!is_colocated(location.resource)) continue;
      const auto here = std::find_if(location.scores.begin(), location.scores.end(),
                                     [&](const auto& one) { return one.node == node_; });
      const bool is_listed = here != location.scores.end();
      const bool is_elsewhere = std::any_of(location.scores.begin(), location.scores.end(), [&](const auto& one) {
        return one.node != node_ && one.score.is_plus_infinity();
      });
      const bool forbids =
          is_listed ? here->score.value < 0 : location.discovery == Discovery::exclusive || is_elsewhere;
      // The new preference replaces a constraint for the same resource and node, so that one needs no separate step.
      if (forbids && std::find(own.begin(), own.end(), location.id) == own.end()) remove(location.id);
    }
    for (const auto& one : cluster_.colocations) {
      if (!one.score.is_minus_infinity() || is_colocated(one.dependent) == is_colocated(one.primary)) continue;
      if (is_on_node(is_colocated(one.dependent) ? one.primary : one.dependent)) remove(one.id);
    }
    if (cluster_.options.symmetric) return;
    for (const auto one : colocated_)
      if (one != colocated_.front()) {
        auto open = preference(cluster_.resources[one].id, node_name_, Score(0));
        add(open.event.kind, open.event.subject, open.message);
      }
  }

  void remove(std::string_view id) {
    if (!id.empty()) add(forecast::EventKind::remove, std::string(id), msg::explain::step_delete_constraint(id));
  }

  [[nodiscard]] bool is_on_node(ResourceIndex resource) const {
    for (const auto part : primitives_of(cluster_, resource))
      for (const auto instance : cluster_.resources[part].instances)
        if (scheduler_run_.placement.assignments[instance].assigned == node_) return true;
    return false;
  }

  /// Returns whether the resource itself sets the meta attribute to `value`. For target-role, tests for `Stopped`.
  [[nodiscard]] static bool has_meta_value(const Resource& resource, std::string_view name, bool value) {
    for (const auto set : resource.element.children("meta_attributes"))
      for (const auto pair : set.children("nvpair")) {
        const auto text = xml::attribute_or(pair, "value");
        const auto read = name == "target-role" ? equals_ignoring_case(text, "Stopped") : parse_bool(text) == value;
        if (xml::attribute_or(pair, "name") == name && read) return true;
      }
    return false;
  }

  /// Adds the steps for the meta attributes and failures of a resource and of its members.
  void add_resource_steps(ResourceIndex top) {
    const auto& row = cluster_.resources[top];
    const std::string id(row.id);
    if (row.element && has_meta_value(row, "target-role", true))
      add(forecast::EventKind::enable, id, msg::explain::step_enable(id));
    if (row.element && has_meta_value(row, "is-managed", false))
      add(forecast::EventKind::manage, id, msg::explain::step_manage(id));
    if (row.element && has_meta_value(row, "maintenance", true))
      add(forecast::EventKind::meta, id + ":maintenance=false", msg::explain::step_end_resource_maintenance(id));
    for (const auto child : row.children) add_resource_steps(child);
    if (row.parent) return;
    const auto is_own = [&](ResourceIndex resource) { return top_of(cluster_, resource) == top; };
    const bool has_failed =
        std::any_of(cluster_.fail_counts.begin(), cluster_.fail_counts.end(),
                    [&](const auto& count) { return is_own(count.resource); }) ||
        std::any_of(cluster_.histories.begin(), cluster_.histories.end(), [&](const ResourceHistory& record) {
          return is_own(record.resource) && (record.failure || record.banned_here || record.banned_everywhere);
        });
    if (has_failed && row.element) add(forecast::EventKind::cleanup, id, msg::explain::step_cleanup(id));
  }

  void add_tickets() {
    for (const auto& constraint : cluster_.ticket_constraints) {
      if (!is_colocated(constraint.resource)) continue;
      const auto& ticket = cluster_.tickets[constraint.ticket];
      const std::string id(ticket.id);
      if (!ticket.granted) add(forecast::EventKind::grant, id, msg::explain::step_grant_ticket(id));
      if (ticket.standby) add(forecast::EventKind::activate, id, msg::explain::step_activate_ticket(id));
    }
  }

  void add_node() {
    const auto& node = cluster_.nodes[node_];
    if (node.standby) add(forecast::EventKind::unstandby, node_name_, msg::explain::step_unstandby(node_name_));
    if (node.maintenance)
      add(forecast::EventKind::unmaintenance, node_name_, msg::explain::step_end_node_maintenance(node_name_));
    if (!node.online) add(forecast::EventKind::start, node_name_, msg::explain::step_start_node(node_name_));
  }

  void add_property(const std::string& name) {
    add(forecast::EventKind::property, name + "=false", msg::explain::step_disable_property(name));
  }

  const SchedulerRun& scheduler_run_;
  const ClusterState& cluster_;
  NodeIndex node_;
  std::string node_name_;
  std::vector<ResourceIndex> colocated_;  ///< top-level resources that must share a node; the requested one is first
  std::vector<Step> steps_;
};

}  // namespace

Step preference(std::string_view resource, std::string_view node, Score score) {
  return {{forecast::EventKind::location, fmt::format("{}={}:{}", resource, node, to_string(score))},
          msg::explain::step_prefer(resource, node, to_string(score))};
}

std::vector<Step> candidate_steps(const SchedulerRun& scheduler_run, ResourceIndex resource, NodeIndex node) {
  return CandidateCollector(scheduler_run, resource, node).all();
}

}  // namespace relevo::explain
