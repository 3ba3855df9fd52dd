// Describes constraints for the web UI, and edits their node, score or kind. Pure.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>
#include <pugixml.hpp>

#include "resmgr/edit/change.hpp"

namespace relevo::cli::hostd::api {

/// Describes a constraint in one sentence. `text` is the English form, such as `web runs with VIP`. The web UI
/// translates the sentence from `id` and `values`.
[[nodiscard]] nlohmann::json describe_constraint(const pugi::xml_node& constraint);

/// Returns the editable attributes of a constraint with their values: `node` and `score`, or `kind`. Returns an empty
/// object if the constraint does not exist or has nothing editable, as with a rule.
[[nodiscard]] nlohmann::json editable_attributes(const cib::Document& document, const std::string& id);

/// Returns the change that sets the editable attributes given in `args`. The ID and all other attributes are kept.
[[nodiscard]] edit::EditResult edit_constraint(const edit::EditContext& context, const std::string& id,
                                               const nlohmann::json& args);
/// Returns the XML for the equivalent `cibadmin --modify`, or an empty string if the constraint does not exist.
[[nodiscard]] std::string edit_xml(const cib::Document& document, const std::string& id, const nlohmann::json& args);

}  // namespace relevo::cli::hostd::api
