// Selects constraints, and formats them as pcs prints them. Scripts parse this text.
#pragma once

#include <string>
#include <vector>

#include "cli/compat/pcs/rule_output.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::pcs {

/// The grouping of location constraints. pcs 0.11 treats `none` as `by_resource`.
enum class LocationGrouping { none, by_resource, by_node };

/// The options of a constraint listing.
struct ConstraintListing : RuleListing {
  std::string tag{};  ///< the type of constraint, such as rsc_order; empty: all types
  LocationGrouping grouping = LocationGrouping::none;
  std::vector<std::string> only{};  ///< filters location constraints by resource, pattern or node; empty: all
};

/// Returns the constraints of a listing in the order of pcs 0.12: by type, and within a type those with sets last.
[[nodiscard]] std::vector<pugi::xml_node> listed_constraints(const cib::Document& document,
                                                             const ConstraintListing& listing);
/// Formats a listing for the emulated version of pcs.
[[nodiscard]] std::string constraints_text(const cib::Document& document, const ConstraintListing& listing);

/// Formats the location constraints for pcs 0.11. The heading is included even if the list is empty.
[[nodiscard]] std::string locations_text(const cib::Document& document, const ConstraintListing& listing);
/// Formats the result of listed_constraints() for pcs 0.12.
[[nodiscard]] std::string constraints_text_0_12(const std::vector<pugi::xml_node>& constraints,
                                                const ConstraintListing& listing);

}  // namespace relevo::cli::pcs
