// Simulates moves and other changes on a copy of the CIB, and reads failed starts and stops from the operation history.
#include "cli/session/move_simulation.hpp"

#include <algorithm>
#include <ctime>
#include <set>

#include "common/io/local_time.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/session.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/planner/planner.hpp"

namespace relevo::cli::session {
namespace {

using PlacementMap = std::map<std::string, planner::Placement>;

/// Runs the scheduler and returns the placement of the resource, or of its members and instances.
Result<PlacementMap> placements_of(const cib::Document& document, const std::string& resource, WallTime now) {
  planner::PlanOptions options;
  options.utc_offset = io::utc_offset(now);
  auto plan = planner::plan(document, now, options);
  if (!plan) return pass(plan.error());
  PlacementMap placement_map;
  for (auto& p : plan->placements)
    if (p.resource == resource || std::find(p.parents.begin(), p.parents.end(), resource) != p.parents.end())
      placement_map.emplace(p.resource, std::move(p));
  return placement_map;
}

/// Returns the operation history of the node with this name.
op_history::NodeHistory node_op_history(const cib::Document& document, const std::string& node) {
  const auto matches = [&](const pugi::xml_node& state) { return xml::attribute_or(state, "uname") == node; };
  return op_history::NodeHistory(document.section("status").find_child(matches));
}

/// Simulates a completed move by swapping the resource's operation history between the source and the target node.
void swap_op_history(const cib::Document& document, const planner::Placement& p) {
  auto from = node_op_history(document, p.from), to = node_op_history(document, p.to);
  const auto id = p.resource.substr(0, p.resource.rfind(':'));
  const auto source_history = from.find(id), target_history = to.find(id);
  if (!source_history || !to.resource_list()) return;
  if (target_history) from.resource_list().append_copy(target_history.element());
  to.resource_list().append_copy(source_history.element());
  from.remove(source_history);
  to.remove(target_history);
}

/// Returns whether a constraint refers to the resource, its members or its parents in `rsc`, `with-rsc` or a set.
/// `document` no longer contains the move's own constraint.
bool is_constrained(const cib::Document& document, const PlacementMap& placement_map, const std::string& resource) {
  const auto matches = [&](std::string_view name) {
    if (name == resource) return true;
    return std::any_of(placement_map.begin(), placement_map.end(), [&](const auto& entry) {
      const auto& inside = entry.second.parents;
      return entry.first == name || std::find(inside.begin(), inside.end(), name) != inside.end();
    });
  };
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
Error move_not_stable_error(const cib::Document& document, const PlacementMap& placement_map, const Move& move,
                            const std::string& to) {
  const auto primary = colocation_primary(document, move.resource);
  const auto why = !primary.empty() ? msg::session::move_cause_colocation(primary)
                   : is_constrained(document, placement_map, move.resource)
                       ? msg::session::move_cause_constraint(move.resource)
                       : msg::session::move_cause_no_stickiness(move.resource);
  return Error(to.empty() ? msg::session::move_would_stop(move.resource, why)
                          : msg::session::move_would_return(move.resource, to, why));
}

/// Returns whether the placement belongs to one of `ids`, including as an instance (`web:0`) or as a member.
bool is_one_of(const planner::Placement& placement, const std::set<std::string>& ids) {
  return ids.contains(placement.resource.substr(0, placement.resource.rfind(':'))) ||
         std::any_of(placement.parents.begin(), placement.parents.end(),
                     [&](const auto& id) { return ids.contains(id); });
}

}  // namespace

Result<std::map<std::string, planner::Placement>> placements(const cib::Document& document) {
  const auto now = io::local_now();
  planner::PlanOptions options;
  options.utc_offset = now.utc_offset;
  const auto plan = planner::plan(document, now.at, options);
  if (!plan) return pass(plan.error());
  std::map<std::string, planner::Placement> by_name;
  for (const auto& placement : plan->placements) by_name.emplace(placement.resource, placement);
  return by_name;
}

Result<std::vector<std::string>> others_affected(const cib::Document& document,
                                                 const std::vector<cib::Operation>& operations,
                                                 const std::vector<std::string>& named, bool only_stops) {
  const auto changed = cib::apply(document, {operations, "", "", "", io::local_now().at});
  if (!changed) return pass(changed.error());
  const auto before = placements(document), after = placements(changed->document);
  if (!before) return pass(before.error());
  if (!after) return pass(after.error());
  std::vector<std::string> others;
  for (const auto& [name, placement] : *before) {
    const auto then = after->find(name);
    const bool stops = !placement.to.empty() && (then == after->end() || then->second.to.empty());
    const bool differs =
        then == after->end() || then->second.to != placement.to || then->second.verdict != placement.verdict;
    if ((only_stops ? stops : differs) && !is_one_of(placement, {named.begin(), named.end()})) others.push_back(name);
  }
  return others;
}

Status check_move(const cib::Document& document, const Move& move) {
  const WallTime now{std::time(nullptr)};
  auto changed = cib::apply(document, {move.add_constraint, "", "", "", now});
  if (!changed) return pass(changed.error());
  const auto moved = placements_of(changed->document, move.resource, now);
  if (!moved) return pass(moved.error());
  for (const auto& [name, p] : *moved) {
    const bool reached = move.away ? p.to != move.node && !p.to.empty() : p.to == move.node;
    if (!reached) return fail(msg::session::move_has_no_effect(move.resource));
  }
  if (move.remove_constraint.empty()) return {};
  // Run the scheduler again on the state after the move, without the constraint. Stickiness now favors the new node.
  for (const auto& [name, p] : *moved)
    if (!p.from.empty() && p.from != p.to) swap_op_history(changed->document, p);
  auto released = cib::apply(changed->document, {move.remove_constraint, "", "", "", now});
  if (!released) return pass(released.error());
  const auto after = placements_of(released->document, move.resource, now);
  if (!after) return pass(after.error());
  for (const auto& [name, p] : *moved)
    if (const auto found = after->find(name); found != after->end() && found->second.to != p.to)
      return pass(move_not_stable_error(released->document, *moved, move, found->second.to));
  return {};
}

UserMessage failed_action(const cib::Document& document, const std::string& resource, std::string_view action) {
  const auto element = edit::find_resource(document, resource);
  if (!element) return {};
  const auto is_part = [&](std::string_view recorded) {
    const auto primitive = recorded.substr(0, recorded.rfind(':'));
    return primitive == resource || !xml::find(*element, "primitive", primitive).empty();
  };
  for (const auto& state : document.section("status").children("node_state")) {
    if (xml::attribute_or(state, "crmd") != "online") continue;  // ignore the history of offline nodes
    for (const auto record : op_history::NodeHistory(state).resources()) {
      const auto id = record.id();
      // The recovery stop overwrites the last result of a failed start, so read the separate failure entry.
      const auto last = action == "stop" ? record.last() : record.last_failure();
      if (!is_part(id) || last.task() != action || last.has_rc(model::ocf_ok)) continue;
      const auto reason = last.exit_reason();
      const auto failure = msg::session::action_failed(action, id, xml::attribute_or(state, "uname"));
      return reason.empty() ? failure : msg::general::context(failure, reason);
    }
  }
  return {};
}

}  // namespace relevo::cli::session
