// Runs the forecast for the two stages of a move.
#include "cli/session/move_outcome.hpp"

#include <algorithm>

#include "common/message/codes/forecast.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"

namespace relevo::cli::session {
namespace {

/// Returns the nodes on which the primitive runs, or with `promoted` those on which it is promoted.
std::set<std::string> nodes_in_role(const forecast::Running& running, const std::string& primitive, bool promoted) {
  const auto found = running.find(primitive);
  if (found == running.end()) return {};
  return promoted ? found->second.promoted : found->second.active;
}

Result<forecast::Forecast> predict_after(const cib::Document& document, const std::vector<cib::Operation>& operations,
                                         const forecast::Conditions& conditions) {
  const auto changed = cib::apply(document, {operations, "", "", "", conditions.now.at});
  if (!changed) return pass(changed.error());
  return forecast::predict(changed->document, conditions, {}, forecast::Timing::ignore);
}

/// Exchanges the promotion scores of the former and the new primary, as their agents do after a switchover.
void exchange_promotion_scores(const scheduler::ClusterState& before, const std::string& primitive,
                               const forecast::Forecast& moved, LocalTime now) {
  const auto former = nodes_in_role(forecast::running_in(before), primitive, true);
  const auto current = nodes_in_role(moved.running, primitive, true);
  const auto demoted = std::ranges::find_if(former, [&](const auto& node) { return !current.contains(node); });
  const auto promoted = std::ranges::find_if(current, [&](const auto& node) { return !former.contains(node); });
  if (demoted == former.end() || promoted == current.end()) return;
  const auto attribute = promotion_score_attribute(primitive);
  const auto score_on = [&](const std::string& node) {
    return scheduler::value_of(before.nodes[*scheduler::find_node(before, node)].attributes, attribute).value_or("0");
  };
  forecast::StatusWriter writer(moved.document.root(), now.at);
  writer.set_transient(*promoted, attribute, score_on(*demoted));
  writer.set_transient(*demoted, attribute, score_on(*promoted));
}

MoveOutcome blocked_outcome(const forecast::Forecast& moved, const Move& move) {
  MoveOutcome outcome{.kind = MoveOutcome::Kind::blocked, .running = moved.running};
  // Some agents choose a new primary only after the former one has been demoted.
  outcome.is_certain = !move.promoted || (!move.away && moved.open_promotions.empty());
  if (const auto defect = std::ranges::find_if(moved.defects, &forecast::Defect::start_fails);
      defect != moved.defects.end())
    outcome.start_failure = msg::forecast::start_fails(defect->resource, defect->node, defect->reason);
  return outcome;
}

}  // namespace

std::vector<std::string> primitive_ids(const cib::Document& document, const std::string& resource) {
  std::vector<std::string> ids;
  if (const auto element = edit::find_resource(document, resource))
    for (const auto& primitive : edit::primitives_in(*element)) ids.emplace_back(xml::attribute_or(primitive, "id"));
  return ids;
}

std::string promotion_score_attribute(const std::string& primitive) { return "master-" + primitive; }

bool has_arrived(const cib::Document& document, const Move& move, const forecast::Running& before,
                 const forecast::Running& after) {
  bool takes_part = false;
  for (const auto& primitive : primitive_ids(document, move.resource)) {
    const auto nodes = nodes_in_role(after, primitive, move.promoted);
    if (nodes.empty() && nodes_in_role(before, primitive, move.promoted).empty()) continue;
    if (nodes.empty() || nodes.contains(move.node) == move.away) return false;
    takes_part = true;
  }
  return takes_part;
}

Result<MoveOutcome> predict_move(const cib::Document& document, const Move& move,
                                 const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  const auto before = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  const auto moved = predict_after(document, move.add_constraint, conditions);
  if (!moved) return pass(moved.error());
  if (!has_arrived(document, move, forecast::running_in(before), moved->running)) return blocked_outcome(*moved, move);
  if (move.remove_constraint.empty()) return MoveOutcome{.running = moved->running};

  const auto primitives = primitive_ids(document, move.resource);
  if (move.promoted)
    for (const auto& primitive : primitives) exchange_promotion_scores(before, primitive, *moved, now);
  // Stickiness now favors the new node, but it may be too weak to keep the resource there without the constraint.
  const auto released = predict_after(moved->document, move.remove_constraint, conditions);
  if (!released) return pass(released.error());
  for (const auto& primitive : primitives) {
    const auto nodes = nodes_in_role(released->running, primitive, move.promoted);
    const auto wanted = nodes_in_role(moved->running, primitive, move.promoted);
    if (nodes == wanted || wanted.empty()) continue;
    return MoveOutcome{.kind = MoveOutcome::Kind::leaves,
                       .is_certain = !move.promoted,
                       .next_node = nodes.empty() ? "" : *nodes.begin(),
                       .running = released->running};
  }
  return MoveOutcome{.running = released->running};
}

}  // namespace relevo::cli::session
