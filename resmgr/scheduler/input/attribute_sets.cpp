// Evaluates CIB rules (node attribute, date, resource and operation expressions) and merges attribute sets.
#include "resmgr/scheduler/input/attribute_sets.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/scheduler.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/rule_limits.hpp"
#include "resmgr/rules/compare.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/rules/date_expression.hpp"

namespace relevo::scheduler {
namespace {

/// Returns the value that an expression compares with. Depending on `value-source`, `value` is a literal or the name of
/// a parameter or meta attribute of the resource.
std::optional<std::string_view> reference_value(const pugi::xml_node& element, const RuleContext& context) {
  const auto value = xml::attribute(element, "value");
  const auto source = xml::attribute_or(element, "value-source");
  if (!value || source.empty() || source == "literal") return value;
  const auto* from = source == "param" ? context.parameters : source == "meta" ? context.meta : nullptr;
  return from ? value_of(*from, *value) : std::nullopt;
}

/// Evaluates a node attribute expression.
bool evaluate_node_expression(const pugi::xml_node& element, const RuleContext& context) {
  if (!context.node) return false;
  const auto operation = xml::attribute_or(element, "operation");
  const auto name = xml::attribute_or(element, "attribute");
  const auto full_name = context.match ? expand_captures(name, context.match) : std::string();
  const auto actual = value_of(context.node->attributes, context.match ? std::string_view(full_name) : name);
  if (operation == "defined") return actual.has_value();
  if (operation == "not_defined") return !actual;
  const auto reference = reference_value(element, context);
  // If a value is missing, only `ne` can be true, and only if the other value exists.
  if (!actual || !reference) return operation == "ne" && actual != reference;
  const bool equality = operation == "eq" || operation == "ne";
  const auto order = rules::compare(xml::attribute_or(element, "type"), !equality, *actual, *reference);
  if (operation == "eq") return order == 0;
  if (operation == "ne") return order != 0;
  if (operation == "lt") return order < 0;
  if (operation == "lte") return order <= 0;
  if (operation == "gt") return order > 0;
  return operation == "gte" && order >= 0;
}

/// Evaluates one field of an `rsc_expression`. A field that is not specified matches anything.
bool matches(const pugi::xml_node& element, const char* name, std::string_view value) {
  const auto wanted = xml::attribute(element, name);
  return !wanted || (!value.empty() && *wanted == value);
}

/// Evaluates an `op_expression`.
bool evaluate_op_expression(const pugi::xml_node& element, const RuleContext& context) {
  if (context.operation.empty() || xml::attribute_or(element, "name") != context.operation) return false;
  const auto interval = xml::attribute(element, "interval");
  return !interval || (context.interval && parse_duration(*interval) == context.interval);
}

}  // namespace

std::string expand_captures(std::string_view text, const PatternMatch* match) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_group = match && text[i] == '%' && i + 1 < text.size() && text[i + 1] >= '0' && text[i + 1] <= '9';
    if (!is_group) {
      result += text[i];
      continue;
    }
    const auto group = static_cast<std::size_t>(text[++i] - '0');
    if (group < match->size()) result += (*match)[group];
  }
  return result;
}

RuleContext rule_context_for(const Resource& resource) {
  RuleContext context;
  context.agent_class = resource.agent_class;
  context.provider = resource.provider;
  context.type = resource.type;
  return context;
}

std::optional<std::string_view> value_of(const std::vector<Attribute>& attributes, std::string_view name) {
  for (const auto& a : attributes)
    if (a.name == name) return a.value;
  return std::nullopt;
}

void AttributeSets::may_change_at(WallTime at) {
  if (at > now_ && (!changes_at_ || at < *changes_at_)) changes_at_ = at;
}

std::optional<WallTime> AttributeSets::date(std::string_view text, std::string_view element_id) {
  const auto read = rules::parse_date(text, utc_offset_);
  if (read) return *read;
  if (notes_) notes_->push_back({Level::warning, msg::scheduler::invalid_date(element_id, text)});
  return std::nullopt;
}

bool AttributeSets::evaluate_date_expression(const pugi::xml_node& element) {
  const auto result = rules::evaluate_date(element, utc_offset_, now_);
  if (!result) {
    Note note{Level::warning, msg::scheduler::invalid_date_expression(result.error().reason)};
    if (notes_ && std::find(notes_->begin(), notes_->end(), note) == notes_->end()) notes_->push_back(std::move(note));
    return false;
  }
  if (result->changes_at) may_change_at(*result->changes_at);
  return result->holds;
}

bool AttributeSets::is_true(const pugi::xml_node& rule, const RuleContext& context) {
  std::size_t visited = 0;
  const bool result = evaluate(rule, context, 0, visited);
  if (visited <= model::max_rule_elements) return result;
  Note note{Level::warning, msg::scheduler::rule_too_large(xml::attribute_or(resolve(rule), "id"))};
  if (notes_ && std::find(notes_->begin(), notes_->end(), note) == notes_->end()) notes_->push_back(std::move(note));
  return false;
}

bool AttributeSets::evaluate(const pugi::xml_node& element, const RuleContext& context, std::size_t depth,
                             std::size_t& visited) {
  const std::string_view kind = element.name();
  if (kind == "expression") return evaluate_node_expression(element, context);
  if (kind == "date_expression") return evaluate_date_expression(element);
  if (kind == "op_expression") return evaluate_op_expression(element, context);
  if (kind == "rsc_expression")
    return matches(element, "class", context.agent_class) && matches(element, "provider", context.provider) &&
           matches(element, "type", context.type);
  if (kind != "rule") return false;
  // An id-ref can form a cycle. Exceeding the depth limit is reported through the element count.
  if (depth > model::max_rule_depth) visited = model::max_rule_elements + 1;
  const auto rule = resolve(element);
  const bool any = equals_ignoring_case(xml::attribute_or(rule, "boolean-op", "and"), "or");
  bool result = !any;
  bool empty = true;
  // Do not short-circuit: each date expression must report the time at which its result changes.
  for (auto inner = xml::first_element(rule); inner; inner = xml::next_element(inner)) {
    if (++visited > model::max_rule_elements) return false;
    const bool one = evaluate(inner, context, depth + 1, visited);
    result = any ? result || one : result && one;
    empty = false;
  }
  return result && !empty;
}

void AttributeSets::collect(std::initializer_list<pugi::xml_node> owners, const char* set_name,
                            const RuleContext& context, std::vector<Attribute>& into) {
  for (const auto& set : reader_.sets(owners, set_name)) {
    if (const auto rule = set.child("rule"); rule && !is_true(rule, context)) continue;
    for (const auto& setting : reader_.settings_in(set))
      if (!value_of(into, setting.name)) into.push_back({setting.name, setting.value});
  }
}

}  // namespace relevo::scheduler
