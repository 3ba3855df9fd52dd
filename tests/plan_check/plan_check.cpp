// The safety rules, one function for each. docs/internals/scheduling.md lists the rules and their exceptions.
#include "tests/plan_check/plan_check.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "tests/plan_check/occupancy.hpp"

namespace relevo::plan_check {
namespace {

using Periods = std::vector<Period>;

class Checker {
 public:
  Checker(const cib::Document& document, Graph graph)
      : cluster_(read_cluster(document)), graph_(std::move(graph)), occupancy_(find_occupancy(cluster_, graph_)) {}

  std::vector<Violation> run() {
    check_graph();
    check_instance_limits();
    check_promotion_limits();
    check_capacity();
    for (const Constraint& constraint : cluster_.anti_colocations) check_anti_colocation(constraint);
    for (const Constraint& constraint : cluster_.colocations) check_colocation(constraint);
    for (const Constraint& constraint : cluster_.orders) check_order(constraint);
    for (const Period& period : occupancy_.active)
      if (period.begins) check_unknown_nodes(period);
    for (const Period& period : occupancy_.promoted)
      if (period.begins) check_lost_nodes(period);
    for (const Presence& presence : cluster_.presences) {
      check_demotion(presence);
      check_recovery(presence);
    }
    return std::move(violations_);
  }

 private:
  template <class... Args>
  void report(const char* rule, fmt::format_string<Args...> format, Args&&... args) {
    violations_.push_back({rule, fmt::format(format, std::forward<Args>(args)...)});
  }

  [[nodiscard]] const Step& step(StepId id) const { return graph_.steps()[id]; }

  /// Returns the actions with this task, resource and node, runnable or not.
  [[nodiscard]] std::vector<StepId> find(std::string_view task, const std::string& name,
                                         const std::string& node) const {
    std::vector<StepId> found;
    for (StepId id = 0; id < graph_.steps().size(); ++id)
      if (step(id).task == task && step(id).node == node && cluster_.normalized(step(id).resource) == name)
        found.push_back(id);
    return found;
  }

  [[nodiscard]] bool any_precedes(const std::vector<StepId>& firsts, StepId then) const {
    return std::any_of(firsts.begin(), firsts.end(), [&](StepId first) { return graph_.precedes(first, then); });
  }

  void check_graph() {
    for (StepId id = 0; id < graph_.steps().size(); ++id)
      for (const StepId first : step(id).after)
        if (first >= id || (step(id).runnable && !step(first).runnable))
          report("graph", "{} waits for an action that cannot run before it", describe(step(id)));
  }

  // ---- limits

  void check_limit(const char* rule, const Periods& periods, std::int64_t limit) {
    if (const auto excess = find_excess(graph_, periods, limit)) report(rule, "{}", *excess);
  }

  [[nodiscard]] bool requires_fencing(const std::string& name) const {
    const Primitive& primitive = cluster_.primitive(name);
    const std::string needs = get(primitive.meta, "requires");
    return !primitive.is_fence_device && !primitive.is_connection && needs != "nothing" && needs != "quorum";
  }

  /// Fence devices, remote connections and anonymous clones that do not require fencing may start while their old
  /// node waits to be fenced.
  [[nodiscard]] bool may_overlap(const Period& period) const {
    const Primitive& primitive = cluster_.primitive(period.name);
    const bool harmless = primitive.is_fence_device || primitive.is_connection ||
                          (!primitive.parent.empty() && !primitive.unique && !requires_fencing(period.name));
    return harmless && !period.begins && !find("fence", "", period.node).empty();
  }

  /// A node that has left is not fenced for a failure that has expired. Every start then waits until the history of
  /// that node changes, so the two copies cannot overlap.
  [[nodiscard]] bool blocks_all_starts(const Period& period) const {
    const ClusterNode& node = cluster_.node(period.node);
    return !period.begins && !node.online && !node.lost && !node.joining &&
           std::ranges::none_of(graph_.steps(),
                                [&](const Step& one) {
                                  return one.runnable && !one.awaits_absent_node &&
                                         (one.task == "start" || one.task == "migrate_from") &&
                                         cluster_.normalized(one.resource) == period.name;
                                }) &&
           std::ranges::any_of(graph_.steps(), [&](const Step& one) {
             return one.awaits_absent_node && cluster_.normalized(one.resource) == period.name;
           });
  }

  void check_instance_limits() {
    std::map<std::string, Periods> by_name, by_resource;
    std::map<std::pair<std::string, std::string>, Periods> by_node;
    for (const Period& period : occupancy_.active) {
      if (may_overlap(period) || blocks_all_starts(period)) continue;
      const Primitive& primitive = cluster_.primitive(period.name);
      if (primitive.parent.empty() || primitive.unique) by_name[period.name].push_back(period);
      // A history without an instance number belongs to an orphan, left from before the clone became unique.
      if (primitive.parent.empty() || (primitive.unique && period.name == period.resource)) continue;
      by_resource[period.resource].push_back(period);
      by_node[{period.resource, period.node}].push_back(period);
    }
    for (const auto& [name, periods] : by_name) check_limit("active-twice", periods, 1);
    for (const auto& [name, periods] : by_resource)
      check_limit("clone-max", periods, cluster_.primitive(name).clone_max);
    for (const auto& [key, periods] : by_node) {
      const Primitive& primitive = cluster_.primitive(key.first);
      check_limit("clone-node-max", periods, primitive.unique ? primitive.clone_node_max : 1);
    }
  }

  void check_promotion_limits() {
    std::map<std::string, Periods> by_resource;
    std::map<std::pair<std::string, std::string>, Periods> by_node;
    for (const Period& period : occupancy_.promoted) {
      by_resource[period.resource].push_back(period);
      by_node[{period.resource, period.node}].push_back(period);
    }
    for (const auto& [name, periods] : by_resource)
      check_limit("promoted-max", periods, cluster_.primitive(name).promoted_max);
    for (const auto& [key, periods] : by_node)
      check_limit("promoted-node-max", periods, cluster_.primitive(key.first).promoted_node_max);
  }

  void check_capacity() {
    if (get(cluster_.properties, "placement-strategy", "default") == "default") return;
    std::map<std::pair<std::string, std::string>, Periods> by_capacity;
    for (Period period : occupancy_.active)
      for (const auto& [name, amount] : cluster_.primitive(period.name).utilization) {
        period.weight = number(amount);
        if (period.weight > 0) by_capacity[{period.node, name}].push_back(period);
      }
    for (auto& [key, periods] : by_capacity) {
      std::erase_if(periods, [&](const Period& period) { return waits_for_room_in_a_loop(period); });
      check_limit("capacity", periods, number(get(cluster_.node(key.first).capacity, key.second)));
    }
  }

  /// Live migrations that exchange nodes each wait for the capacity that another one frees. One of them has to go
  /// first, so a migration is not counted against a node that a later migration leaves.
  [[nodiscard]] bool waits_for_room_in_a_loop(const Period& period) const {
    if (period.migration_source.empty()) return false;
    return std::any_of(occupancy_.active.begin(), occupancy_.active.end(), [&](const Period& other) {
      return other.migration_source == period.node && graph_.precedes(*period.begins, *other.begins);
    });
  }

  // ---- constraints

  [[nodiscard]] bool is_promotable(const std::string& resource) const {
    const auto& members = cluster_.members.at(resource);
    return !members.empty() && cluster_.primitive(members.front()).promotable;
  }

  /// Bundles are left out: a constraint on a bundle refers to its containers and their hosts.
  [[nodiscard]] bool is_checked(const Constraint& constraint) const {
    const auto usable = [&](const std::string& resource) {
      const auto& members = cluster_.members.at(resource);
      return !members.empty() && !cluster_.primitive(members.front()).in_bundle;
    };
    return usable(constraint.first) && usable(constraint.then);
  }

  [[nodiscard]] std::vector<const Period*> periods_of(const std::string& primitive, bool promoted) const {
    std::vector<const Period*> found;
    for (const Period& period : promoted ? occupancy_.promoted : occupancy_.active)
      if (period.resource == primitive) found.push_back(&period);
    return found;
  }

  [[nodiscard]] std::vector<const Period*> periods_in(const std::string& resource, bool promoted) const {
    std::vector<const Period*> found;
    for (const std::string& member : cluster_.members.at(resource))
      for (const Period* period : periods_of(member, promoted)) found.push_back(period);
    return found;
  }

  [[nodiscard]] bool same_place(const Constraint& constraint, const std::string& a, const std::string& b) const {
    const std::string& name = constraint.node_attribute;
    if (name.empty() || name == "#uname" || name == "#id") return a == b;
    return get(cluster_.node(a).attributes, name) == get(cluster_.node(b).attributes, name);
  }

  void check_anti_colocation(const Constraint& c) {
    if (!is_checked(c) || c.first_role == "Unpromoted" || c.then_role == "Unpromoted") return;
    for (const Period* a : periods_in(c.first, c.first_role == "Promoted"))
      for (const Period* b : periods_in(c.then, c.then_role == "Promoted")) {
        if (a->resource == b->resource || (!a->begins && !b->begins) || !same_place(c, a->node, b->node)) continue;
        const Period &fresh = a->begins ? *a : *b, &other = a->begins ? *b : *a;
        if (!ends_before(graph_, other, *fresh.begins))
          report("anti-colocation", "{}: {} while {} may be active on {}", c.id, describe(step(*fresh.begins)),
                 other.name, other.node);
      }
  }

  /// A colocation implies no order, so it is checked against the state at the end of the plan.
  void check_colocation(const Constraint& c) {
    if (!is_checked(c) || (c.first_role == "Promoted" && !is_promotable(c.first))) return;
    const bool promoted = c.first_role == "Promoted";
    if (c.then_role == "Unpromoted") return;
    const std::string& primary = cluster_.members.at(c.first).front();
    for (const Period* dependent : periods_in(c.then, c.then_role == "Promoted")) {
      if (!dependent->begins) continue;
      const auto candidates = periods_of(primary, promoted);
      const bool met = std::any_of(candidates.begin(), candidates.end(), [&](const Period* period) {
        return period->ends.empty() && same_place(c, period->node, dependent->node);
      });
      // The controller may postpone the primary's action, for example until a guard time has passed.
      if (!met && find(promoted ? "promote" : "start", primary, dependent->node).empty())
        report("colocation", "{}: {} without {}", c.id, describe(step(*dependent->begins)), c.first);
    }
  }

  /// Returns true if the period covers the moment at which the step begins, in every execution order.
  [[nodiscard]] bool covers(const Period& period, StepId at) const {
    if (period.begins) return graph_.precedes(*period.begins, at);
    return std::all_of(period.ends.begin(), period.ends.end(),
                       [&](StepId end) { return graph_.precedes(at, end) || step(end).task == "probe"; });
  }

  [[nodiscard]] bool migrates(const Period& period) const {
    return std::any_of(occupancy_.active.begin(), occupancy_.active.end(), [&](const Period& other) {
      return other.name == period.name && other.migration_source == period.node;
    });
  }

  /// Returns true if the first resource of the order also depends on the second one: through other orders, or because
  /// it runs on a node that the second one provides. No plan can satisfy such a loop.
  [[nodiscard]] bool is_in_loop(const Constraint& c) const {
    std::vector<std::string> todo = cluster_.members.at(c.then);
    std::set<std::string> reached;
    const auto contains = [&](const std::string& resource, const std::string& primitive) {
      const auto& members = cluster_.members.at(resource);
      return std::find(members.begin(), members.end(), primitive) != members.end();
    };
    while (!todo.empty()) {
      const std::string at = todo.back();
      todo.pop_back();
      if (!reached.insert(at).second) continue;
      if (contains(c.first, at)) return true;
      for (const Constraint& other : cluster_.orders)
        if (contains(other.first, at))
          todo.insert(todo.end(), cluster_.members.at(other.then).begin(), cluster_.members.at(other.then).end());
      for (const Period& period : occupancy_.active)
        if (period.node == at || cluster_.node(period.node).container == at) todo.push_back(period.resource);
    }
    return false;
  }

  /// The pairs of one constraint with resource sets wait together, so a loop through one pair affects all of them.
  [[nodiscard]] bool is_contradicted(const Constraint& c) const {
    return std::any_of(cluster_.orders.begin(), cluster_.orders.end(),
                       [&](const Constraint& pair) { return pair.id == c.id && is_in_loop(pair); });
  }

  void check_order(const Constraint& c) {
    const auto goes_up = [](const std::string& action) { return action == "start" || action == "promote"; };
    if (!is_checked(c) || !goes_up(c.first_role) || !goes_up(c.then_role)) return;
    const auto dependents = periods_in(c.then, c.then_role == "promote");
    for (const std::string& first : cluster_.members.at(c.first)) {
      const auto required = periods_of(first, c.first_role == "promote");
      for (const Period* dependent : dependents) {
        if (dependent->resource == first) continue;
        std::vector<const Period*> usable = required;
        std::erase_if(usable, [&](const Period* p) { return c.same_node && p->node != dependent->node; });
        if (dependent->begins)
          check_start_order(c, first, usable, *dependent);
        else if (c.symmetrical)
          check_stop_order(c, usable, *dependent);
      }
    }
  }

  void check_start_order(const Constraint& c, const std::string& first, const std::vector<const Period*>& required,
                         const Period& dependent) {
    const StepId begins = *dependent.begins;
    const auto serves = [&](const Period* period) { return covers(*period, begins) || migrates(*period); };
    if (std::none_of(required.begin(), required.end(), serves) && !is_contradicted(c))
      report("order", "{}: {} before {} of {}", c.id, describe(step(begins)), c.first_role, first);
  }

  /// The plan must not take away the last instance that a healthy dependent relies on. A fence cannot wait for it.
  void check_stop_order(const Constraint& c, const std::vector<const Period*>& required, const Period& dependent) {
    if (!dependent.history->surely_runs || migrates(dependent)) return;
    // A partition that cannot fence a lost node must still be able to stop its own resources.
    if (cluster_.node(dependent.node).lost && dependent.ends.empty()) return;
    const auto is_orderly = [&](StepId end) { return step(end).task == "stop" || step(end).task == "demote"; };
    std::optional<StepId> early;
    for (const Period* period : required) {
      if (period->begins) continue;
      if (migrates(*period) || !std::any_of(period->ends.begin(), period->ends.end(), is_orderly)) return;
      const StepId end = *std::find_if(period->ends.begin(), period->ends.end(), is_orderly);
      if (ends_before(graph_, dependent, end) || step(end).resource.empty()) return;
      if (without_instance(step(end).resource) == period->resource) early = end;
    }
    if (early && !is_contradicted(c))
      report("order", "{}: {} while {} runs on {}", c.id, describe(step(*early)), dependent.name, dependent.node);
  }

  // ---- nodes whose state is unknown

  [[nodiscard]] const Presence* history_of(const std::string& name, const std::string& node) const {
    for (const Presence& presence : cluster_.presences)
      if (presence.name == name && presence.node == node) return &presence;
    return nullptr;
  }

  /// A lost node may have started or promoted anything after its last report.
  void check_lost_nodes(const Period& period) {
    if (!cluster_.fencing || !requires_fencing(period.name)) return;
    // Under no-quorum-policy=freeze, a partition keeps managing the resources that it already runs.
    const auto runs_here = [&](const Period* other) { return other->history && !cluster_.node(other->node).lost; };
    const auto known = periods_of(period.resource, false);
    for (const auto& [name, node] : cluster_.nodes) {
      if (!node.lost) continue;
      const auto fences = find("fence", "", name);
      if (fences.empty() && std::any_of(known.begin(), known.end(), runs_here)) continue;
      if (!any_precedes(fences, *period.begins))
        report("fencing", "{} before {} is fenced", describe(step(*period.begins)), name);
    }
  }

  void check_unknown_nodes(const Period& period) {
    const StepId begins = *period.begins;
    // A migration that an earlier plan began has already activated the resource on its target.
    const auto migrates_now = [&](const auto& node) { return !find("migrate_to", period.name, node.first).empty(); };
    if (step(begins).task != "migrate_from" || std::ranges::any_of(cluster_.nodes, migrates_now))
      check_lost_nodes(period);
    const Primitive& primitive = cluster_.primitive(period.name);
    for (const StepId unfence : find("unfence", "", period.node))
      if (requires_fencing(period.name) && !graph_.precedes(unfence, begins))
        report("unfencing", "{} before {} is unfenced", describe(step(begins)), period.node);
    // Resources that a bundle or a guest implies are not in `members`. They exist only where their container runs.
    if (!cluster_.members.contains(period.resource) || primitive.in_bundle || primitive.meta.contains("container"))
      return;
    if (!flag(cluster_.properties, "enable-startup-probes", true) || step(begins).task == "migrate_from") return;
    // A migrate_to that is already running cannot wait for a probe.
    const Presence* source = history_of(period.name, period.migration_source);
    if (source != nullptr && source->migration_peer == period.node && source->failed_task.empty()) return;
    for (const auto& [name, node] : cluster_.nodes) {
      if (!node.online || history_of(period.name, name) != nullptr || !find("fence", "", name).empty()) continue;
      const auto probes = find("probe", period.name, name);
      if (probes.empty() ? !cluster_.limits_discovery : !any_precedes(probes, begins))
        report("probe", "{} before it is probed on {}", describe(step(begins)), name);
    }
  }

  // ---- single instances

  void check_demotion(const Presence& presence) {
    const auto own = [&](std::string_view task) {
      auto found = find(task, presence.name, presence.node);
      std::erase_if(found, [&](StepId id) {
        return step(id).resource != presence.history_id && step(id).resource != presence.name;
      });
      return found;
    };
    const auto demotes = own("demote");
    if (presence.promoted)
      for (const StepId stop : own("stop"))
        if (step(stop).runnable && !any_precedes(demotes, stop))
          report("demote-before-stop", "{} while it is promoted", describe(step(stop)));
    for (const std::int64_t interval : presence.promoted_monitors) {
      auto cancels = own("cancel");
      std::erase_if(cancels, [&](StepId id) { return step(id).interval_ms != interval; });
      for (const StepId demote : demotes)
        if (step(demote).runnable && !any_precedes(cancels, demote))
          report("cancel-before-demote", "{} while its {} ms monitor runs", describe(step(demote)), interval);
    }
  }

  /// Returns true if the configuration or the plan gives a reason to leave the failure alone.
  [[nodiscard]] bool is_excused(const Presence& presence) const {
    const Primitive& primitive = cluster_.primitive(presence.name);
    const auto blocks = [&](const Presence& other) {
      if (other.name != presence.name || !other.may_run) return false;
      const ClusterNode& node = cluster_.node(other.node);
      const bool stop_blocks = other.failed_task == "stop" && other.on_fail != "restart" && !cluster_.fencing;
      const bool needs_fence = other.failed_task == "stop" || other.on_fail == "fence" || !node.online;
      return !cluster_.is_managed(other.name, other.node) || stop_blocks || (needs_fence && !can_fence()) ||
             (!other.failed_task.empty() && other.on_fail == "block") || node.joining || node.lost;
    };
    return primitive.meta.contains("failure-timeout") || get(primitive.meta, "multiple-active") == "block" ||
           !cluster_.primitives.contains(presence.resource) ||
           graph_.is_reported_blocked(without_instance(presence.name)) ||
           std::any_of(cluster_.presences.begin(), cluster_.presences.end(), blocks);
  }

  [[nodiscard]] bool can_fence() const {
    return !cluster_.fencing || std::any_of(cluster_.primitives.begin(), cluster_.primitives.end(),
                                            [](const auto& entry) { return entry.second.is_fence_device; });
  }

  void check_recovery(const Presence& presence) {
    if (presence.failed_task.empty() || !cluster_.node(presence.node).online || is_excused(presence)) return;
    if (find("stop", presence.name, presence.node).empty() && find("demote", presence.name, presence.node).empty() &&
        find("fence", "", presence.node).empty())
      report("recovery", "the failed {} of {} on {} is not recovered", presence.failed_task, presence.name,
             presence.node);
  }

  const Cluster cluster_;
  const Graph graph_;
  const Occupancy occupancy_;
  std::vector<Violation> violations_;
};

}  // namespace

std::vector<Violation> check(const cib::Document& document, const scheduler::Plan& plan) {
  return Checker(document, Graph(plan)).run();
}

std::string to_string(const std::vector<Violation>& violations) {
  std::string text;
  for (const Violation& violation : violations) text += fmt::format("{}: {}\n", violation.rule, violation.text);
  return text;
}

}  // namespace relevo::plan_check
