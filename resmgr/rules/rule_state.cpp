// Compares a time with the date expressions of a rule.
#include "resmgr/rules/rule_state.hpp"

#include <vector>

#include "common/base/text.hpp"
#include "common/message/codes/rules.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/compare.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/rules/date_expression.hpp"

namespace relevo::rules {
namespace {

void collect_date_expressions(const pugi::xml_node& rule, std::vector<pugi::xml_node>& found) {
  for (const auto& expression : rule.children("date_expression")) found.push_back(expression);
  for (const auto& nested : rule.children("rule")) collect_date_expressions(nested, found);
}

/// Compares a value with one range of a date_spec, such as `9-16`. A missing range matches every value.
RuleState state_in_range(const pugi::xml_node& spec, const char* field, std::int64_t value) {
  const auto range = xml::attribute(spec, field);
  if (!range || in_range(*range, value).value_or(true)) return RuleState::in_effect;
  const auto low = parse_int(range->substr(0, range->find('-')));
  return low && value < *low ? RuleState::not_yet_in_effect : RuleState::expired;
}

}  // namespace

Result<RuleState> rule_state(const pugi::xml_node& rule, LocalTime now) {
  std::vector<pugi::xml_node> dates;
  collect_date_expressions(rule, dates);
  if (dates.empty()) return fail(ErrorKind::unsupported, msg::rules::no_date_expression());
  if (dates.size() > 1) return fail(ErrorKind::unsupported, msg::rules::several_date_expressions());
  const auto spec = dates.front().child("date_spec");
  if (spec && (!spec.attribute("years") || spec.attribute("moon")))
    return fail(ErrorKind::unsupported, msg::rules::recurring_date_spec());
  const auto answer = evaluate_date(dates.front(), now.utc_offset, now.at);
  if (!answer) return pass(answer.error());
  if (answer->holds) return RuleState::in_effect;
  for (const auto& [field, value] : date_spec_fields(now))
    if (const auto state = state_in_range(spec, field, value); state != RuleState::in_effect) return state;
  return answer->changes_at ? RuleState::not_yet_in_effect : RuleState::expired;
}

bool has_expired(const pugi::xml_node& condition, LocalTime now) {
  if (std::string_view(condition.name()) == "date_expression") {
    if (const auto spec = condition.child("date_spec"))
      return state_in_range(spec, "years", calendar(now.at, now.utc_offset).year) == RuleState::expired;
    const auto answer = evaluate_date(condition, now.utc_offset, now.at);
    return answer && !answer->holds && !answer->changes_at;
  }
  // An `and` rule expires with any operand. An `or` rule expires only when all operands have expired.
  bool any = false, all = true;
  for (auto operand = xml::first_element(condition); operand; operand = xml::next_element(operand)) {
    const bool expired = has_expired(operand, now);
    any = any || expired;
    all = all && expired;
  }
  return any && (all || xml::attribute_or(condition, "boolean-op") != "or");
}

}  // namespace relevo::rules
