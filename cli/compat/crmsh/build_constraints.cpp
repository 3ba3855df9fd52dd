// The Builder methods for the location, colocation, order and rsc_ticket statements.
#include <fmt/format.h>

#include <algorithm>

#include "cli/compat/crmsh/builder.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/rule_parser.hpp"

namespace relevo::cli::crmsh {
namespace {

bool opens_set(const std::string& word) { return word == "(" || word == "["; }
bool is_bracket(const std::string& word) { return opens_set(word) || word == ")" || word == "]"; }

/// Returns the attributes of the resource sets that follow the bracket `members[at]`. Later pairs take precedence.
edit::Pairs bracket_options(const std::vector<std::string>& members, std::size_t at) {
  edit::Pairs options;
  if (opens_set(members[at])) options.emplace_back("sequential", "false");
  if (members[at] == "[") options.emplace_back("require-all", "false");
  for (++at; at < members.size() && !is_bracket(members[at]); ++at)
    if (const auto option = pair_of(members[at])) options.push_back(*option);
  return options;
}

}  // namespace

void Builder::location() {
  const auto id = tokens_.take(), resource = tokens_.take();
  auto element = create_element("constraints", "rsc_location", id);
  if (!element) return;
  xml::set_attribute(element, "rsc", resource);
  while (!tokens_.done() && tokens_.peek() != "rule")
    if (const auto option = pair_of(tokens_.peek())) {
      xml::set_attribute(element, option->first, option->second);
      (void)tokens_.take();
    } else {
      break;
    }
  if (!tokens_.done() && tokens_.peek() != "rule") {
    auto score = tokens_.take();
    const auto node_name = tokens_.take();
    if (!score.ends_with(':') || node_name.empty()) return change_.add_error(msg::crm::location_score_missing(id));
    score.pop_back();
    set_score(element, id, score);
    xml::set_attribute(element, "node", node_name);
  }
  while (!tokens_.done() && change_.errors.empty()) rule(element);
}

void Builder::colocation() {
  const auto id = tokens_.take();
  auto score = tokens_.take();
  if (!score.ends_with(':')) return change_.add_error(msg::crm::colocation_score_missing(id));
  score.pop_back();
  auto element = create_element("constraints", "rsc_colocation", id);
  set_score(element, id, score);
  write_resources(element, "rsc", "rsc-role", "with-rsc", "with-rsc-role", "role");
}

void Builder::order() {
  const auto id = tokens_.take();
  auto element = create_element("constraints", "rsc_order", id);
  if (!tokens_.done() && tokens_.peek().ends_with(':')) {
    auto kind = tokens_.take();
    kind.pop_back();
    if (is_score(kind))
      xml::set_attribute(element, "score", score_value(kind));
    else
      xml::set_attribute(element, "kind", kind);
  }
  write_resources(element, "first", "first-action", "then", "then-action", "action");
}

void Builder::ticket() {
  const auto id = tokens_.take();
  auto ticket = tokens_.take();
  if (ticket.ends_with(':')) ticket.pop_back();
  auto element = create_element("constraints", "rsc_ticket", id);
  xml::set_attribute(element, "ticket", ticket);
  const auto members = take_members(element);
  if (members.size() == 1) {
    const auto [resource, role] = split_role(members.front());
    xml::set_attribute(element, "rsc", resource);
    if (!role.empty()) xml::set_attribute(element, "rsc-role", role);
  } else {
    add_sets(element, members, "role");
  }
}

void Builder::set_score(pugi::xml_node element, const std::string& id, const std::string& score) {
  if (!is_score(score)) return change_.add_error(msg::crm::invalid_score(name_, id, score));
  xml::set_attribute(element, "score", score_value(score));
}

void Builder::rule(pugi::xml_node element) {
  (void)tokens_.take();  // "rule"
  edit::RuleSpec spec;
  while (!tokens_.done() && tokens_.peek().starts_with('$')) {
    const auto option = pair_of(tokens_.take().substr(1));
    if (option && option->first == "role") spec.options.emplace_back("role", option->second);
  }
  auto score = tokens_.take();
  if (!score.ends_with(':')) return change_.add_error(msg::crm::rule_score_missing());
  score.pop_back();
  spec.options.emplace_back("score", score_value(score));
  while (!tokens_.done() && tokens_.peek() != "rule") spec.expression.push_back(tokens_.take());
  edit::append_rule(draft_, change_, element, spec);
}

std::vector<std::string> Builder::take_members(pugi::xml_node element) {
  std::vector<std::string> members;
  bool in_brackets = false;
  while (!tokens_.done()) {
    const auto word = tokens_.take();
    if (is_bracket(word)) in_brackets = opens_set(word);
    const bool is_set_option = in_brackets && (word.starts_with("sequential=") || word.starts_with("require-all="));
    if (const auto option = pair_of(word); option && !is_set_option)
      xml::set_attribute(element, option->first, option->second);
    else
      members.push_back(word);
  }
  return members;
}

void Builder::write_resources(pugi::xml_node element, const char* first, const char* first_role, const char* second,
                              const char* second_role, const char* set_role) {
  if (!element) return;
  const auto members = take_members(element);
  const bool has_sets = std::any_of(members.begin(), members.end(),
                                    [](const auto& m) { return m == "(" || m == "[" || m == "_rsc_set_"; });
  if (members.size() < 2)
    return change_.add_error(msg::crm::too_few_resources(name_, xml::attribute_or(element, "id")));
  if (has_sets || members.size() > 2) return add_sets(element, members, set_role);
  const auto [a, a_role] = split_role(members[0]);
  const auto [b, b_role] = split_role(members[1]);
  xml::set_attribute(element, first, a);
  if (!a_role.empty()) xml::set_attribute(element, first_role, a_role);
  xml::set_attribute(element, second, b);
  if (!b_role.empty()) xml::set_attribute(element, second_role, b_role);
}

void Builder::add_sets(pugi::xml_node element, const std::vector<std::string>& members, const char* role_name) {
  pugi::xml_node set;
  edit::Pairs options;
  std::string role;
  std::size_t number = 0;
  for (std::size_t i = 0; i < members.size(); ++i) {
    const auto& word = members[i];
    if (word == "_rsc_set_" || pair_of(word)) continue;
    if (is_bracket(word)) {
      options = bracket_options(members, i);
      set = {};
      continue;
    }
    const auto [resource, own_role] = split_role(word);
    // A new set starts after each bracket, and wherever the role or action changes.
    if (!set || own_role != role) {
      set = element.append_child("resource_set");
      xml::set_attribute(set, "id", fmt::format("{}-{}", xml::attribute_or(element, "id"), number++));
      for (const auto& [name, value] : options) xml::set_attribute(set, name, value);
      if (!own_role.empty()) xml::set_attribute(set, role_name, own_role);
      role = own_role;
    }
    xml::set_attribute(set.append_child("resource_ref"), "id", resource);
  }
}

}  // namespace relevo::cli::crmsh
