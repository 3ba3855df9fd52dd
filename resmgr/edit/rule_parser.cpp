// Parses a rule expression into a tree and writes the tree as XML. Source: pcs(8), "constraint location ... rule".
#include "resmgr/edit/rule_parser.hpp"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs_config.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/offline/schema_version.hpp"
#include "resmgr/edit/rule_tokens.hpp"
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

bool has_value_type(const std::string& type, std::string_view value) {
  if (type == "version")
    return std::ranges::all_of(split(value, '.'), [](const auto& part) { return parse_uint(part).has_value(); });
  if (value.starts_with('+')) value.remove_prefix(1);
  if (type == "integer") return parse_int(value).has_value();
  if (type != "number") return true;
  double number = 0;
  const auto* end = value.data() + value.size();
  return !value.empty() && std::from_chars(value.data(), value.data() + value.size(), number).ptr == end;
}

/// A field of a date_spec or duration.
struct DateField {
  std::string_view name;
  std::int64_t low, high;  ///< the range in a date_spec
  bool is_duration_unit;
};

constexpr std::int64_t max_date_number = 1'000'000'000;
constexpr DateField date_fields[] = {{"seconds", 0, 59, true},
                                     {"minutes", 0, 59, true},
                                     {"hours", 0, 23, true},
                                     {"days", 0, 0, true},
                                     {"weekdays", 1, 7, false},
                                     {"monthdays", 1, 31, false},
                                     {"yeardays", 1, 366, false},
                                     {"weeks", 1, 53, true},
                                     {"months", 1, 12, true},
                                     {"years", 0, max_date_number, true},
                                     {"weekyears", 0, max_date_number, false},
                                     {"moon", 0, 7, false}};

/// `element` is duration or date_spec. pcs 0.11 accepts the fields of a date_spec in a duration too.
Result<DateField> find_date_field(const std::string& name, const std::string& element) {
  std::vector<std::string> allowed;
  for (const auto& field : date_fields) {
    if (element == "date_spec" && field.name == "days") continue;
    if (field.name == name) return field;
    if (element == "date_spec" || field.is_duration_unit) allowed.emplace_back(field.name);
  }
  return fail(ErrorKind::invalid, msg::pcs_config::rule_unknown_field(name, element, join(allowed, ", ")));
}

struct ParsedRule {
  Condition root;
  std::vector<UserMessage> warnings;
  bool needs_pcs_0_12 = false;
};

/// A recursive-descent parser. It enforces the CIB's limits on nesting and size, which also bound its recursion.
class RuleParser {
 public:
  RuleParser(std::vector<RuleToken> tokens, RuleContext context) : tokens_(std::move(tokens)), context_(context) {}

  Result<ParsedRule> read() {
    auto condition = read_chain();
    if (!condition) return pass(condition.error());
    if (position_ < tokens_.size()) return fail(ErrorKind::invalid, msg::edit::rule_unexpected_token(next()));
    return ParsedRule{std::move(*condition), warnings_, needs_pcs_0_12_};
  }

 private:
  [[nodiscard]] std::string next() { return position_ < tokens_.size() ? tokens_[position_++].text : std::string{}; }
  /// Returns the token `ahead` places after the next one in lowercase. The result is empty for a quoted token.
  [[nodiscard]] std::string keyword(std::size_t ahead = 0) const {
    const auto at = position_ + ahead;
    return at < tokens_.size() && !tokens_[at].is_quoted ? to_lower(tokens_[at].text) : std::string();
  }
  [[nodiscard]] bool is_next(std::string_view word) const { return keyword() == word; }
  [[nodiscard]] bool is_value_next() const { return position_ < tokens_.size() && !is_next("(") && !is_next(")"); }
  [[nodiscard]] bool is_type_at(std::size_t ahead) const {
    return contains({"string", "integer", "number", "version"}, keyword(ahead));
  }

  static Result<Condition> too_deep() {
    return fail(ErrorKind::invalid, msg::edit::rule_too_deep(model::max_rule_depth));
  }

  /// Parses operands that are joined by `and` or `or`.
  Result<Condition> read_chain() {
    auto left = read_operand();
    bool is_parenthesized = is_parenthesized_;
    while (left && (is_next("and") || is_next("or"))) {
      const auto word = to_lower(next());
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
    const auto word = keyword();
    const auto text = next();
    if (text.empty() || word == ")") return fail(ErrorKind::invalid, msg::edit::rule_condition_missing());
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
    // A keyword before a comparison is the name of a node attribute, except in `date gt|lt DATE`.
    const bool is_attribute =
        contains(comparisons(), keyword()) && (word != "date" || is_type_at(1) || (!is_next("gt") && !is_next("lt")));
    if (word == "date" && !is_attribute) return read_date();
    if (word == "date-spec") return read_fields({"date_expression", {{"operation", "date_spec"}}, "date_spec", {}, {}});
    if (context_ == RuleContext::resources ||
        (context_ == RuleContext::operations && !is_attribute && (word == "resource" || word == "op")))
      return read_resource_or_op(word);
    if (word == "defined" || word == "not_defined") {
      const auto name = is_value_next() ? next() : std::string();
      if (name.empty()) return fail(ErrorKind::invalid, msg::edit::rule_attribute_missing(word));
      return Condition{"expression", {{"operation", word}, {"attribute", name}}, "", {}, {}};
    }
    return read_comparison(text);
  }

  /// Parses `resource ocf:pacemaker:Dummy`, in which any part may be empty, or `op monitor [interval=TIME]`.
  Result<Condition> read_resource_or_op(const std::string& word) {
    const bool is_known = word == "resource" || (word == "op" && context_ == RuleContext::operations);
    const auto what = is_known && is_value_next() ? next() : std::string();
    if (what.empty())
      return fail(ErrorKind::invalid, context_ == RuleContext::operations
                                          ? msg::edit::rule_invalid_operation_condition(word)
                                          : msg::edit::rule_invalid_resource_condition(word));
    if (word == "op") {
      Condition out{"op_expression", {{"name", what}}, "", {}, {}, "-op-" + what};
      if (keyword().starts_with("interval=")) {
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
    if (out.attributes.empty()) out.id_suffix += "-";
    return out;
  }

  /// Parses the rest of `ATTRIBUTE OPERATOR [TYPE] VALUE`.
  Result<Condition> read_comparison(const std::string& attribute) {
    const auto operation = to_lower(next());
    if (!contains(comparisons(), operation))
      return fail(ErrorKind::invalid,
                  msg::edit::rule_invalid_comparison(attribute, operation, join(comparisons(), "|")));
    Options attributes{{"operation", operation}, {"attribute", attribute}};
    const auto type = is_type_at(0) ? to_lower(next()) : std::string();
    if (!is_value_next()) return fail(ErrorKind::invalid, msg::edit::rule_value_missing(attribute, operation));
    const auto value = next();
    if (!has_value_type(type, value))
      return fail(ErrorKind::invalid, type == "integer" ? msg::edit::rule_invalid_integer(value)
                                                        : msg::pcs_config::rule_invalid_value(value, type));
    if (context_ == RuleContext::nodes && (value == "and" || value == "or")) needs_pcs_0_12_ = true;
    if (!type.empty()) attributes.emplace_back("type", type);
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
    const auto operation = to_lower(next());
    if (operation != "gt" && operation != "lt" && operation != "in_range")
      return fail(ErrorKind::invalid, msg::edit::rule_invalid_date_comparison(operation));
    Condition out{"date_expression", {{"operation", operation}}, "", {}, {}};
    const bool is_open = operation == "in_range" && is_next("to");
    if (is_open && context_ == RuleContext::nodes) needs_pcs_0_12_ = true;
    if (!is_open) {
      auto first = read_timestamp();
      if (!first) return pass(first.error());
      out.attributes.emplace_back(operation == "lt" ? "end" : "start", *first);
    }
    if (operation != "in_range") return out;
    if (to_lower(next()) != "to") return fail(ErrorKind::invalid, msg::edit::rule_range_end_missing());
    if (is_next("duration")) {
      if (is_open) return fail(ErrorKind::invalid, msg::pcs_config::rule_duration_needs_start());
      ++position_;
      out.inner = "duration";
      return read_fields(std::move(out));
    }
    auto last = read_timestamp();
    if (!last) return pass(last.error());
    if (const auto start = value_or(out.attributes, "start");
        !is_open && *rules::parse_date(start) >= *rules::parse_date(*last)) {
      // pcs 0.11 accepts such a range in a constraint.
      warnings_.push_back(msg::pcs_config::rule_range_reversed(start, *last));
      if (context_ != RuleContext::nodes) return fail(ErrorKind::invalid, warnings_.back());
    }
    out.attributes.emplace_back("end", *last);
    return out;
  }

  /// Parses fields such as `hours=9-16 weekdays=1-5`. A duration accepts only numbers, not ranges.
  Result<Condition> read_fields(Condition out) {
    while (keyword().find('=') != std::string::npos) {
      const auto word = next();
      const auto name = word.substr(0, word.find('=')), value = word.substr(name.size() + 1);
      const auto known = find_date_field(name, out.inner);
      if (!known) return pass(known.error());
      if (!value_or(out.fields, name).empty()) {
        // In a constraint, pcs 0.11 uses the last value.
        warnings_.push_back(msg::pcs_config::repeated(name));
        if (context_ != RuleContext::nodes) return fail(ErrorKind::invalid, warnings_.back());
      }
      if (out.inner == "duration" && !known->is_duration_unit)
        warnings_.push_back(msg::pcs_config::rule_field_ignored(name));
      if (contains({"seconds", "minutes", "days"}, name)) needs_pcs_0_12_ = true;
      const auto dash = value.find('-');
      const auto low = parse_int(value.substr(0, dash));
      const auto high = dash == std::string::npos ? low : parse_int(value.substr(dash + 1));
      const bool is_number = out.inner == "duration" && dash == std::string::npos && low && *low <= max_date_number &&
                             (*low > 0 || context_ == RuleContext::nodes);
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

  std::vector<RuleToken> tokens_;
  RuleContext context_;
  std::vector<UserMessage> warnings_;
  bool needs_pcs_0_12_ = false;
  std::size_t position_ = 0, open_parentheses_ = 0, conditions_ = 0;
  bool is_parenthesized_ = false;  ///< the last operand was in parentheses, so it must not be extended
};

/// First reads each argument as one word, so that a value may contain spaces. If that fails, reads all as one text.
Result<ParsedRule> parse_rule(const RuleSpec& spec) {
  const auto text = join(spec.expression, " ");
  if (text.size() > max_rule_bytes) return fail(ErrorKind::invalid, msg::pcs_config::rule_too_long(max_rule_bytes));
  if (auto rule = RuleParser(tokenize_rule_arguments(spec.expression), spec.context).read()) return rule;
  auto tokens = tokenize_rule_text(text);
  if (!tokens) return pass(tokens.error());
  return RuleParser(std::move(*tokens), spec.context).read();
}

/// Removes the parentheses in `a and (b and c)`, as pcs 0.11 does in a constraint.
void merge_equal_operators(Condition& rule) {
  std::vector<Condition> merged;
  for (auto& operand : rule.operands) {
    merge_equal_operators(operand);
    if (operand.element == "rule" && operand.attributes == rule.attributes)
      merged.insert(merged.end(), operand.operands.begin(), operand.operands.end());
    else
      merged.push_back(std::move(operand));
  }
  rule.operands = std::move(merged);
}

/// Appends the condition and its operands to `parent`. `base` is the prefix of the generated IDs.
void write_condition(const Draft& draft, pugi::xml_node parent, const std::string& base, const Condition& condition,
                     bool with_scores) {
  auto node = parent.append_child(condition.element.c_str());
  const auto id = new_id(draft, base + (condition.element == "rule" ? "-rule" : condition.id_suffix));
  xml::set_attribute(node, "id", id);
  for (const auto& [name, value] : condition.attributes) xml::set_attribute(node, name, value);
  if (condition.element == "rule" && with_scores) xml::set_attribute(node, "score", "0");
  for (const auto& part : condition.operands) write_condition(draft, node, id, part, with_scores);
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
  if (!role.empty() && !contains({"Promoted", "Unpromoted", "Started"}, canonical_role(role)))
    change.add_error(msg::edit::invalid_rule_role(role));
  auto parsed = parse_rule(spec);
  if (!parsed) {
    constexpr std::size_t max_quote_length = 200;
    auto input = join(spec.expression, " ");
    if (input.size() > max_quote_length)
      input = model::replace_invalid_bytes(input.substr(0, max_quote_length)) + "...";
    return change.add_error(msg::edit::invalid_rule(input, parsed.error().reason));
  }
  change.warnings.insert(change.warnings.end(), parsed->warnings.begin(), parsed->warnings.end());
  const auto* condition = &parsed->root;
  const auto schema = cib::offline::schema_version_for_edits(draft.document());
  const bool as_pcs_0_12 = spec.as_pcs_0_12 || parsed->needs_pcs_0_12 || schema >= cib::offline::SchemaVersion{4, 0};
  if (!as_pcs_0_12 && spec.context == RuleContext::nodes) merge_equal_operators(parsed->root);
  const bool with_scores = !as_pcs_0_12 || schema < cib::offline::SchemaVersion{3, 9};
  if (!spec.id.empty()) check_new_id(draft, change, spec.id);
  const auto id = spec.id.empty() ? new_id(draft, fmt::format("{}-rule", xml::attribute_or(parent, "id"))) : spec.id;
  auto rule = parent.append_child("rule");
  xml::set_attribute(rule, "id", id);
  if (condition->element == "rule")
    xml::set_attribute(rule, "boolean-op", condition->attributes.front().second);
  else if (spec.context != RuleContext::nodes || as_pcs_0_12)
    xml::set_attribute(rule, "boolean-op", "and");
  if (!role.empty()) xml::set_attribute(rule, "role", role_for_schema(draft.document(), role));
  if (!by_attribute.empty())
    xml::set_attribute(rule, "score-attribute", by_attribute);
  else if (with_scores || spec.context == RuleContext::nodes)
    xml::set_attribute(rule, "score", score.empty() ? "INFINITY" : score);
  // If the root of the tree is a rule, its operands go directly into the outer rule, which has its operator.
  if (condition->element != "rule") return write_condition(draft, rule, id, *condition, with_scores);
  for (const auto& part : condition->operands) write_condition(draft, rule, id, part, with_scores);
}

}  // namespace relevo::edit
