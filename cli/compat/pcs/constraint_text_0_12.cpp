// Formats constraints for pcs 0.12. constraint_text.hpp declares the function.
#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "cli/compat/pcs/constraint_text.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns one line with those of the space-separated attributes that are set, or an empty string.
std::string option_line(const pugi::xml_node& element, std::string_view names, std::size_t indent) {
  std::vector<std::string> options;
  for (const auto& name : words(names)) {
    std::string value(xml::attribute_or(element, name));
    if (value.empty()) continue;
    if (name == "sequential" || name == "require-all" || name == "symmetrical")
      value = parse_bool(value).value_or(false) ? "1" : "0";
    options.push_back(quoted_pair(name, name == "role" ? edit::canonical_role(value) : value));
  }
  return options.empty() ? "" : std::string(indent, ' ') + join(options, " ") + "\n";
}

/// Returns `resource 'A'`, after the role or action in the attribute `qualifier`.
std::string resource_phrase(const pugi::xml_node& constraint, const char* attribute, std::string_view qualifier = {}) {
  std::string prefix(xml::attribute_or(constraint, qualifier));
  if (qualifier.ends_with("role")) prefix = edit::canonical_role(prefix);
  const auto pattern = xml::attribute(constraint, "rsc-pattern");
  return fmt::format("{}{}resource {}'{}'", prefix, prefix.empty() ? "" : " ", pattern ? "pattern " : "",
                     pattern.value_or(xml::attribute_or(constraint, attribute)));
}

bool avoids_node(const pugi::xml_node& location) { return xml::attribute_or(location, "score").starts_with('-'); }

std::string node_phrase(const pugi::xml_node& location) {
  return fmt::format("node '{}'", xml::attribute_or(location, "node"));
}

std::string score_phrase(const pugi::xml_node& location) {
  return fmt::format("with score {}", xml::attribute_or(location, "score").substr(avoids_node(location) ? 1 : 0));
}

std::string constraint_sentence(const pugi::xml_node& c) {
  const std::string_view tag = c.name();
  if (tag == "rsc_colocation")
    return resource_phrase(c, "rsc", "rsc-role") + " with " + resource_phrase(c, "with-rsc", "with-rsc-role");
  if (tag == "rsc_order")
    return resource_phrase(c, "first", "first-action") + " then " + resource_phrase(c, "then", "then-action");
  if (tag == "rsc_ticket")
    return fmt::format("{} depends on ticket '{}'", resource_phrase(c, "rsc", "rsc-role"),
                       xml::attribute_or(c, "ticket"));
  if (!c.attribute("node")) return resource_phrase(c, "rsc", "role");
  return fmt::format("{} {} {} {}", resource_phrase(c, "rsc", "role"), avoids_node(c) ? "avoids" : "prefers",
                     node_phrase(c), score_phrase(c));
}

std::string titled_rules(const char* title, const pugi::xml_node& owner, const RuleListing& listing,
                         std::size_t indent) {
  std::string out;
  for (const auto& rule : owner.children("rule")) out += rule_text(rule, listing, indent + 2);
  return out.empty() ? out : fmt::format("{:{}}{}:\n{}", "", indent, title, out);
}

std::string id_after_title(const pugi::xml_node& element, const RuleListing& listing) {
  return listing.ids ? fmt::format(" {}", xml::attribute_or(element, "id")) : "";
}

/// The members keep their configured order, because it determines the meaning of the set. pcs 0.12.0 sorts them.
std::string resource_set_entry(const pugi::xml_node& set, const RuleListing& listing) {
  std::vector<std::string> members;
  for (const auto& member : set.children("resource_ref")) members.emplace_back(xml::attribute_or(member, "id"));
  return fmt::format("    Resource Set:{}\n      Resources: '{}'\n{}", id_after_title(set, listing),
                     join(members, "', '"),
                     option_line(set, "sequential require-all ordering action role score kind", 6));
}

std::string constraint_entry(const pugi::xml_node& c, const RuleListing& listing) {
  const bool has_sets = !c.child("resource_set").empty();
  auto out = has_sets ? fmt::format("  Set Constraint:{}\n", id_after_title(c, listing))
                      : fmt::format("  {}{}\n", constraint_sentence(c), listing.id_suffix(c));
  if (std::string_view(c.name()) == "rsc_location")
    out += option_line(c, "resource-discovery", 4);
  else
    out += option_line(
        c, fmt::format("symmetrical require-all score kind influence {} loss-policy", has_sets ? "ticket" : ""), 4);
  for (const auto& set : c.children("resource_set")) out += resource_set_entry(set, listing);
  return out + titled_rules("Rules", c, listing, 4) + titled_rules("Lifetime", c.child("lifetime"), listing, 4);
}

std::string constraint_heading(const pugi::xml_node& c) {
  const std::string_view tag = c.name();
  const auto* type = tag == "rsc_location"     ? "Location"
                     : tag == "rsc_colocation" ? "Colocation"
                     : tag == "rsc_order"      ? "Order"
                                               : "Ticket";
  return fmt::format("{}{} Constraints:\n", type, c.child("resource_set") ? " Set" : "");
}

/// Formats the location constraints of one resource, pattern or node.
std::string location_group_entries(const std::vector<pugi::xml_node>& group, bool by_node, const RuleListing& listing) {
  std::string preferred, avoided, with_rules;
  for (const auto& c : group) {
    if (c.child("rule"))
      with_rules +=
          fmt::format("    Constraint:{}\n{}", id_after_title(c, listing), titled_rules("Rules", c, listing, 6));
    else
      (avoids_node(c) ? avoided : preferred) +=
          fmt::format("      {} {}{}\n", by_node ? resource_phrase(c, "rsc") : node_phrase(c), score_phrase(c),
                      listing.id_suffix(c));
  }
  if (!preferred.empty()) preferred.insert(0, by_node ? "    Preferred by:\n" : "    Prefers:\n");
  if (!avoided.empty()) avoided.insert(0, by_node ? "    Avoided by:\n" : "    Avoids:\n");
  return preferred + avoided + with_rules;
}

std::string grouped_locations(const std::vector<pugi::xml_node>& constraints, const ConstraintListing& listing) {
  const bool by_node = listing.grouping == LocationGrouping::by_node;
  std::string out;
  for (const auto& [attribute, title] :
       {std::pair("node", "Node"), std::pair("rsc", "Resource"), std::pair("rsc-pattern", "Resource pattern")}) {
    if (by_node != (std::string_view(attribute) == "node")) continue;
    std::vector<std::string_view> names;  // in the order of their first constraint
    std::map<std::string_view, std::vector<pugi::xml_node>> groups;
    for (const auto& c : constraints) {
      const auto name = xml::attribute(c, attribute);
      if (!name || c.child("resource_set")) continue;
      if (!groups.contains(*name)) names.push_back(*name);
      groups[*name].push_back(c);
    }
    for (const auto name : names)
      out += fmt::format("  {}: {}\n{}", title, name, location_group_entries(groups[name], by_node, listing));
  }
  return out.empty() ? out : "Location Constraints:\n" + out;
}

}  // namespace

std::string constraints_text_0_12(const std::vector<pugi::xml_node>& constraints, const ConstraintListing& listing) {
  if (listing.grouping != LocationGrouping::none) return grouped_locations(constraints, listing);
  std::string out, previous_heading;
  for (const auto& constraint : constraints) {
    const auto heading = constraint_heading(constraint);
    if (std::exchange(previous_heading, heading) != heading) out += heading;
    out += constraint_entry(constraint, listing);
  }
  return out;
}

}  // namespace relevo::cli::pcs
