// Formats constraints as pcs prints them. Scripts parse this text.
#pragma once

#include <string>
#include <vector>

#include "common/io/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::pcs {

/// The options of a constraint listing.
struct ConstraintListing {
  bool ids = false;                    ///< --full: show IDs
  bool expired = false;                ///< --all: include expired rules
  bool by_node = false;                ///< group location constraints by node
  std::vector<std::string> only = {};  ///< filters location constraints by resource or node; empty: all
  LocalTime now = io::local_now();
};

/// Formats a rule and its expressions, indented by `indent` columns. Only an outer rule is marked as expired.
[[nodiscard]] std::string rule_text(const pugi::xml_node& rule, const ConstraintListing& listing, std::size_t indent,
                                    bool is_outer);

/// Each of these four functions formats one type of constraint. The heading is included even if the list is empty.
[[nodiscard]] std::string locations_text(const cib::Document& document, const ConstraintListing& listing);
[[nodiscard]] std::string orders_text(const cib::Document& document, const ConstraintListing& listing);
[[nodiscard]] std::string colocations_text(const cib::Document& document, const ConstraintListing& listing);
[[nodiscard]] std::string tickets_text(const cib::Document& document, const ConstraintListing& listing);
/// Formats all four types of constraint.
[[nodiscard]] std::string constraints_text(const cib::Document& document, const ConstraintListing& listing);

}  // namespace relevo::cli::pcs
