// Validates and writes rsc_location elements.
#include "resmgr/edit/location.hpp"

#include <fmt/format.h>

#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_conflicts.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::edit {
namespace {

constexpr AllowedOption discovery{"resource-discovery", "always/never/exclusive"};

/// Returns the full name of a node. An unknown node is an error in a running cluster. It is at most a warning for a
/// CIB file, which may not list the nodes yet. A remote node has no node element until it first starts.
std::string checked_node(const EditContext& context, EditResult& change, const std::string& name) {
  const auto node = find_node(context.document, name);
  if (node) return std::string(xml::attribute_or(*node, "uname"));
  if (is_remote_node(context.document, name)) return name;
  if (context.live)
    change.add_error(node.error().reason);
  else if (!node_names(context.document).empty())
    change.warnings.push_back(node.error().reason);
  return name;
}

void check_location_target(const EditContext& context, EditResult& change, const LocationTarget& target) {
  if (!target.is_pattern) check_constrained(context, change, target.name);
}

pugi::xml_node append_location(pugi::xml_node constraints, const std::string& id, const LocationTarget& target) {
  auto location = constraints.append_child("rsc_location");
  xml::set_attribute(location, "id", id);
  xml::set_attribute(location, target.is_pattern ? "rsc-pattern" : "rsc", target.name);
  return location;
}

bool applies_to(const pugi::xml_node& location, const LocationTarget& target) {
  return xml::attribute_or(location, target.is_pattern ? "rsc-pattern" : "rsc") == target.name;
}

/// Changes the sign and keeps the digits, because they become part of the ID.
std::string negated_score(const std::string& score) {
  return score.starts_with('-') ? score.substr(1) : "-" + score.substr(score.starts_with('+') ? 1 : 0);
}

}  // namespace

EditResult prefer(const EditContext& context, const LocationTarget& target, const std::vector<Preference>& preferences,
                  bool avoids) {
  EditResult change;
  Draft draft(context.document);
  check_location_target(context, change, target);
  auto constraints = draft.section("constraints");
  for (const auto& preference : preferences) {
    const auto& score_text = preference.score;
    const auto score = parse_cli_score(score_text);
    if (!score) {
      change.add_error(msg::edit::invalid_score(score_text), "score");
      continue;
    }
    const auto node = checked_node(context, change, preference.node);
    const auto text = avoids ? negated_score(score_text) : score_text;
    for (auto old = constraints.child("rsc_location"); old;) {
      const auto next = old.next_sibling("rsc_location");
      if (applies_to(old, target) && xml::attribute_or(old, "node") == node) constraints.remove_child(old);
      old = next;
    }
    auto location =
        append_location(constraints, new_id(draft, fmt::format("location-{}-{}-{}", target.name, node, text)), target);
    xml::set_attribute(location, "node", node);
    xml::set_attribute(location, "score", text);
  }
  change.operations = draft.operations();
  return change;
}

EditResult add_location(const EditContext& context, const std::string& id, const LocationTarget& target,
                        const Preference& preference, const Options& options) {
  EditResult change;
  Draft draft(context.document);
  check_location_target(context, change, target);
  check_options(change, options,
                context.force ? std::vector<AllowedOption>{discovery, {"role", ""}} : std::vector{discovery});
  check_options(change, {{"score", preference.score}}, {{"score", ""}});
  auto constraints = draft.section("constraints");
  if (auto old = xml::child(constraints, "rsc_location", id)) constraints.remove_child(old);
  const auto node = checked_node(context, change, preference.node);
  const auto is_replaced = [&](const pugi::xml_node& old) {
    return applies_to(old, target) && xml::attribute(old, "node") == node &&
           xml::attribute_or(old, "role") == value_or(options, "role");
  };
  while (const auto old = constraints.find_child(is_replaced)) constraints.remove_child(old);
  check_new_id(draft, change, id);
  auto location = append_location(constraints, id, target);
  xml::set_attribute(location, "node", node);
  xml::set_attribute(location, "score", preference.score);
  for (const auto& [name, value] : options) xml::set_attribute(location, name, value);
  change.operations = draft.operations();
  return change;
}

EditResult add_location_rule(const EditContext& context, const LocationTarget& target, const Options& options,
                             const RuleSpec& rule) {
  EditResult change;
  Draft draft(context.document);
  check_location_target(context, change, target);
  check_options(change, options, {{"constraint-id", ""}, discovery});
  auto constraints = draft.section("constraints");
  const auto wanted = value_or(options, "constraint-id", "");
  if (!wanted.empty()) check_new_id(draft, change, wanted);
  auto location = append_location(
      constraints, wanted.empty() ? new_id(draft, fmt::format("location-{}", target.name)) : wanted, target);
  if (const auto value = value_or(options, discovery.name, ""); !value.empty())
    xml::set_attribute(location, discovery.name, value);
  append_rule(draft, change, location, rule);
  if (change.errors.empty()) check_duplicate_constraints(context, change, location);
  change.operations = draft.operations();
  return change;
}

EditResult add_rule(const EditContext& context, const std::string& constraint, const RuleSpec& rule) {
  EditResult change;
  Draft draft(context.document);
  auto location = xml::child(draft.section("constraints"), "rsc_location", constraint);
  if (!location) {
    change.add_error(msg::edit::location_constraint_missing(constraint));
    return change;
  }
  // A location constraint has either a node and a score, or rules.
  location.remove_attribute("node");
  location.remove_attribute("score");
  append_rule(draft, change, location, rule);
  if (change.errors.empty()) check_duplicate_constraints(context, change, location);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::edit
