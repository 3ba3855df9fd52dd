// Parses the rules of location constraints and attribute sets.
#include "cli/compat/crmsh/language/parsers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/rule_parser.hpp"
#include "resmgr/model/rule_limits.hpp"

namespace relevo::cli::crmsh {
namespace {

void parse_date_fields(TokenCursor& words, Element fields) {
  words.take_options(fields, {"seconds", "minutes", "hours", "days", "monthdays", "weekdays", "yeardays", "yearsdays",
                              "months", "weeks", "years", "weekyears", "moon"});
  if (!fields.attribute("yeardays")) fields.attribute("yearsdays").set_name("yeardays");  // the spelling in crm(8)
}

void parse_date(TokenCursor& words, Element date) {
  if (words.at({"lt", "gt"})) {
    const auto* bound = words.at({"lt"}) ? "end" : "start";
    xml::set_attribute(date, "operation", to_lower(words.take()));
    words.take_options(date, {bound});
    if (!date.attribute(bound)) xml::set_attribute(date, bound, words.take("DATE"));
  } else if (words.accept("in") || words.accept("in_range")) {
    xml::set_attribute(date, "operation", "in_range");
    const auto duration = date.append_child("duration");
    parse_date_fields(words, duration);
    words.take_options(date, {"start", "end"});
    parse_date_fields(words, duration);
    if (!duration.first_attribute()) erase_element(duration);
    if (!date.attribute("start") && !date.attribute("end")) words.expected("start=DATE");
  } else if (words.accept("spec") || words.accept("date_spec")) {
    xml::set_attribute(date, "operation", "date_spec");
    parse_date_fields(words, date.append_child("date_spec"));
    if (!date.first_child().first_attribute()) words.expected("hours=RANGE|weekdays=RANGE|...");
  } else {
    words.expected("lt|gt|in|spec");
  }
}

void parse_comparison(TokenCursor& words, Element expression) {
  xml::set_attribute(expression, "attribute", words.take("EXPRESSION"));
  auto [type, operation] = split_at_colon(to_lower(words.peek()));
  if (operation.empty()) operation.swap(type);
  if (!is_one_of(operation, {"lt", "gt", "lte", "gte", "eq", "ne"})) return words.expected("lt|gt|lte|gte|eq|ne");
  words.take();
  xml::set_attribute(expression, "operation", operation);
  if (!type.empty()) xml::set_attribute(expression, "type", type);
  auto value = words.take("VALUE");
  const auto source = value.substr(0, value.find('{'));
  if (value.ends_with('}') && is_one_of(source, {"literal", "param", "meta"})) {
    xml::set_attribute(expression, "value-source", source);
    value = value.substr(source.size() + 1, value.size() - source.size() - 2);
  }
  xml::set_attribute(expression, "value", value);
}

void parse_expression(TokenCursor& words, Element rule) {
  if (words.peek().starts_with('(')) return words.expected("EXPRESSION");
  if (words.accept("date")) return parse_date(words, rule.append_child("date_expression"));
  const auto expression = rule.append_child("expression");
  if (!words.at({"defined", "not_defined"})) return parse_comparison(words, expression);
  xml::set_attribute(expression, "operation", to_lower(words.take()));
  xml::set_attribute(expression, "attribute", words.take("ATTRIBUTE"));
}

void parse_expressions(TokenCursor& words, Element rule) {
  parse_expression(words, rule);
  const auto* conjunction = words.at({"or"}) ? "or" : "and";
  if (words.at({"or"})) xml::set_attribute(rule, "boolean-op", "or");
  for (std::size_t count = 1; words.accept(conjunction); ++count) {
    if (count == model::max_rule_elements) return words.reject(msg::cib::rule_too_large(model::max_rule_elements));
    parse_expression(words, rule);
  }
  if (words.at({"and", "or"})) words.reject(msg::crm::mixed_conjunctions());
}

/// Replaces the expressions of the rule by those in the syntax of pcs. Returns false if that syntax does not match.
bool parse_pcs_expressions(const Words& expression, Element rule) {
  const cib::Document empty;
  edit::Draft scratch(empty);
  edit::EditResult result;
  const auto owner = scratch.section("constraints").append_child("rsc_location");
  xml::set_attribute(owner, "id", "location");
  edit::RuleSpec spec;
  spec.expression = expression;
  edit::append_rule(scratch, result, owner, spec);
  if (!result.errors.empty()) return false;
  rule.remove_children();
  xml::set_attribute(rule, "boolean-op", xml::attribute_or(owner.child("rule"), "boolean-op", "and"));
  for (const auto part : children_of(owner.child("rule"))) rule.append_copy(part);
  for (auto part : descendants_of(rule)) part.remove_attribute("id");
  return true;
}

/// A location rule may also use the syntax of pcs, which has parentheses. Earlier releases accepted only that syntax.
void parse_location_expressions(TokenCursor& words, Element rule) {
  Words expression;
  while (!words.done() && !words.at({"rule"}) && !words.peek().starts_with("role=") &&
         !words.peek().starts_with("resource-discovery="))
    expression.push_back(words.take());
  TokenCursor native(expression);
  parse_expressions(native, rule);
  if (!native.done()) native.expected("and|or|rule");
  if (native.error().empty()) return;
  if (expression.size() > model::max_rule_elements || !parse_pcs_expressions(expression, rule))
    words.reject(native.error());
}

}  // namespace

std::string role_value(const std::string& word) {
  return with_standard_case(word, {"Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave"});
}

void parse_rules(TokenCursor& words, Element owner) {
  while (words.accept("rule")) {
    const auto rule = owner.append_child("rule");
    words.take_options(rule, {"id", "id-ref", "role"});
    if (rule.attribute("id-ref")) continue;
    if (rule.attribute("role")) xml::set_attribute(rule, "role", role_value(attr(rule, "role")));
    const auto score = words.take_label().value_or("inf");
    xml::set_attribute(rule, is_score(score) ? "score" : "score-attribute", score_value(score));
    if (has_tag(owner, {"rsc_location"}))
      parse_location_expressions(words, rule);
    else
      parse_expressions(words, rule);
  }
}

}  // namespace relevo::cli::crmsh
