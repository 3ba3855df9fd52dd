// Asks the forecast about a move or another change.
#include "cli/session/move_simulation.hpp"

#include <algorithm>
#include <set>

#include "common/io/local_time.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/session.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::cli::session {
namespace {

/// Returns the IDs of the primitives in the resource. For a primitive, that is its own ID.
std::set<std::string> primitives_of(const cib::Document& document, const std::string& resource) {
  std::set<std::string> ids;
  if (const auto element = edit::find_resource(document, resource))
    for (const auto& primitive : edit::primitives_in(*element)) ids.emplace(xml::attribute_or(primitive, "id"));
  return ids;
}

forecast::Locations locations_of(const forecast::Forecast& outcome, const std::string& primitive) {
  const auto found = outcome.running.find(primitive);
  return found == outcome.running.end() ? forecast::Locations() : found->second;
}

/// Returns whether a constraint refers to the resource, its members or its parents in `rsc`, `with-rsc` or a set.
/// `document` no longer contains the move's own constraint.
bool is_constrained(const cib::Document& document, const std::string& resource) {
  auto ids = primitives_of(document, resource);
  for (auto element = edit::find_resource(document, resource).value_or(pugi::xml_node()); element;
       element = edit::parent_resource(element))
    ids.emplace(xml::attribute_or(element, "id"));
  const auto matches = [&](std::string_view name) { return ids.contains(std::string(name)); };
  const auto refers_to_resource = [&](const pugi::xml_node& node) {
    if (std::string_view(node.name()) == "resource_ref") return matches(xml::attribute_or(node, "id"));
    return std::any_of(node.attributes_begin(), node.attributes_end(), [&](const pugi::xml_attribute& a) {
      const std::string_view name = a.name();
      return (name == "rsc" || name == "with-rsc") && matches(a.value());
    });
  };
  return !document.section("constraints").find_node(refers_to_resource).empty();
}

/// Returns the resource that a mandatory colocation makes this one follow, or an empty string.
std::string colocation_primary(const cib::Document& document, const std::string& resource) {
  for (const auto& one : document.section("constraints").children("rsc_colocation"))
    if (const auto score = xml::attribute_or(one, "score");
        xml::attribute_or(one, "rsc") == resource && (score == "INFINITY" || score == "+INFINITY"))
      return std::string(xml::attribute_or(one, "with-rsc"));
  return {};
}

/// Returns the error for a resource that would not stay after the move, with the most likely cause.
/// `to` is the node to which it would go, or empty if it would stop.
Error move_not_stable_error(const cib::Document& document, const Move& move, const std::string& to) {
  const auto primary = colocation_primary(document, move.resource);
  const auto why = !primary.empty()                          ? msg::session::move_cause_colocation(primary)
                   : is_constrained(document, move.resource) ? msg::session::move_cause_constraint(move.resource)
                                                             : msg::session::move_cause_no_stickiness(move.resource);
  return Error(to.empty() ? msg::session::move_would_stop(move.resource, why)
                          : msg::session::move_would_return(move.resource, to, why));
}

/// Returns the error for a move that would not take the primitive to its node.
Error move_not_possible_error(const forecast::Forecast& outcome, const Move& move) {
  const auto failure = std::ranges::find_if(outcome.defects, &forecast::Defect::start_fails);
  if (failure == outcome.defects.end()) return Error(msg::session::move_has_no_effect(move.resource));
  return Error(msg::forecast::start_fails(failure->resource, failure->node, failure->reason));
}

}  // namespace

Result<std::vector<std::string>> others_affected(const cib::Document& document,
                                                 const std::vector<cib::Operation>& operations,
                                                 const std::vector<std::string>& named, bool only_stops) {
  const auto now = io::local_now();
  const auto changed = cib::apply(document, {operations, "", "", "", now.at});
  if (!changed) return pass(changed.error());
  const auto effects = forecast::effects_of(document, changed->document, {now});
  if (!effects) return pass(effects.error());
  const auto is_named = [&](std::string_view id) { return std::ranges::count(named, id) > 0; };
  std::set<std::string> others;
  for (const auto& change : effects->changes) {
    const bool stops = !change.from.empty() && (change.to.empty() || change.is_blocked);
    if ((stops || !only_stops) && !is_named(model::primitive_id(change.resource)) &&
        std::ranges::none_of(change.parents, is_named))
      others.insert(change.resource);
  }
  return std::vector(others.begin(), others.end());
}

Status check_move(const cib::Document& document, const Move& move) {
  const forecast::Conditions conditions{io::local_now()};
  const auto changed = cib::apply(document, {move.add_constraint, "", "", "", conditions.now.at});
  if (!changed) return pass(changed.error());
  const auto moved = forecast::predict(changed->document, conditions);
  if (!moved) return pass(moved.error());
  // A member that is stopped before and after the move, such as a disabled one, takes no part in it.
  const auto before =
      forecast::running_in(scheduler::read_cluster_state(document, conditions.now.at, conditions.now.utc_offset));
  auto primitives = primitives_of(document, move.resource);
  std::erase_if(primitives,
                [&](const std::string& id) { return !before.contains(id) && !moved->running.contains(id); });
  if (primitives.empty()) return pass(move_not_possible_error(*moved, move));
  for (const auto& primitive : primitives) {
    const auto nodes = locations_of(*moved, primitive).active;
    if (nodes.empty() || nodes.contains(move.node) == move.away) return pass(move_not_possible_error(*moved, move));
  }
  if (move.remove_constraint.empty()) return {};
  // Stickiness now favors the new node, but it may be too weak to keep the resource there without the constraint.
  const auto released = cib::apply(moved->document, {move.remove_constraint, "", "", "", conditions.now.at});
  if (!released) return pass(released.error());
  const auto after = forecast::predict(released->document, conditions);
  if (!after) return pass(after.error());
  for (const auto& primitive : primitives)
    if (const auto nodes = locations_of(*after, primitive).active; nodes != locations_of(*moved, primitive).active)
      return pass(move_not_stable_error(released->document, move, nodes.empty() ? "" : *nodes.begin()));
  return {};
}

}  // namespace relevo::cli::session
