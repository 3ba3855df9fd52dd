// Parts of rules that cannot be read; see unreadable.hpp.
#include "resmgr/rules/unreadable.hpp"

#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/rules.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/date_expression.hpp"

namespace relevo::rules {
namespace {

using Messages = std::vector<UserMessage>;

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

void look_at_reference(const pugi::xml_node& rule, const RuleIds& ids, Messages& out) {
  if (!referred(rule, ids))
    out.push_back(msg::rules::reference_not_found(xml::path_of(rule), xml::attribute_or(rule, "id-ref")));
  if (leads_to_itself(rule, ids)) out.push_back(msg::rules::circular_reference(xml::path_of(rule)));
}

void look_at(const pugi::xml_node& part, const RuleIds& ids, Messages& out) {
  const std::string_view name = part.name();
  if (name == "date_expression") {
    // A date that can be read at one time can be read at any
    if (const auto answer = evaluate_date(part, {}, {}); !answer) out.push_back(answer.error().reason);
  } else if (name == "op_expression") {
    const auto interval = xml::attribute(part, "interval");
    if (interval && !parse_duration(*interval))
      out.push_back(msg::rules::invalid_interval(xml::path_of(part), *interval));
  } else if (name == "rule") {
    for (auto& message : unreadable(part, ids)) out.push_back(std::move(message));
  } else if (name != "expression" && name != "rsc_expression") {
    out.push_back(msg::rules::element_not_allowed(xml::path_of(part), name));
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

Messages unreadable(const pugi::xml_node& rule, const RuleIds& ids) {
  Messages out;
  if (xml::attribute(rule, "id-ref")) look_at_reference(rule, ids, out);
  for (auto part = xml::first_element(rule); part; part = xml::next_element(part)) look_at(part, ids, out);
  return out;
}

}  // namespace relevo::rules
