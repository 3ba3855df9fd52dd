// Validates and writes rsc_location elements, and detects duplicate rules.
#include "cli/verbs/location.hpp"

#include <map>

#include <fmt/format.h>

#include "cli/verbs/lookup.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cli::verbs {
namespace {

constexpr Allowed discovery{"resource-discovery", "always/never/exclusive"};

/// Returns the full name of a node. An unknown node is an error in a running cluster. It is at most a warning for a
/// CIB file, which may not list the nodes yet. A remote node has no node element until it first starts.
std::string checked_node(const Asked& asked, Change& change, const std::string& name) {
  const auto node = find_node(asked.document, name);
  if (node) return std::string(xml::attribute_or(*node, "uname"));
  if (is_remote_node(asked.document, name)) return name;
  if (asked.live)
    change.refuse(node.error().message);
  else if (!node_names(asked.document).empty())
    change.warnings.push_back(node.error().message);
  return name;
}

void check_subject(const Asked& asked, Change& change, const Subject& subject) {
  if (!subject.is_pattern) check_constrained(asked, change, subject.name);
}

pugi::xml_node append_location(pugi::xml_node constraints, const std::string& id, const Subject& subject) {
  auto location = constraints.append_child("rsc_location");
  xml::set_attribute(location, "id", id);
  xml::set_attribute(location, subject.is_pattern ? "rsc-pattern" : "rsc", subject.name);
  return location;
}

bool is_about(const pugi::xml_node& location, const Subject& subject) {
  return xml::attribute_or(location, subject.is_pattern ? "rsc-pattern" : "rsc") == subject.name;
}

/// Returns the XML attributes of a rule or expression, except `id` and `score`.
std::map<std::string_view, std::string_view> what_it_says(const pugi::xml_node& part) {
  std::map<std::string_view, std::string_view> said;
  for (const auto& attribute : part.attributes()) said.emplace(attribute.name(), attribute.value());
  said.erase("id");
  said.erase("score");
  return said;
}

/// Returns whether two rules have the same conditions in the same order. IDs and scores are ignored.
bool says_the_same(const pugi::xml_node& a, const pugi::xml_node& b) {
  if (std::string_view(a.name()) != b.name() || what_it_says(a) != what_it_says(b)) return false;
  auto other = xml::first_element(b);
  for (auto inner = xml::first_element(a); inner; inner = xml::next_element(inner), other = xml::next_element(other))
    if (!other || !says_the_same(inner, other)) return false;
  return !other;
}

}  // namespace

Change prefer(const Asked& asked, const Subject& subject, const std::vector<Preference>& preferences, bool avoids) {
  Change change;
  Draft draft(asked.document);
  check_subject(asked, change, subject);
  auto constraints = draft.section("constraints");
  for (const auto& preference : preferences) {
    const auto& typed = preference.score;
    const auto score = typed_score(typed);
    if (!score) {
      change.refuse(fmt::format("invalid score '{}', use integer or INFINITY or -INFINITY", typed), "score");
      continue;
    }
    const auto node = checked_node(asked, change, preference.node);
    const auto text = avoids ? model::to_string(model::Score(-score->value)) : typed;
    for (auto old = constraints.child("rsc_location"); old;) {
      const auto next = old.next_sibling("rsc_location");
      if (is_about(old, subject) && xml::attribute_or(old, "node") == node) constraints.remove_child(old);
      old = next;
    }
    auto location = append_location(constraints,
                                    new_id(draft, fmt::format("location-{}-{}-{}", subject.name, node, text)), subject);
    xml::set_attribute(location, "node", node);
    xml::set_attribute(location, "score", text);
  }
  change.operations = draft.operations();
  return change;
}

Change add_location(const Asked& asked, const std::string& id, const Subject& subject, const Preference& preference,
                    const Options& options) {
  Change change;
  Draft draft(asked.document);
  check_subject(asked, change, subject);
  check_options(change, options, {discovery});
  check_options(change, {{"score", preference.score}}, {{"score", ""}});
  auto constraints = draft.section("constraints");
  if (auto old = xml::child(constraints, "rsc_location", id)) constraints.remove_child(old);
  check_new_id(draft, change, id);
  auto location = append_location(constraints, id, subject);
  xml::set_attribute(location, "node", checked_node(asked, change, preference.node));
  xml::set_attribute(location, "score", preference.score);
  for (const auto& [name, value] : options) xml::set_attribute(location, name, value);
  change.operations = draft.operations();
  return change;
}

Change add_location_rule(const Asked& asked, const Subject& subject, const Options& options, const RuleWish& rule) {
  Change change;
  Draft draft(asked.document);
  check_subject(asked, change, subject);
  check_options(change, options, {{"constraint-id", ""}, discovery});
  auto constraints = draft.section("constraints");
  const auto wanted = value_or(options, "constraint-id", "");
  if (!wanted.empty()) check_new_id(draft, change, wanted);
  auto location = append_location(
      constraints, wanted.empty() ? new_id(draft, fmt::format("location-{}", subject.name)) : wanted, subject);
  if (const auto value = value_or(options, discovery.name, ""); !value.empty())
    xml::set_attribute(location, discovery.name, value);
  append_rule(draft, change, location, rule);
  for (const auto& other : constraints.children("rsc_location"))
    if (other != location && is_about(other, subject) && other.child("rule") &&
        says_the_same(location.child("rule"), other.child("rule")))
      change.object(asked, fmt::format("duplicate constraint already exists: '{}'", xml::attribute_or(other, "id")));
  change.operations = draft.operations();
  return change;
}

Change add_rule(const Asked& asked, const std::string& constraint, const RuleWish& rule) {
  Change change;
  Draft draft(asked.document);
  auto location = xml::child(draft.section("constraints"), "rsc_location", constraint);
  if (!location) {
    change.refuse(fmt::format("Unable to find constraint: {}", constraint));
    return change;
  }
  // A location constraint has either a node and a score, or rules.
  location.remove_attribute("node");
  location.remove_attribute("score");
  append_rule(draft, change, location, rule);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
