// Builds the text of rules for the listings of pcs and for `relevo export`.
#include "resmgr/edit/rule_format.hpp"

#include <map>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/rule_tokens.hpp"

namespace relevo::edit {
namespace {

bool is_rule_element(const pugi::xml_node& element) { return std::string_view(element.name()) == "rule"; }

/// Converts `2026-01-01 12:00 +01:00` to `2026-01-01T12:00+01:00`.
std::string date_without_spaces(std::string date) {
  if (const auto at = date.find_first_of(" T"); at != std::string::npos) date[at] = 'T';
  std::erase(date, ' ');
  return date;
}

/// Formats a date expression without the fields of its duration or date_spec.
std::string date_expression_text(const pugi::xml_node& expression, bool parsable) {
  const auto bound = [&](const char* name) {
    const std::string date(xml::attribute_or(expression, name));
    return parsable ? date_without_spaces(date) : date;
  };
  const auto operation = xml::attribute_or(expression, "operation", "in_range");
  const auto start = bound("start"), end = bound("end");
  if (operation == "date_spec") return "date-spec";
  if (operation != "in_range") return fmt::format("date {} {}", operation, operation == "lt" ? end : start);
  return fmt::format("date in_range {}{}to {}", start, start.empty() ? "" : " ", end.empty() ? "duration" : end);
}

}  // namespace

std::string sorted_attributes_text(const pugi::xml_node& element) {
  std::map<std::string_view, std::string_view> attributes;
  for (const auto& attribute : element.attributes()) attributes[attribute.name()] = attribute.value();
  attributes.erase("id");
  std::string text;
  for (const auto& [name, value] : attributes) text += fmt::format("{}{}={}", text.empty() ? "" : " ", name, value);
  return text;
}

std::string expression_text(const pugi::xml_node& expression, bool parsable) {
  const std::string_view kind = expression.name();
  const auto value = [&](const char* name) { return std::string(xml::attribute_or(expression, name)); };
  const auto token = [&](const char* name) { return parsable ? quote_rule_token(value(name)) : value(name); };
  if (kind == "date_expression") return date_expression_text(expression, parsable);
  if (kind == "rsc_expression")
    return fmt::format("resource {}:{}:{}", value("class"), value("provider"), value("type"));
  if (kind == "op_expression")
    return "op " + token("name") + (value("interval").empty() ? "" : " interval=" + value("interval"));
  if (value("operation").ends_with("defined")) return value("operation") + " " + token("attribute");
  return fmt::format("{} {}{} {}", token("attribute"), value("operation"),
                     value("type").empty() ? "" : " " + value("type"), token("value"));
}

std::string rule_as_argument(const pugi::xml_node& condition) {
  if (!is_rule_element(condition)) {
    const auto fields = condition.attribute("end") ? pugi::xml_node() : xml::first_element(condition);
    return expression_text(condition, true) + (fields ? " " + sorted_attributes_text(fields) : "");
  }
  std::vector<std::string> operands;
  for (auto operand = xml::first_element(condition); operand; operand = xml::next_element(operand))
    operands.push_back(is_rule_element(operand) ? "(" + rule_as_argument(operand) + ")" : rule_as_argument(operand));
  return join(operands, fmt::format(" {} ", xml::attribute_or(condition, "boolean-op", "and")));
}

}  // namespace relevo::edit
