// Builds the text of rules and nvpair sets for pcs 0.11 and pcs 0.12.
#include "cli/compat/pcs/rule_output.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

bool is_rule(const pugi::xml_node& element) { return std::string_view(element.name()) == "rule"; }

const char* state_suffix(std::optional<rules::RuleState> state) {
  return state == rules::RuleState::expired             ? " (expired)"
         : state == rules::RuleState::not_yet_in_effect ? " (not yet in effect)"
                                                        : "";
}

}  // namespace

std::optional<rules::RuleState> RuleListing::state_of(const pugi::xml_node& rule) const {
  if (!evaluates_dates || !is_rule(rule)) return std::nullopt;
  if (rules::has_expired(rule, now)) return rules::RuleState::expired;
  // A rule that can still match must not be hidden, even if its only date is in the past.
  const auto state = rules::rule_state(rule, now);
  return state && *state != rules::RuleState::expired ? std::optional(*state) : std::nullopt;
}

bool RuleListing::has_expired(const pugi::xml_node& owner) const {
  for (const auto& rule : owner.children("rule"))
    if (state_of(rule) != rules::RuleState::expired) return false;
  return !owner.child("rule").empty();
}

std::vector<pugi::xml_node> RuleListing::children(const pugi::xml_node& section, const char* tag) const {
  std::vector<pugi::xml_node> listed;
  for (const auto& child : section.children(tag))
    if (expired || !has_expired(child)) listed.push_back(child);
  return listed;
}

std::string RuleListing::id_suffix(const pugi::xml_node& element) const {
  return ids ? fmt::format(" (id:{}{})", emulates_pcs_0_12() ? " " : "", xml::attribute_or(element, "id")) : "";
}

std::string rule_text(const pugi::xml_node& rule, const RuleListing& listing, std::size_t indent) {
  // pcs 0.11 has an older format for the rules of constraints. It does not quote, and marks only expired outer rules.
  const bool is_old_format = !emulates_pcs_0_12() && xml::path_of(rule).starts_with("/cib/configuration/constraints");
  auto state = listing.state_of(rule);
  if (is_old_format && (state != rules::RuleState::expired || is_rule(rule.parent()))) state.reset();
  const std::string space(indent, ' '), options = edit::sorted_attributes_text(rule);
  auto out = fmt::format("{}Rule{}:{}{}\n", space, state_suffix(state), options.empty() ? "" : " " + options,
                         listing.id_suffix(rule));
  for (auto operand = xml::first_element(rule); operand; operand = xml::next_element(operand)) {
    if (is_rule(operand)) {
      out += rule_text(operand, listing, indent + 2);
      continue;
    }
    out += fmt::format("{}  Expression:{}{}\n", space,
                       operand.child("date_spec") ? "" : " " + edit::expression_text(operand, !is_old_format),
                       listing.id_suffix(operand));
    for (const auto& [tag, title] : {std::pair("duration", "Duration"), std::pair("date_spec", "Date Spec")})
      if (const auto fields = operand.child(tag))
        out += fmt::format("{}    {}: {}{}\n", space, title, edit::sorted_attributes_text(fields),
                           listing.id_suffix(fields));
  }
  return out;
}

std::string quoted_pair(std::string_view name, std::string_view value) {
  const auto quote = [](std::string_view text) {
    return text.find_first_of(" =") == std::string_view::npos ? std::string(text) : fmt::format("\"{}\"", text);
  };
  return quote(name) + "=" + quote(value);
}

std::vector<pugi::xml_node> nvpairs_by_name(const pugi::xml_node& set) {
  const auto children = set.children("nvpair");
  std::vector<pugi::xml_node> pairs(children.begin(), children.end());
  std::stable_sort(pairs.begin(), pairs.end(), [](const auto& a, const auto& b) {
    return xml::attribute_or(a, "name") < xml::attribute_or(b, "name");
  });
  return pairs;
}

std::string nvset_text(std::string_view title, const pugi::xml_node& set, const RuleListing& listing) {
  const auto rule = set.child("rule");
  const auto options = edit::sorted_attributes_text(set);
  auto out = fmt::format("{}{}: {}{}\n", title, state_suffix(listing.state_of(rule)), xml::attribute_or(set, "id"),
                         options.empty() ? "" : " " + options);
  for (const auto& pair : nvpairs_by_name(set))
    out += fmt::format("  {}{}\n", quoted_pair(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value")),
                       emulates_pcs_0_12() ? listing.id_suffix(pair) : "");
  return rule ? out + rule_text(rule, listing, 2) : out;
}

}  // namespace relevo::cli::pcs
