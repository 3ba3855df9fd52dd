// Asks the forecast about a move or another change.
#include "cli/session/move_simulation.hpp"

#include <algorithm>
#include <set>

#include "cli/session/attribute_writers.hpp"
#include "cli/session/move_advice.hpp"
#include "cli/session/move_outcome.hpp"
#include "common/message/codes/move_refusal.hpp"
#include "common/message/codes/session.hpp"
#include "resmgr/forecast/active_instances.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::cli::session {
namespace {

/// Returns the error for a resource that would not stay at its target.
UserMessage move_not_stable_error(const Move& move, const MoveOutcome& outcome, const MoveAdvice& advice) {
  auto why = advice.message.empty() ? msg::session::move_cause_constraint(move.resource) : advice.message;
  if (!advice.moves_primary) why = msg::move_refusal::with_alternative(why, move_command(move, true));
  return outcome.next_node.empty() ? msg::session::move_would_stop(move.resource, why)
                                   : msg::session::move_would_return(move.resource, outcome.next_node, why);
}

/// Returns the primitives that depend on an attribute whose next value is not known, and that the changes may write.
std::set<std::string> readers_of_written_attributes(const cib::Document& document, const forecast::Effects& effects) {
  std::set<std::string> acting, attributes, readers;
  for (const auto& [attribute, resources] : effects.outcome.open_rules) attributes.insert(attribute);
  if (attributes.empty()) return {};
  for (const auto& change : effects.changes) acting.emplace(model::primitive_id(change.resource));
  for (const auto& attribute : attributes_written_by(document, acting, attributes)) {
    const auto& resources = effects.outcome.open_rules.at(attribute);
    readers.insert(resources.begin(), resources.end());
  }
  return readers;
}

}  // namespace

Result<std::vector<std::string>> others_affected(const cib::Document& document,
                                                 const std::vector<cib::Operation>& operations,
                                                 const std::vector<std::string>& named, bool only_stops,
                                                 const forecast::Conditions& conditions) {
  const auto changed = cib::apply(document, {operations, "", "", "", conditions.now.at});
  if (!changed) return pass(changed.error());
  const auto effects = forecast::effects_of(document, changed->document, conditions);
  if (!effects) return pass(effects.error());
  const auto is_named = [&](std::string_view id) { return std::ranges::count(named, id) > 0; };
  std::set<std::string> others;
  for (const auto& change : effects->changes) {
    const bool stops = !change.from.empty() && (change.to.empty() || change.is_blocked);
    if ((stops || !only_stops) && !is_named(model::primitive_id(change.resource)) &&
        std::ranges::none_of(change.parents, is_named))
      others.insert(change.resource);
  }
  // A rule on such an attribute could stop any active resource that depends on it.
  if (const auto readers = readers_of_written_attributes(document, *effects); !readers.empty())
    for (const auto& instance : forecast::active_instances(scheduler::read_cluster_state(document, conditions.now.at)))
      if (!is_named(instance.primitive) && std::ranges::none_of(instance.parents, is_named) &&
          readers.contains(instance.primitive))
        others.insert(instance.name);
  return std::vector(others.begin(), others.end());
}

Status check_move(const cib::Document& document, const Move& move, const forecast::Conditions& conditions) {
  const auto outcome = predict_move(document, move, conditions);
  if (!outcome) return pass(outcome.error());
  if (outcome->kind == MoveOutcome::Kind::arrives) return {};
  if (!outcome->start_failure.empty()) return fail(outcome->start_failure);
  const auto advice = find_move_advice(document, move, conditions);
  // If only promotion scores are in the way, the agent may change them during the move.
  if (advice.message.empty() && !outcome->is_certain) return {};
  if (outcome->kind == MoveOutcome::Kind::leaves) return fail(move_not_stable_error(move, *outcome, advice));
  if (!advice.message.empty()) return fail(msg::move_refusal::blocked(move.resource, advice.message));
  const auto obstacle = fixed_move_obstacle(document, move, conditions);
  if (obstacle.empty()) return fail(msg::session::move_has_no_effect(move.resource));
  return fail(msg::move_refusal::blocked(move.resource, msg::move_refusal::without_commands(obstacle, move.resource)));
}

}  // namespace relevo::cli::session
