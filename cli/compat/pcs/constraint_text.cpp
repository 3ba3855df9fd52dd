// Formats ordering, colocation and ticket constraints. location_text.cpp formats location constraints.
#include "cli/compat/pcs/constraint_text.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/compat/pcs/emulated_version.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns ` name=value` for each XML attribute that is not in `excluded`, in sorted order.
std::string options_of(const pugi::xml_node& node, const std::vector<std::string_view>& excluded) {
  std::vector<std::string> options;
  for (const auto& attribute : node.attributes())
    if (std::find(excluded.begin(), excluded.end(), attribute.name()) == excluded.end())
      options.push_back(fmt::format(" {}={}", attribute.name(), attribute.value()));
  std::sort(options.begin(), options.end());
  return join(options, "");
}

/// Returns the attribute's value and a space, or an empty string if the attribute is not set.
std::string attribute_prefix(const pugi::xml_node& node, const char* attribute) {
  const auto value = xml::attribute(node, attribute);
  return value ? fmt::format("{} ", *value) : std::string{};
}

std::string order_line(const pugi::xml_node& c, const ConstraintListing& listing) {
  const auto score = xml::attribute(c, "score");
  const auto strength =
      score ? fmt::format("score:{}", *score) : fmt::format("kind:{}", xml::attribute_or(c, "kind", "Mandatory"));
  const auto more =
      options_of(c, {"id", "first", "then", "first-action", "then-action", "kind", "score", "symmetrical"});
  return fmt::format("{}{} then {}{} ({}){}{}{}", attribute_prefix(c, "first-action"), xml::attribute_or(c, "first"),
                     attribute_prefix(c, "then-action"), xml::attribute_or(c, "then"), strength,
                     parse_bool(xml::attribute_or(c, "symmetrical", "true")).value_or(true) ? "" : " (non-symmetrical)",
                     more.empty() ? "" : fmt::format(" (Options:{})", more), listing.id_suffix(c));
}

std::string colocation_line(const pugi::xml_node& c, const ConstraintListing& listing) {
  std::vector<std::string> more;
  for (const auto& attribute : c.attributes()) {
    const std::string_view name = attribute.name();
    if (name != "id" && name != "rsc" && name != "with-rsc" && name != "score")
      more.push_back(fmt::format(" ({}:{})", name, attribute.value()));
  }
  std::sort(more.begin(), more.end());
  return fmt::format("{} with {} (score:{}){}{}", xml::attribute_or(c, "rsc"), xml::attribute_or(c, "with-rsc"),
                     xml::attribute_or(c, "score"), join(more, ""), listing.id_suffix(c));
}

std::string ticket_line(const pugi::xml_node& c, const ConstraintListing& listing) {
  return fmt::format("{}{}{}{}", attribute_prefix(c, "rsc-role"), xml::attribute_or(c, "rsc"),
                     options_of(c, {"id", "rsc", "rsc-role"}), listing.id_suffix(c));
}

std::string sets_line(const pugi::xml_node& c, const ConstraintListing& listing) {
  std::string line;
  for (const auto& set : c.children("resource_set")) {
    line += line.empty() ? "set" : " set";
    for (const auto& ref : set.children("resource_ref")) line += fmt::format(" {}", xml::attribute_or(ref, "id"));
    line += options_of(set, {"id"}) + listing.id_suffix(set);
  }
  const auto options = options_of(c, {"id"});
  return fmt::format("{}{}{}{}", line, options.empty() ? "" : " setoptions", options, listing.id_suffix(c));
}

using LineOf = std::string (*)(const pugi::xml_node&, const ConstraintListing&);

/// Formats the constraints with the tag `element`. Those with resource sets come last, under their own heading.
std::string constraint_section_text(const char* title, const char* element, LineOf line_of,
                                    const cib::Document& document, const ConstraintListing& listing) {
  if (!listing.tag.empty() && listing.tag != element) return {};
  std::string pairs, sets;
  for (const auto& c : document.section("constraints").children(element)) {
    if (c.child("resource_set"))
      sets += fmt::format("    {}\n", sets_line(c, listing));
    else
      pairs += fmt::format("  {}\n", line_of(c, listing));
  }
  return fmt::format("{}:\n{}{}{}", title, pairs, sets.empty() ? "" : "  Resource Sets:\n", sets);
}

bool passes_location_filter(const pugi::xml_node& constraint, const ConstraintListing& listing) {
  return listing.only.empty() || std::any_of(listing.only.begin(), listing.only.end(), [&](const std::string& name) {
           if (listing.grouping == LocationGrouping::by_node) return xml::attribute(constraint, "node") == name;
           return xml::attribute(constraint, "rsc") == name || xml::attribute(constraint, "rsc-pattern") == name ||
                  xml::find(constraint, "resource_ref", name);
         });
}

}  // namespace

std::vector<pugi::xml_node> listed_constraints(const cib::Document& document, const ConstraintListing& listing) {
  std::vector<pugi::xml_node> listed;
  for (const auto* tag : {"rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"}) {
    if (!listing.tag.empty() && listing.tag != tag) continue;
    const auto constraints = listing.children(document.section("constraints"), tag);
    for (const bool without_sets : {true, false})
      for (const auto& constraint : constraints)
        if (constraint.child("resource_set").empty() == without_sets && passes_location_filter(constraint, listing))
          listed.push_back(constraint);
  }
  return listed;
}

std::string constraints_text(const cib::Document& document, const ConstraintListing& listing) {
  if (emulates_pcs_0_12()) return constraints_text_0_12(listed_constraints(document, listing), listing);
  return (listing.tag.empty() || listing.tag == "rsc_location" ? locations_text(document, listing) : "") +
         constraint_section_text("Ordering Constraints", "rsc_order", order_line, document, listing) +
         constraint_section_text("Colocation Constraints", "rsc_colocation", colocation_line, document, listing) +
         constraint_section_text("Ticket Constraints", "rsc_ticket", ticket_line, document, listing);
}

}  // namespace relevo::cli::pcs
