// Formats rules and sets of nvpairs as pcs prints them. config_json.hpp has their JSON.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <pugixml.hpp>

#include "common/io/local_time.hpp"
#include "resmgr/edit/rule_format.hpp"
#include "resmgr/rules/rule_state.hpp"

namespace relevo::cli::pcs {

/// The options of a listing that can contain rules.
struct RuleListing {
  bool ids = false;             ///< --full: show IDs
  bool expired = false;         ///< --all: include objects whose rules have expired
  bool evaluates_dates = true;  ///< false with --no-expire-check
  LocalTime now = io::local_now();

  /// Returns the state of a rule, or nothing if the dates alone do not decide it.
  [[nodiscard]] std::optional<rules::RuleState> state_of(const pugi::xml_node& rule) const;
  /// Returns whether a constraint or set has rules and all of them have expired.
  [[nodiscard]] bool has_expired(const pugi::xml_node& owner) const;
  /// Returns the children of `section` with this tag that the listing includes.
  [[nodiscard]] std::vector<pugi::xml_node> children(const pugi::xml_node& section, const char* tag) const;
  /// Returns ` (id:ID)` with --full, and otherwise an empty string.
  [[nodiscard]] std::string id_suffix(const pugi::xml_node& element) const;
};

/// Formats a rule and its expressions, indented by `indent` columns.
[[nodiscard]] std::string rule_text(const pugi::xml_node& rule, const RuleListing& listing, std::size_t indent);
/// Returns `name=value`. A name or value that contains a space or '=' is put in double quotes.
[[nodiscard]] std::string quoted_pair(std::string_view name, std::string_view value);
/// Returns the nvpair elements of a set, sorted by name.
[[nodiscard]] std::vector<pugi::xml_node> nvpairs_by_name(const pugi::xml_node& set);
/// Formats a set with its ID, its values and its rule, below a title such as `Meta Attrs`.
[[nodiscard]] std::string nvset_text(std::string_view title, const pugi::xml_node& set, const RuleListing& listing);

}  // namespace relevo::cli::pcs
