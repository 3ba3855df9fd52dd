// Parts of rules that cannot be read; see unreadable.hpp.
#include "resmgr/rules/unreadable.hpp"

#include <set>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/date_expression.hpp"

namespace relevo::rules {
namespace {

using Sentences = std::vector<std::string>;

/// Rules that a circle is looked for in. Nobody writes a longer one, and who checks thousands of rules shall not wait for it.
constexpr std::size_t most_followed = 1'000;

/// The rule that an `id-ref` names.
pugi::xml_node referred(const pugi::xml_node& rule, const RuleIds& ids) {
  const auto id = xml::attribute(rule, "id-ref");
  return id ? ids.find(*id) : pugi::xml_node();
}

/// What a rule leads to: what it refers to, or the rules in it.
void add_next(const pugi::xml_node& rule, const RuleIds& ids, std::vector<pugi::xml_node>& open) {
  if (const auto other = referred(rule, ids)) open.push_back(other);
  for (auto inner = xml::child(rule, "rule"); inner; inner = inner.next_sibling("rule")) open.push_back(inner);
}

bool leads_to_itself(const pugi::xml_node& rule, const RuleIds& ids) {
  std::set<pugi::xml_node> seen;
  std::vector<pugi::xml_node> open;
  add_next(rule, ids, open);
  while (!open.empty() && seen.size() < most_followed) {
    const auto at = open.back();
    open.pop_back();
    if (at == rule) return true;
    if (seen.insert(at).second) add_next(at, ids, open);
  }
  return false;
}

void look_at_reference(const pugi::xml_node& rule, const RuleIds& ids, Sentences& out) {
  if (!referred(rule, ids)) out.push_back(fmt::format("{}: there is no rule with the id '{}'", xml::path_of(rule), xml::attribute_or(rule, "id-ref")));
  if (leads_to_itself(rule, ids)) out.push_back(fmt::format("{}: rules refer to each other in a circle", xml::path_of(rule)));
}

void look_at(const pugi::xml_node& part, const RuleIds& ids, Sentences& out) {
  const std::string_view name = part.name();
  if (name == "date_expression") {
    // A date that can be read at one time can be read at any
    if (const auto answer = evaluate_date(part, {}, {}); !answer) out.push_back(answer.error().message);
  } else if (name == "op_expression") {
    const auto interval = xml::attribute(part, "interval");
    if (interval && !parse_duration(*interval)) out.push_back(fmt::format("{}: interval=\"{}\" is not a duration such as 10s", xml::path_of(part), *interval));
  } else if (name == "rule") {
    for (auto& sentence : unreadable(part, ids)) out.push_back(std::move(sentence));
  } else if (name != "expression" && name != "rsc_expression") {
    out.push_back(fmt::format("{}: <{}> is no part of a rule", xml::path_of(part), name));
  }
}

}  // namespace

RuleIds::RuleIds(const pugi::xml_node& document) {
  std::vector<pugi::xml_node> open{document};
  while (!open.empty()) {
    const auto at = open.back();
    open.pop_back();
    const auto id = std::string_view(at.name()) == "rule" ? xml::attribute(at, "id") : std::nullopt;
    if (id) rules_.emplace(*id, at);
    for (auto inner = xml::first_element(at); inner; inner = xml::next_element(inner)) open.push_back(inner);
  }
}

pugi::xml_node RuleIds::find(std::string_view id) const {
  const auto found = rules_.find(id);
  return found == rules_.end() ? pugi::xml_node() : found->second;
}

Sentences unreadable(const pugi::xml_node& rule, const RuleIds& ids) {
  Sentences out;
  if (xml::attribute(rule, "id-ref")) look_at_reference(rule, ids, out);
  for (auto part = xml::first_element(rule); part; part = xml::next_element(part)) look_at(part, ids, out);
  return out;
}

}  // namespace relevo::rules
