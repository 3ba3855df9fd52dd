// Removes all possible obstacles from a copy of the CIB, and then restores those that the move does not depend on.
#include "cli/session/move_advice.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "cli/session/move_outcome.hpp"
#include "common/message/codes/explain.hpp"
#include "common/message/codes/move_refusal.hpp"
#include "resmgr/explain/move_obstacles.hpp"
#include "resmgr/explain/text.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/procedure/move.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"

namespace relevo::cli::session {
namespace {

using Obstacles = std::vector<explain::MoveObstacle>;

/// Gives each promotable instance that the forecast has started the lowest positive score, as its agent would.
void assume_promotion_scores(const forecast::Forecast& settled, LocalTime now) {
  forecast::StatusWriter writer(settled.document.root(), now.at);
  for (const auto& [primitive, nodes] : settled.running) {
    if (!settled.open_promotions.contains(primitive)) continue;
    const auto attribute = promotion_score_attribute(primitive);
    for (const auto& node : nodes.active)
      if (writer.transient(node, attribute).empty()) writer.set_transient(node, attribute, "1");
  }
}

/// Implements find_move_advice().
class AdviceSearch {
 public:
  AdviceSearch(const explain::SchedulerRun& scheduler_run, const Move& move)
      : run_(scheduler_run), move_(move), before_(forecast::running_in(scheduler_run.cluster)) {}

  /// Tries the solutions from the least to the most drastic. Separating colocated resources is the last resort.
  [[nodiscard]] MoveAdvice find(scheduler::ResourceIndex resource) const {
    const auto all = explain::move_obstacles(run_, resource, target_nodes());
    auto harmless = all;
    std::erase_if(harmless, [](const auto& obstacle) { return obstacle.separates_resources; });
    const auto primaries = explain::colocation_primaries(run_.cluster, resource);
    for (const auto& primary : primaries)
      if (auto advice = advise_moving(primary, {}); !advice.empty()) return {advice, true};
    if (auto advice = advise(harmless, move_, {}); !advice.empty()) return {advice};
    for (const auto& primary : primaries)
      if (auto advice = advise_moving(primary, harmless); !advice.empty()) return {advice, true};
    return {all.size() == harmless.size() ? UserMessage() : advise(all, move_, {})};
  }

 private:
  enum class Trial : std::uint8_t { fails, needs_move, moves_by_itself };

  [[nodiscard]] std::vector<scheduler::NodeIndex> target_nodes() const {
    const auto named = scheduler::find_node(run_.cluster, move_.node);
    std::vector<scheduler::NodeIndex> nodes;
    for (const auto node : run_.cluster.nodes.indexes())
      if ((node == named) != move_.away) nodes.push_back(node);
    return nodes;
  }

  /// Predicts the removal of the obstacles, followed by the move `last`.
  [[nodiscard]] Trial try_without(const Obstacles& obstacles, Move last) const {
    auto document = run_.document.clone();
    for (const auto& obstacle : obstacles)
      if (!obstacle.remove(document)) return Trial::fails;
    const auto settled = forecast::predict(document, run_.conditions, {}, forecast::Timing::ignore);
    if (!settled) return Trial::fails;
    if (has_arrived(document, move_, before_, settled->running)) return Trial::moves_by_itself;
    assume_promotion_scores(*settled, run_.conditions.now);
    // The operations of a move depend on the constraints that exist, so they are derived again.
    auto edits = procedure::move({last.resource, last.node, last.away, last.promoted})
                     .planned_edits(settled->document, run_.conditions.now);
    if (!edits) return Trial::fails;
    last.add_constraint = std::move(edits->temporary);
    if (!last.remove_constraint.empty()) last.remove_constraint = std::move(edits->final);
    const auto outcome = predict_move(settled->document, last, run_.conditions);
    const bool arrives = outcome && outcome->kind == MoveOutcome::Kind::arrives &&
                         has_arrived(document, move_, before_, outcome->running);
    return arrives ? Trial::needs_move : Trial::fails;
  }

  /// Omits the obstacles that can stay, starting with the last. Omitting whole ranges first keeps the number of
  /// forecasts low in a large configuration.
  [[nodiscard]] Obstacles needed_obstacles(Obstacles obstacles, const Move& last) const {
    for (auto length = std::ssize(obstacles); length > 0; length /= 2)
      for (auto end = std::ssize(obstacles); end > 0; end -= length) {
        auto fewer = obstacles;
        fewer.erase(fewer.begin() + std::max<std::ptrdiff_t>(end - length, 0), fewer.begin() + end);
        if (try_without(fewer, last) != Trial::fails) obstacles = std::move(fewer);
      }
    return obstacles;
  }

  [[nodiscard]] UserMessage advise_moving(const explain::ColocationPrimary& primary, const Obstacles& obstacles) const {
    auto last = move_;
    last.resource = primary.resource;
    last.promoted = primary.is_promoted;
    return advise(obstacles, last, primary.cause);
  }

  /// Returns the advice that ends with the move `last`, or an empty message if that move cannot succeed.
  /// `relation` says why `last` moves another resource.
  [[nodiscard]] UserMessage advise(const Obstacles& candidates, const Move& last, const UserMessage& relation) const {
    if (try_without(candidates, last) == Trial::fails) return {};
    const auto needed = needed_obstacles(candidates, last);
    std::vector<UserMessage> causes;
    std::vector<std::string> commands;
    for (const auto& obstacle : needed) {
      causes.push_back(obstacle.cause);
      commands.push_back(obstacle.command);
    }
    // The cause of an obstacle of the other resource already includes the relation.
    const auto has_relation = [](const UserMessage& one) { return !one.find(msg::move_refusal::keeps_with).empty(); };
    if (!relation.empty() && std::ranges::none_of(causes, has_relation)) causes.insert(causes.begin(), relation);
    if (causes.empty()) return {};
    const auto cause = join_messages(causes, "; ");
    if (std::ranges::count(commands, "") != 0) return msg::move_refusal::without_commands(cause, move_.resource);
    if (try_without(needed, last) == Trial::needs_move)
      commands.push_back(move_command(last, last.remove_constraint.empty()));
    UserMessage sequence;
    for (const auto& command : commands) {
      const auto quoted = verbatim(fmt::format("'{}'", command));
      sequence = sequence.empty() ? quoted : msg::move_refusal::command_sequence(sequence, quoted);
    }
    return sequence.empty() ? UserMessage() : msg::move_refusal::with_commands(cause, sequence);
  }

  const explain::SchedulerRun& run_;
  const Move& move_;
  forecast::Running before_;
};

}  // namespace

MoveAdvice find_move_advice(const cib::Document& document, const Move& move, const forecast::Conditions& conditions) {
  const auto scheduler_run = explain::run_scheduler(document, conditions);
  if (!scheduler_run) return {};
  const auto resource = scheduler::find_resource(scheduler_run->cluster, move.resource);
  return resource ? AdviceSearch(*scheduler_run, move).find(*resource) : MoveAdvice();
}

UserMessage fixed_move_obstacle(const cib::Document& document, const Move& move,
                                const forecast::Conditions& conditions) {
  const auto scheduler_run = explain::run_scheduler(document, conditions);
  if (!scheduler_run || move.away) return {};
  const auto index = scheduler::find_node(scheduler_run->cluster, move.node);
  if (!index) return {};
  const auto& node = scheduler_run->cluster.nodes[*index];
  if (!scheduler_run->placement.nodes[*index].available || node.health.is_minus_infinity())
    return msg::explain::node_unusable(move.node, explain::unusable(node));
  if (!move.promoted) return {};
  for (const auto& primitive : primitive_ids(document, move.resource)) {
    const auto text = scheduler::value_of(node.attributes, promotion_score_attribute(primitive));
    if (model::parse_score(text.value_or("0")).value_or(model::Score(0)).value > 0) return {};
  }
  return msg::move_refusal::not_promotable_on_node(move.resource, move.node);
}

std::string move_command(const Move& move, bool keeps_constraint) {
  return fmt::format("relevo resource {} {}{}{}{}", keeps_constraint ? "move-with-constraint" : "move", move.resource,
                     move.away ? "" : " " + move.node, move.lifetime.empty() ? "" : " lifetime=" + move.lifetime,
                     move.promoted ? " --promoted" : "");
}

}  // namespace relevo::cli::session
