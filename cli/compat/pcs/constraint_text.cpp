// Formats ordering, colocation and ticket constraints. location_text.cpp formats location constraints.
#include "cli/compat/pcs/constraint_text.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

std::string id_of(const pugi::xml_node& node, const ConstraintListing& listing) {
  return listing.ids ? fmt::format(" (id:{})", xml::attribute_or(node, "id")) : std::string{};
}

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
                     more.empty() ? "" : fmt::format(" (Options:{})", more), id_of(c, listing));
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
                     xml::attribute_or(c, "score"), join(more, ""), id_of(c, listing));
}

std::string ticket_line(const pugi::xml_node& c, const ConstraintListing& listing) {
  return fmt::format("{}{}{}{}", attribute_prefix(c, "rsc-role"), xml::attribute_or(c, "rsc"),
                     options_of(c, {"id", "rsc", "rsc-role"}), id_of(c, listing));
}

std::string sets_line(const pugi::xml_node& c, const ConstraintListing& listing) {
  std::string line;
  for (const auto& set : c.children("resource_set")) {
    line += line.empty() ? "set" : " set";
    for (const auto& ref : set.children("resource_ref")) line += fmt::format(" {}", xml::attribute_or(ref, "id"));
    line += options_of(set, {"id"}) + id_of(set, listing);
  }
  const auto options = options_of(c, {"id"});
  return fmt::format("{}{}{}{}", line, options.empty() ? "" : " setoptions", options, id_of(c, listing));
}

using LineOf = std::string (*)(const pugi::xml_node&, const ConstraintListing&);

/// Formats the constraints with the tag `element`. Those with resource sets come last, under their own heading.
std::string constraint_section_text(const char* title, const char* element, LineOf line_of,
                                    const cib::Document& document, const ConstraintListing& listing) {
  std::string pairs, sets;
  for (const auto& c : document.section("constraints").children(element)) {
    if (c.child("resource_set"))
      sets += fmt::format("    {}\n", sets_line(c, listing));
    else
      pairs += fmt::format("  {}\n", line_of(c, listing));
  }
  return fmt::format("{}:\n{}{}{}", title, pairs, sets.empty() ? "" : "  Resource Sets:\n", sets);
}

}  // namespace

std::string orders_text(const cib::Document& document, const ConstraintListing& listing) {
  return constraint_section_text("Ordering Constraints", "rsc_order", order_line, document, listing);
}

std::string colocations_text(const cib::Document& document, const ConstraintListing& listing) {
  return constraint_section_text("Colocation Constraints", "rsc_colocation", colocation_line, document, listing);
}

std::string tickets_text(const cib::Document& document, const ConstraintListing& listing) {
  return constraint_section_text("Ticket Constraints", "rsc_ticket", ticket_line, document, listing);
}

std::string constraints_text(const cib::Document& document, const ConstraintListing& listing) {
  return locations_text(document, listing) + orders_text(document, listing) + colocations_text(document, listing) +
         tickets_text(document, listing);
}

}  // namespace relevo::cli::pcs
