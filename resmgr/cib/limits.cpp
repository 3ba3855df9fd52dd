// Finds the patterns, rules and elements that exceed a limit, and compares them before and after a change.
#include "resmgr/cib/limits.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include "common/message/codes/acl.hpp"
#include "common/message/codes/cib.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/cib/permission_xpath.hpp"
#include "resmgr/model/pattern.hpp"
#include "resmgr/model/rule_limits.hpp"
#include "resmgr/rules/unreadable.hpp"

namespace relevo::cib {
namespace {

struct LimitViolation {
  std::string key;  ///< stays the same while the faulty element is kept, even if it is moved
  UserMessage message;
};

bool is_rule(const pugi::xml_node& element) { return std::string_view(element.name()) == "rule"; }

/// Walks one top-level rule as the scheduler evaluates it, with references followed. The walk stops at the first
/// limit, so its cost is bounded even if references multiply the size of the rule.
class RuleWalk {
 public:
  explicit RuleWalk(const rules::RuleIds& ids) : ids_(ids) {}

  Status visit(const pugi::xml_node& element) {
    if (elements_++ > model::max_rule_elements)
      return fail(ErrorKind::invalid, msg::cib::rule_too_large(model::max_rule_elements));
    if (!is_rule(element)) return {};
    const auto reference = xml::attribute(element, "id-ref");
    const auto rule = reference ? ids_.find(*reference) : element;
    if (!rule) return fail(ErrorKind::invalid, msg::cib::rule_reference_not_found(reference.value_or("")));
    if (std::find(path_.begin(), path_.end(), rule) != path_.end())
      return fail(ErrorKind::invalid, msg::cib::rule_includes_itself(xml::attribute_or(rule, "id")));
    if (path_.size() == model::max_rule_depth)
      return fail(ErrorKind::invalid, msg::cib::rule_nested_too_deeply(model::max_rule_depth));
    path_.push_back(rule);
    auto result = visit_children(rule);
    // The scheduler ignores the children of a reference, but they add to the depth of the XML.
    if (result && reference) result = visit_children(element);
    path_.pop_back();
    return result;
  }

 private:
  Status visit_children(const pugi::xml_node& rule) {
    for (auto child = xml::first_element(rule); child; child = xml::next_element(child))
      if (auto ok = visit(child); !ok) return ok;
    return {};
  }

  const rules::RuleIds& ids_;
  std::vector<pugi::xml_node> path_;
  std::size_t elements_ = 0;
};

class ViolationFinder {
 public:
  explicit ViolationFinder(const Document& document) : ids_(document.configuration()) { visit(document.root()); }

  std::vector<LimitViolation> take() { return std::move(found_); }

 private:
  void visit(const pugi::xml_node& element) {
    const std::string_view name = element.name();
    // Only rules can nest, so the rule depth also bounds the depth of the document.
    if (name == "rule") return check_rule(element);
    if (name == "rsc_location") check_pattern(element, "rsc-pattern");
    if (name == "fencing-level") check_pattern(element, "target-pattern");
    if (name == "acl_permission") check_permission(element);
    check_attribute_count(element);
    for (auto child = xml::first_element(element); child; child = xml::next_element(child)) visit(child);
  }

  void check_rule(const pugi::xml_node& rule) {
    const auto ok = RuleWalk(ids_).visit(rule);
    if (ok) return;
    const auto id = xml::attribute_or(rule, "id", xml::attribute_or(rule, "id-ref"));
    found_.push_back({fmt::format("rule {}", id), msg::cib::invalid_rule(id, ok.error().reason)});
  }

  void check_pattern(const pugi::xml_node& element, std::string_view attribute) {
    auto text = xml::attribute_or(element, attribute);
    if (attribute == "rsc-pattern" && text.starts_with('!')) text.remove_prefix(1);  // inverts the match
    const auto compiled = model::Pattern::compile(text);
    if (compiled) return;
    const auto id = xml::attribute_or(element, "id");
    found_.push_back(
        {fmt::format("pattern {} {}", id, text), msg::cib::invalid_pattern(attribute, id, compiled.error().reason)});
  }

  void check_permission(const pugi::xml_node& permission) {
    const auto xpath = permission_xpath(permission);
    const auto selected = xml::select(pugi::xml_node(), xpath);
    if (selected) return;
    const auto id = xml::attribute_or(permission, "id");
    found_.push_back(
        {fmt::format("xpath {} {}", id, xpath), msg::acl::invalid_permission(id, selected.error().reason)});
  }

  /// Status elements accept any attribute. Repeated changes could add more than the XML parser reads back.
  void check_attribute_count(const pugi::xml_node& element) {
    constexpr auto limit = xml::Limits{}.max_attributes;
    if (static_cast<std::size_t>(std::distance(element.attributes_begin(), element.attributes_end())) <= limit) return;
    const auto path = xml::path_of(element);
    found_.push_back({path, msg::cib::too_many_attributes(path, limit)});
  }

  rules::RuleIds ids_;
  std::vector<LimitViolation> found_;
};

Status check_no_new_violation(const Document& before, const Document& after) {
  auto violations = ViolationFinder(after).take();
  if (violations.empty()) return {};
  std::multiset<std::string> existing;
  for (auto& violation : ViolationFinder(before).take()) existing.insert(std::move(violation.key));
  for (auto& violation : violations) {
    const auto known = existing.find(violation.key);
    if (known == existing.end()) return fail(ErrorKind::invalid, std::move(violation.message));
    existing.erase(known);
  }
  return {};
}

/// XML cannot escape the names of elements and attributes, so a search of the text misses nothing.
bool may_contain_expression(const Operation& operation) {
  const auto contains = [&](std::string_view word) { return operation.xml.find(word) != std::string::npos; };
  return contains("<rule") || contains("expression") || contains("-pattern") || contains("<acl_permission");
}

}  // namespace

std::vector<UserMessage> limit_violations(const Document& document) {
  std::vector<UserMessage> messages;
  for (auto& violation : ViolationFinder(document).take()) messages.push_back(std::move(violation.message));
  return messages;
}

Result<Applied> apply_within_limits(const Document& document, const Change& change) {
  auto applied = apply(document, change);
  if (!applied) return applied;
  if (auto ok = check_no_new_violation(document, applied->document); !ok) return pass(ok.error());
  return applied;
}

Status check_limits(const Document& document, const Change& change) {
  const auto& operations = change.operations;
  const bool needs_check = std::any_of(operations.begin(), operations.end(), may_contain_expression);
  const bool may_add_attributes =
      std::any_of(operations.begin(), operations.end(), [](const auto& one) { return one.verb == Verb::modify; });
  if (!needs_check && !may_add_attributes) return {};
  // The schema bounds the attributes in the configuration, and `modify` removes no rule to which another one refers.
  const bool only_modifies = std::ranges::all_of(operations, [](const auto& one) { return one.verb == Verb::modify; });
  if (!needs_check && only_modifies && ignores_status(change)) return {};
  const auto applied = try_change(document, change);
  if (applied) return check_no_new_violation(document, applied->document);
  // A change that fails here could succeed after another change that is still in flight, and would be unchecked.
  return needs_check ? pass(applied.error()) : Status{};
}

}  // namespace relevo::cib
