// Formats location constraints and rules, and detects expired rules. constraint_text.hpp declares the functions.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "cli/compat/pcs/constraint_text.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::cli::pcs {
namespace {

std::string id_suffix(const pugi::xml_node& node, const ConstraintListing& listing) {
  return listing.ids ? fmt::format(" (id:{})", xml::attribute_or(node, "id")) : std::string{};
}

std::string fields_text(const pugi::xml_node& node) {
  std::vector<std::string> fields;
  for (const auto& attribute : node.attributes())
    if (std::string_view(attribute.name()) != "id")
      fields.push_back(fmt::format("{}={}", attribute.name(), attribute.value()));
  std::sort(fields.begin(), fields.end());
  return join(fields, " ");
}

std::string expression_text(const pugi::xml_node& e) {
  const auto operation = xml::attribute_or(e, "operation");
  if (std::string_view(e.name()) == "rsc_expression")
    return fmt::format(" resource {}:{}:{}", xml::attribute_or(e, "class"), xml::attribute_or(e, "provider"),
                       xml::attribute_or(e, "type"));
  if (std::string_view(e.name()) == "op_expression")
    return fmt::format(" op {}{}{}", xml::attribute_or(e, "name"), xml::attribute(e, "interval") ? " interval=" : "",
                       xml::attribute_or(e, "interval"));
  if (std::string_view(e.name()) == "date_expression") {
    if (operation == "date_spec") return {};
    if (operation != "in_range")
      return fmt::format(" date {} {}", operation, xml::attribute_or(e, operation == "lt" ? "end" : "start"));
    return fmt::format(" date in_range {}{}to {}", xml::attribute_or(e, "start"), xml::attribute(e, "start") ? " " : "",
                       xml::attribute_or(e, "end", "duration"));
  }
  if (operation == "defined" || operation == "not_defined")
    return fmt::format(" {} {}", operation, xml::attribute_or(e, "attribute"));
  const auto type = xml::attribute(e, "type");
  return fmt::format(" {} {}{}{} {}", xml::attribute_or(e, "attribute"), operation, type ? " " : "", type.value_or(""),
                     xml::attribute_or(e, "value"));
}

/// Returns whether a rule or expression has expired. Only the date expressions `lt` and `in_range` can expire.
bool is_expired(const pugi::xml_node& condition, const ConstraintListing& listing) {
  if (std::string_view(condition.name()) == "rule") {
    // An `and` rule expires with any operand. An `or` rule expires only when all operands have expired.
    const bool is_and = xml::attribute_or(condition, "boolean-op", "and") != "or";
    bool any = false, all = true;
    for (auto inner = xml::first_element(condition); inner; inner = xml::next_element(inner)) {
      const bool expired = is_expired(inner, listing);
      any = any || expired;
      all = all && expired;
    }
    return is_and ? any : any && all;
  }
  const auto operation = xml::attribute_or(condition, "operation");
  if (std::string_view(condition.name()) != "date_expression" || (operation != "lt" && operation != "in_range"))
    return false;
  if (const auto end = xml::attribute(condition, "end")) {
    const auto at = rules::parse_date(*end, listing.now.utc_offset);
    return at && *at <= listing.now.at;
  }
  const auto duration = condition.child("duration");
  const auto start = rules::parse_date(xml::attribute_or(condition, "start"), listing.now.utc_offset);
  if (!duration || !start) return false;
  const auto field = [&](const char* name) { return parse_int(xml::attribute_or(duration, name, "0")).value_or(0); };
  const rules::Span span{field("years"), field("months"),  field("weeks"),  field("days"),
                         field("hours"), field("minutes"), field("seconds")};
  return rules::after(*start, span, listing.now.utc_offset) <= listing.now.at;
}

/// Returns whether the constraint has rules and all of them have expired.
bool all_rules_expired(const pugi::xml_node& constraint, const ConstraintListing& listing) {
  const auto rules = constraint.children("rule");
  return rules.begin() != rules.end() &&
         std::all_of(rules.begin(), rules.end(), [&](const auto& r) { return is_expired(r, listing); });
}

/// Returns `Resource: VIP`, `Resource pattern: web.*`, or a list of the members of the constraint's sets.
std::string location_target_text(const pugi::xml_node& c) {
  if (const auto pattern = xml::attribute(c, "rsc-pattern")) return fmt::format("Resource pattern: {}", *pattern);
  if (const auto resource = xml::attribute(c, "rsc")) return fmt::format("Resource: {}", *resource);
  std::vector<std::string> members;
  for (const auto& set : c.children("resource_set"))
    for (const auto& ref : set.children("resource_ref")) members.emplace_back(xml::attribute_or(ref, "id"));
  return fmt::format("Resource: {}", join(members, ", "));
}

std::string node_line(const pugi::xml_node& c, const std::string& what, const ConstraintListing& listing) {
  const auto role = xml::attribute(c, "role"), discovery = xml::attribute(c, "resource-discovery");
  return fmt::format("      {} (score:{}){}{}{}\n", what, xml::attribute_or(c, "score"),
                     role ? fmt::format(" (role:{})", *role) : "",
                     discovery ? fmt::format(" (resource-discovery={})", *discovery) : "", id_suffix(c, listing));
}

/// The lines under one heading: constraints with a score of zero or more, with a negative score, and with rules.
struct Group {
  std::string allowed, banned, with_rules;
};

std::string constraint_with_rules(const pugi::xml_node& c, const ConstraintListing& listing) {
  auto out = fmt::format("    Constraint{}: {}\n", all_rules_expired(c, listing) ? " (expired)" : "",
                         xml::attribute_or(c, "id"));
  for (const auto& rule : c.children("rule")) out += rule_text(rule, listing, 6, true);
  return out;
}

/// The key is (is not a pattern, heading), so patterns sort before names.
using Groups = std::map<std::pair<bool, std::string>, Group>;

std::string groups_text(const Groups& groups, const char* allowed, const char* banned) {
  std::string out;
  for (const auto& [name, group] : groups) {
    out += fmt::format("  {}\n", name.second);
    if (!group.allowed.empty()) out += fmt::format("    {}:\n{}", allowed, group.allowed);
    if (!group.banned.empty()) out += fmt::format("    {}:\n{}", banned, group.banned);
    out += group.with_rules;
  }
  return out;
}

}  // namespace

std::string rule_text(const pugi::xml_node& rule, const ConstraintListing& listing, std::size_t indent, bool is_outer) {
  std::vector<std::string> head;
  for (const auto* attribute : {"boolean-op", "role", "score", "score-attribute"})
    if (const auto value = xml::attribute(rule, attribute)) head.push_back(fmt::format("{}={}", attribute, *value));
  const std::string space(indent, ' ');
  auto out = fmt::format("{}Rule{}: {}{}\n", space, is_outer && is_expired(rule, listing) ? " (expired)" : "",
                         join(head, " "), id_suffix(rule, listing));
  for (auto e = xml::first_element(rule); e; e = xml::next_element(e)) {
    if (std::string_view(e.name()) == "rule") {
      out += rule_text(e, listing, indent + 2, false);
      continue;
    }
    out += fmt::format("{}  Expression:{}{}\n", space, expression_text(e), id_suffix(e, listing));
    for (const auto& [element, title] : {std::pair("duration", "Duration"), std::pair("date_spec", "Date Spec")})
      if (const auto inner = e.child(element))
        out += fmt::format("{}    {}: {}{}\n", space, title, fields_text(inner), id_suffix(inner, listing));
  }
  return out;
}

std::string locations_text(const cib::Document& document, const ConstraintListing& listing) {
  Groups by_resource, by_node;
  const auto is_wanted = [&](std::string_view name) {
    return listing.only.empty() || std::find(listing.only.begin(), listing.only.end(), name) != listing.only.end();
  };
  for (const auto& c : document.section("constraints").children("rsc_location")) {
    const auto target = location_target_text(c);
    const std::pair key(!xml::attribute(c, "rsc-pattern"), target);
    const bool is_selected =
        listing.by_node || is_wanted(xml::attribute_or(c, "rsc", xml::attribute_or(c, "rsc-pattern")));
    // A constraint with rules has no node, so it is listed by resource even in a listing by node.
    if (c.child("rule")) {
      if (is_selected && (listing.expired || !all_rules_expired(c, listing)))
        by_resource[key].with_rules += constraint_with_rules(c, listing);
      continue;
    }
    const std::string node(xml::attribute_or(c, "node"));
    const bool is_negative = xml::attribute_or(c, "score").starts_with('-');
    if (listing.by_node) {
      if (!is_wanted(node)) continue;
      auto& group = by_node[{true, fmt::format("Node: {}", node)}];
      (is_negative ? group.banned : group.allowed) += node_line(c, target, listing);
    } else if (is_selected) {
      auto& group = by_resource[key];
      (is_negative ? group.banned : group.allowed) += node_line(c, fmt::format("Node: {}", node), listing);
    }
  }
  return "Location Constraints:\n" + groups_text(by_node, "Allowed to run", "Not allowed to run") +
         groups_text(by_resource, "Enabled on", "Disabled on");
}

}  // namespace relevo::cli::pcs
