// Parses a rule expression into a tree and writes the tree as XML. Source: pcs(8), "constraint location ... rule".
#include "resmgr/edit/rule_parser.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/rule_limits.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::edit {
namespace {

/// A node of the parse tree: one expression, or a rule that joins several with `and` or `or`.
struct Condition {
  std::string element;  ///< the XML tag: rule, expression, date_expression, rsc_expression or op_expression
  Options attributes;
  std::string inner;                ///< the child of a date expression: duration, date_spec or empty
  Options fields;                   ///< the attributes of `inner`
  std::vector<Condition> operands;  ///< the operands of a rule
  std::string id_suffix = "-expr";  ///< appended to the parent rule's ID to form this ID
  std::size_t depth = 0;            ///< the nesting depth of rules, including this one
};

const std::vector<std::string>& comparisons() {
  static const std::vector<std::string> words{"lt", "gt", "lte", "gte", "eq", "ne"};
  return words;
}

bool contains(const std::vector<std::string>& words, const std::string& word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// Splits leading and trailing parentheses off the arguments, so that each is a token.
std::vector<std::string> tokenize_rule(const std::vector<std::string>& input) {
  std::vector<std::string> out;
  for (std::string_view word : input) {
    while (word.starts_with('(')) {
      out.emplace_back("(");
      word.remove_prefix(1);
    }
    std::size_t closing = 0;
    while (word.ends_with(')')) {
      ++closing;
      word.remove_suffix(1);
    }
    if (!word.empty()) out.emplace_back(word);
    out.insert(out.end(), closing, ")");
  }
  return out;
}

/// A recursive-descent parser. It enforces the CIB's limits on nesting and size, which also bound its recursion.
class RuleParser {
 public:
  RuleParser(const std::vector<std::string>& input, RuleContext context)
      : tokens_(tokenize_rule(input)), context_(context) {}

  Result<Condition> read() {
    auto condition = read_chain();
    if (condition && position_ < tokens_.size())
      return fail(ErrorKind::invalid, msg::edit::rule_unexpected_token(tokens_[position_]));
    return condition;
  }

 private:
  [[nodiscard]] std::string next() { return position_ < tokens_.size() ? tokens_[position_++] : std::string{}; }
  [[nodiscard]] bool is_next(std::string_view word) const {
    return position_ < tokens_.size() && tokens_[position_] == word;
  }

  static Result<Condition> too_deep() {
    return fail(ErrorKind::invalid, msg::edit::rule_too_deep(model::max_rule_depth));
  }

  /// Parses operands that are joined by `and` or `or`.
  Result<Condition> read_chain() {
    auto left = read_operand();
    bool is_parenthesized = is_parenthesized_;
    while (left && (is_next("and") || is_next("or"))) {
      const auto word = next();
      auto right = read_operand();
      if (!right) return right;
      // A repeated operator extends the current rule. A different operator, or a left operand in parentheses, starts
      // a new rule around it: `a and b or c` is `(a and b) or c`.
      const bool extends_rule = left->element == "rule" && left->attributes.front().second == word && !is_parenthesized;
      const auto depth = std::max(left->depth + (extends_rule ? 0 : 1), right->depth + 1);
      if (depth > model::max_rule_depth) return too_deep();
      if (!extends_rule) left = Condition{"rule", {{"boolean-op", word}}, "", {}, {std::move(*left)}};
      left->depth = depth;
      left->operands.push_back(std::move(*right));
      is_parenthesized = false;
    }
    return left;
  }

  /// Parses one expression, or a chain in parentheses.
  Result<Condition> read_operand() {
    is_parenthesized_ = false;
    const auto word = next();
    if (word.empty()) return fail(ErrorKind::invalid, msg::edit::rule_condition_missing());
    if (word == "(") {
      if (++open_parentheses_ > model::max_rule_depth) return too_deep();
      auto inner = read_chain();
      --open_parentheses_;
      if (inner && next() != ")") return fail(ErrorKind::invalid, msg::edit::rule_parenthesis_missing());
      is_parenthesized_ = true;
      return inner;
    }
    if (++conditions_ > model::max_rule_elements)
      return fail(ErrorKind::invalid, msg::edit::rule_too_large(model::max_rule_elements));
    if (word == "date") return read_date();
    if (word == "date-spec") return read_fields({"date_expression", {{"operation", "date_spec"}}, "date_spec", {}, {}});
    if (context_ != RuleContext::nodes) return read_resource_or_op(word);
    if (word == "defined" || word == "not_defined") {
      const auto name = next();
      if (name.empty()) return fail(ErrorKind::invalid, msg::edit::rule_attribute_missing(word));
      return Condition{"expression", {{"operation", word}, {"attribute", name}}, "", {}, {}};
    }
    return read_comparison(word);
  }

  /// Parses `resource ocf:pacemaker:Dummy`, in which any part may be empty, or `op monitor [interval=TIME]`.
  Result<Condition> read_resource_or_op(const std::string& word) {
    const bool is_known = word == "resource" || (word == "op" && context_ == RuleContext::operations);
    const auto what = is_known ? next() : std::string();
    if (what.empty())
      return fail(ErrorKind::invalid, context_ == RuleContext::operations
                                          ? msg::edit::rule_invalid_operation_condition(word)
                                          : msg::edit::rule_invalid_resource_condition(word));
    if (word == "op") {
      Condition out{"op_expression", {{"name", what}}, "", {}, {}, "-op-" + what};
      if (position_ < tokens_.size() && tokens_[position_].starts_with("interval=")) {
        const auto interval = next().substr(9);
        if (!parse_duration(interval)) return fail(ErrorKind::invalid, msg::edit::rule_invalid_interval(interval));
        out.attributes.emplace_back("interval", interval);
      }
      return out;
    }
    const auto parts = split(what, ':');
    if (parts.size() != 2 && parts.size() != 3) return fail(ErrorKind::invalid, msg::edit::rule_invalid_agent(what));
    Condition out{"rsc_expression", {}, "", {}, {}, "-rsc"};
    for (const auto& [name, value] :
         Options{{"class", parts.front()}, {"provider", parts.size() == 3 ? parts[1] : ""}, {"type", parts.back()}}) {
      if (value.empty()) continue;
      out.attributes.emplace_back(name, value);
      out.id_suffix += "-" + value;
    }
    return out;
  }

  /// Parses the rest of `ATTRIBUTE OPERATOR [TYPE] VALUE`.
  Result<Condition> read_comparison(const std::string& attribute) {
    const auto operation = next();
    if (!contains(comparisons(), operation))
      return fail(ErrorKind::invalid,
                  msg::edit::rule_invalid_comparison(attribute, operation, join(comparisons(), "|")));
    Options attributes{{"operation", operation}, {"attribute", attribute}};
    auto value = next();
    // A type name is the value itself if no other value follows it.
    const bool is_type = contains({"string", "integer", "number", "version"}, value);
    if (is_type && position_ < tokens_.size() && !is_next("and") && !is_next("or") && !is_next(")")) {
      attributes.emplace_back("type", value);
      value = next();
      if (attributes.back().second == "integer" && !parse_int(value))
        return fail(ErrorKind::invalid, msg::edit::rule_invalid_integer(value));
    }
    if (value.empty() || value == ")")
      return fail(ErrorKind::invalid, msg::edit::rule_value_missing(attribute, operation));
    attributes.emplace_back("value", value);
    return Condition{"expression", std::move(attributes), "", {}, {}};
  }

  Result<std::string> read_timestamp() {
    auto word = next();
    if (auto ok = rules::parse_date(word); !ok) return fail(ErrorKind::invalid, msg::edit::rule_invalid_date(word));
    return word;
  }

  /// Parses the rest of `date gt|lt DATE`, or of `date in_range DATE to` with a date or a duration.
  Result<Condition> read_date() {
    const auto operation = next();
    if (operation != "gt" && operation != "lt" && operation != "in_range")
      return fail(ErrorKind::invalid, msg::edit::rule_invalid_date_comparison(operation));
    Condition out{"date_expression", {{"operation", operation}}, "", {}, {}};
    // Only rules in defaults may omit the start of a range.
    const bool is_open = context_ != RuleContext::nodes && operation == "in_range" && is_next("to");
    if (!is_open) {
      auto first = read_timestamp();
      if (!first) return pass(first.error());
      out.attributes.emplace_back(operation == "lt" ? "end" : "start", *first);
    }
    if (operation != "in_range") return out;
    if (next() != "to") return fail(ErrorKind::invalid, msg::edit::rule_range_end_missing());
    if (is_next("duration")) {
      ++position_;
      out.inner = "duration";
      return read_fields(std::move(out));
    }
    auto last = read_timestamp();
    if (!last) return pass(last.error());
    out.attributes.emplace_back("end", *last);
    return out;
  }

  /// Parses fields such as `hours=9-16 weekdays=1-5`. A duration accepts only positive numbers, not ranges.
  Result<Condition> read_fields(Condition out) {
    struct Field {
      std::string_view name;
      std::int64_t low, high;
    };
    static constexpr Field fields[] = {{"hours", 0, 23},     {"monthdays", 1, 31},   {"weekdays", 1, 7},
                                       {"yeardays", 1, 366}, {"months", 1, 12},      {"weeks", 1, 53},
                                       {"years", 0, 9999},   {"weekyears", 0, 9999}, {"moon", 0, 7}};
    while (position_ < tokens_.size() && tokens_[position_].find('=') != std::string::npos) {
      const auto word = next();
      const auto name = word.substr(0, word.find('=')), value = word.substr(name.size() + 1);
      const auto known =
          std::find_if(std::begin(fields), std::end(fields), [&](const auto& f) { return f.name == name; });
      if (known == std::end(fields)) return fail(ErrorKind::invalid, msg::edit::rule_unknown_date_field(name));
      const auto dash = value.find('-');
      const auto low = parse_int(value.substr(0, dash));
      const auto high = dash == std::string::npos ? low : parse_int(value.substr(dash + 1));
      const bool is_number = out.inner == "duration" && dash == std::string::npos && low && *low > 0;
      const bool is_range =
          out.inner != "duration" && low && high && *low >= known->low && *high <= known->high && *low <= *high;
      if (!is_number && !is_range)
        return fail(ErrorKind::invalid, out.inner == "duration"
                                            ? msg::edit::rule_invalid_duration_field(value, name)
                                            : msg::edit::rule_invalid_date_field(value, name, known->low, known->high));
      out.fields.emplace_back(name, value);
    }
    if (out.fields.empty()) return fail(ErrorKind::invalid, msg::edit::rule_date_fields_missing(out.inner));
    return out;
  }

  std::vector<std::string> tokens_;
  RuleContext context_;
  std::size_t position_ = 0, open_parentheses_ = 0, conditions_ = 0;
  bool is_parenthesized_ = false;  ///< the last operand was in parentheses, so it must not be extended
};

/// Appends the condition and its operands to `parent`. `base` is the prefix of the generated IDs.
void write_condition(const Draft& draft, pugi::xml_node parent, const std::string& base, const Condition& condition) {
  auto node = parent.append_child(condition.element.c_str());
  const auto id = new_id(draft, base + (condition.element == "rule" ? "-rule" : condition.id_suffix));
  xml::set_attribute(node, "id", id);
  for (const auto& [name, value] : condition.attributes) xml::set_attribute(node, name, value);
  if (condition.element == "rule") xml::set_attribute(node, "score", "0");
  for (const auto& part : condition.operands) write_condition(draft, node, id, part);
  if (condition.inner.empty()) return;
  auto inner = node.append_child(condition.inner.c_str());
  xml::set_attribute(inner, "id", new_id(draft, id + (condition.inner == "duration" ? "-duration" : "-datespec")));
  for (const auto& [name, value] : condition.fields) xml::set_attribute(inner, name, value);
}

}  // namespace

void append_rule(const Draft& draft, EditResult& change, pugi::xml_node parent, const RuleSpec& spec) {
  check_options(change, spec.options, {{"score", ""}, {"score-attribute", ""}, {"role", ""}});
  const auto score = value_or(spec.options, "score", ""), by_attribute = value_or(spec.options, "score-attribute", "");
  if (!score.empty() && !by_attribute.empty()) change.add_error(msg::edit::rule_score_with_attribute());
  const auto role = value_or(spec.options, "role", "");
  if (!role.empty() && canonical_role(role) != "Promoted" && canonical_role(role) != "Unpromoted")
    change.add_error(msg::edit::invalid_rule_role(role));
  auto condition = RuleParser(spec.expression, spec.context).read();
  if (!condition) {
    constexpr std::size_t max_quote_length = 200;
    auto input = join(spec.expression, " ");
    if (input.size() > max_quote_length)
      input = model::replace_invalid_bytes(input.substr(0, max_quote_length)) + "...";
    return change.add_error(msg::edit::invalid_rule(input, condition.error().reason));
  }
  if (!spec.id.empty()) check_new_id(draft, change, spec.id);
  const auto id = spec.id.empty() ? new_id(draft, fmt::format("{}-rule", xml::attribute_or(parent, "id"))) : spec.id;
  auto rule = parent.append_child("rule");
  xml::set_attribute(rule, "id", id);
  if (condition->element == "rule")
    xml::set_attribute(rule, "boolean-op", condition->attributes.front().second);
  else if (spec.context != RuleContext::nodes)
    xml::set_attribute(rule, "boolean-op", "and");
  if (!role.empty()) xml::set_attribute(rule, "role", canonical_role(role));
  if (by_attribute.empty())
    xml::set_attribute(rule, "score", score.empty() ? "INFINITY" : score);
  else
    xml::set_attribute(rule, "score-attribute", by_attribute);
  // If the root of the tree is a rule, its operands go directly into the outer rule, which has its operator.
  if (condition->element != "rule") return write_condition(draft, rule, id, *condition);
  for (const auto& part : condition->operands) write_condition(draft, rule, id, part);
}

}  // namespace relevo::edit
