// Formats location constraints for pcs 0.11. constraint_text.hpp declares the function.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "cli/compat/pcs/constraint_text.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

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
                     discovery ? fmt::format(" (resource-discovery={})", *discovery) : "", listing.id_suffix(c));
}

/// The lines under one heading: constraints with a score of zero or more, with a negative score, and with rules.
struct Group {
  std::string allowed, banned, with_rules;
};

std::string constraint_with_rules(const pugi::xml_node& c, const ConstraintListing& listing) {
  const auto discovery = xml::attribute(c, "resource-discovery");
  auto out =
      fmt::format("    Constraint{}: {}{}\n", listing.has_expired(c) ? " (expired)" : "", xml::attribute_or(c, "id"),
                  discovery ? fmt::format(" (resource-discovery={})", *discovery) : "");
  for (const auto& rule : c.children("rule")) out += rule_text(rule, listing, 6);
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

std::string locations_text(const cib::Document& document, const ConstraintListing& listing) {
  Groups by_resource, by_node;
  const bool groups_by_node = listing.grouping == LocationGrouping::by_node;
  const auto is_wanted = [&](std::string_view name) {
    return listing.only.empty() || std::find(listing.only.begin(), listing.only.end(), name) != listing.only.end();
  };
  for (const auto& c : document.section("constraints").children("rsc_location")) {
    const auto target = location_target_text(c);
    const std::pair key(!xml::attribute(c, "rsc-pattern"), target);
    const bool is_selected =
        groups_by_node || is_wanted(xml::attribute_or(c, "rsc", xml::attribute_or(c, "rsc-pattern")));
    // A constraint with rules has no node, so it is listed by resource even in a listing by node.
    if (c.child("rule")) {
      if (is_selected && (listing.expired || !listing.has_expired(c)))
        by_resource[key].with_rules += constraint_with_rules(c, listing);
      continue;
    }
    const std::string node(xml::attribute_or(c, "node"));
    const bool is_negative = xml::attribute_or(c, "score").starts_with('-');
    if (groups_by_node) {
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
