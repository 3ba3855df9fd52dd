// Formats the transition summary, the executed actions and the allocation scores for crm_simulate.
#include "cli/pacemaker/plan_text.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "cli/pacemaker/status_text.hpp"

namespace relevo::cli::pacemaker {
namespace {

using namespace scheduler;

std::string fence_line(const Plan& plan, const Action& action) {
  const auto& node = plan.nodes[action.node].name;
  const auto why = text_of(plan, action.because);
  if (action.because.why == Why::guest_unclean && action.because.subject != no_entry)
    return fmt::format("  * Fence ({}) {} (resource: {}) 'guest is unclean'\n", fence_action(plan, action), node,
                       plan.resources[action.because.subject].name);
  return fmt::format("  * Fence ({}) {} '{}'\n", fence_action(plan, action), node, why);
}

}  // namespace

std::string fence_action(const Plan& plan, const Action& action) {
  for (const auto& [name, value] : attributes_of(plan, action))
    if (name == "CRM_meta_stonith_action") return value;
  return action.task == Task::unfence ? "on" : "reboot";
}

std::string reason_of(const Plan& plan, const Placement& placement) {
  const bool is_news = placement.blocked || placement.verdict == Verdict::stop || placement.verdict == Verdict::restart;
  return is_news ? text_of(plan, placement.because) : std::string();
}

std::string summary_text(const Plan& plan) {
  std::string out;
  for (const auto& action : plan.actions)
    if (action.runnable && (action.task == Task::fence || action.task == Task::unfence))
      out += fence_line(plan, action);
  std::size_t name_width = 5, detail_width = 5;
  for (const auto& placement : plan.placements) {
    if (placement.verdict == Verdict::leave) continue;
    name_width = std::max(name_width, plan.resources[placement.resource].instance.size());
    detail_width = std::max(detail_width, details(plan, placement).size());
  }
  for (const auto& placement : plan.placements) {
    if (placement.verdict == Verdict::leave) continue;
    const auto why = reason_of(plan, placement);
    fmt::format_to(std::back_inserter(out), "  * {:<8}   {:<{}}   ( {:>{}} ){}{}\n", word(placement.verdict),
                   plan.resources[placement.resource].instance, name_width > 5 ? name_width + 2 : 5,
                   details(plan, placement), detail_width, why.empty() ? "" : "  due to " + why,
                   placement.blocked ? " (blocked)" : "");
  }
  return out;
}

std::string executed_text(const Plan& plan, const advice::Enacted& enacted) {
  std::string out;
  auto to = std::back_inserter(out);
  for (const auto id : enacted.done) {
    const auto& action = plan.actions[id];
    const auto* node = action.node == no_entry ? "" : plan.nodes[action.node].name.c_str();
    switch (action.task) {
      case Task::milestone:
        fmt::format_to(to, "  * Pseudo action:   {}\n", operation_key(plan, action));
        break;
      case Task::fence:
      case Task::unfence:
        if (action.because.why == Why::guest_unclean)
          fmt::format_to(to, "  * Pseudo action:   {} on {}\n", operation_key(plan, action), node);
        else
          fmt::format_to(to, "  * Fencing {} ({})\n", node, fence_action(plan, action));
        break;
      case Task::shutdown:
        fmt::format_to(to, "  * Cluster action:  do_shutdown on {}\n", node);
        break;
      case Task::clear_failures:
        fmt::format_to(to, "  * Cluster action:  clear_failcount for {} on {}\n", plan.resources[action.resource].name,
                       node);
        break;
      default:
        fmt::format_to(to, "  * Resource action: {:<15} {}{} on {}\n", plan.resources[action.resource].name,
                       operation_name(action.task),
                       action.interval.count() > 0 ? fmt::format("={}", action.interval.count()) : "", node);
    }
  }
  if (enacted.failed)
    fmt::format_to(to, "Pretending action {} failed with rc={}\n", enacted.done.back() + 1, *enacted.failed);
  return out;
}

namespace {

/// Builds the output of --show-scores and --show-utilization. The lines start with Pacemaker's function names,
/// because scripts search for them.
class ScoreText {
 public:
  ScoreText(const Facts& facts, const Places& places, const ScoreOptions& options)
      : facts_(facts), places_(places), options_(options) {}

  std::string all() {
    capacities("Original");
    for (std::uint32_t i = 0; i < facts_.resources.size(); ++i) put(ResourceIndex(i));
    capacities("Remaining");
    return std::move(out_);
  }

 private:
  void put(ResourceIndex at) {
    const auto& resource = facts_.resources[at];
    if (resource.kind == ResourceKind::primitive) {
      for (const auto instance : resource.instances) put_copy(at, instance);
      return;
    }
    const auto* function = resource.kind == ResourceKind::group   ? "pcmk__group_assign"
                           : resource.kind == ResourceKind::clone ? "pcmk__clone_allocate"
                                                                  : "pcmk__bundle_allocate";
    if (options_.scores) lines(function, resource.id, at, 0);
  }

  /// Writes the allocation scores, the utilization and the promotion score of one instance.
  void put_copy(ResourceIndex at, InstanceIndex instance) {
    const auto& copy = facts_.instances[instance];
    if (options_.scores) lines("pcmk__primitive_assign", copy.name, at, copy.copy);
    const auto& place = places_.places[instance];
    if (options_.utilization && place.wanted) {
      fmt::format_to(std::back_inserter(out_), "pcmk__finalize_assignment: {} utilization on {}:", copy.name,
                     facts_.nodes[*place.wanted].name);
      for (const auto& [name, value] : facts_.resources[at].utilization)
        fmt::format_to(std::back_inserter(out_), " {}={}", name, value);
      out_ += '\n';
    }
    if (!options_.scores || !facts_.resources[at].copies.promotable) return;
    if (!place.wanted)
      fmt::format_to(std::back_inserter(out_), "{} promotion score on none: 0\n", copy.name);
    else
      fmt::format_to(std::back_inserter(out_), "{} promotion score on {}: {}\n", copy.name,
                     facts_.nodes[*place.wanted].name,
                     to_string(places_.ledger.total(at, copy.copy, *place.wanted, Question::promotion)));
  }

  /// Writes one allocation score line for each node on which the instance has a score.
  void lines(std::string_view function, std::string_view name, ResourceIndex at, std::uint32_t copy) {
    for (std::uint32_t n = 0; n < facts_.nodes.size(); ++n)
      if (has_score(facts_, places_, at, copy, NodeIndex(n)))
        fmt::format_to(std::back_inserter(out_), "{}: {} allocation score on {}: {}\n", function, name,
                       facts_.nodes[NodeIndex(n)].name, to_string(places_.ledger.total(at, copy, NodeIndex(n))));
  }

  /// Writes each node's capacity: in full if `when` is "Original", and otherwise what remains after placement.
  void capacities(std::string_view when) {
    if (!options_.utilization) return;
    for (std::uint32_t n = 0; n < facts_.nodes.size(); ++n) {
      const auto& node = facts_.nodes[NodeIndex(n)];
      fmt::format_to(std::back_inserter(out_), "{}: {} capacity:", when, node.name);
      for (const auto& [name, value] : node.capacity)
        fmt::format_to(std::back_inserter(out_), " {}={}", name,
                       when == "Original" ? value : value - used(NodeIndex(n), name));
      out_ += '\n';
    }
  }

  [[nodiscard]] int used(NodeIndex node, std::string_view capacity) const {
    int sum = 0;
    for (std::uint32_t i = 0; i < facts_.instances.size(); ++i) {
      if (places_.places[InstanceIndex(i)].wanted != node) continue;
      for (const auto& [name, value] : facts_.resources[facts_.instances[InstanceIndex(i)].resource].utilization)
        if (name == capacity) sum += value;
    }
    return sum;
  }

  const Facts& facts_;
  const Places& places_;
  const ScoreOptions& options_;
  std::string out_;
};

}  // namespace

bool has_score(const Facts& facts, const Places& places, ResourceIndex resource, std::uint32_t copy, NodeIndex node) {
  const auto all = places.ledger.contributions(resource, copy, node);
  return std::none_of(all.begin(), all.end(), [&](const Contribution& one) {
    return one.because == ScoreCause::not_opened ||
           (one.because == ScoreCause::kind_of_node && facts.nodes[node].kind == NodeKind::inside);
  });
}

std::string scores_text(const Facts& facts, const Places& places, const ScoreOptions& options) {
  return ScoreText(facts, places, options).all();
}

}  // namespace relevo::cli::pacemaker
