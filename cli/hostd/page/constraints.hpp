// Describes constraints for the web UI, and edits their node, score or kind. Pure.
#pragma once

#include <string>

#include <nlohmann/json.hpp>
#include <pugixml.hpp>

#include "cli/verbs/change.hpp"

namespace relevo::cli::hostd::page {

/// Describes a constraint in one sentence. `text` is the English form, such as `web runs with VIP`. The web UI
/// translates the sentence from `id` and `values`.
[[nodiscard]] nlohmann::json constraint_said(const pugi::xml_node& constraint);

/// Returns the editable attributes of a constraint with their values: `node` and `score`, or `kind`. Returns an empty
/// object if the constraint does not exist or has nothing editable, as with a rule.
[[nodiscard]] nlohmann::json editable(const cib::Document& document, const std::string& id);

/// Returns the change that sets the editable attributes given in `words`. The ID and all other attributes are kept.
[[nodiscard]] verbs::Change edit_constraint(const verbs::Asked& asked, const std::string& id,
                                            const nlohmann::json& words);
/// Returns the XML for the equivalent `cibadmin --modify`, or an empty string if the constraint does not exist.
[[nodiscard]] std::string edit_xml(const cib::Document& document, const std::string& id, const nlohmann::json& words);

}  // namespace relevo::cli::hostd::page
