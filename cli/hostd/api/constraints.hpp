// Describes constraints for the web UI, creates them, and edits their attributes. Pure.
#pragma once

#include <optional>
#include <string>

#include <nlohmann/json_fwd.hpp>
#include <pugixml.hpp>

#include "cli/hostd/api/change_request.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::cli::hostd::api {

/// Describes a constraint in one sentence. `text` is the English form, such as `web runs with VIP`. The web UI
/// translates the sentence from `id` and `values`.
[[nodiscard]] nlohmann::json describe_constraint(const pugi::xml_node& constraint);

/// Returns the change that creates the constraint of a `prefer`, `together`, `apart` or `after` request.
[[nodiscard]] edit::EditResult create_constraint(const edit::EditContext& context, const ChangeRequest& request);
/// Returns the ID for the constraint of a `prefer` request if it must replace only the constraint for the same role.
/// That is so if the request has a role, or if a constraint for the same resource and node has the promoted role.
[[nodiscard]] std::optional<std::string> location_id_by_role(const cib::Document& document,
                                                             const ChangeRequest& request);

/// Returns the editable attributes of a constraint with their values: `node` and `score`, or `kind`. With a promotable
/// clone, these are also `role` and `other_role`, or `action` and `other_action`.
/// Returns an empty object if the constraint does not exist or has nothing editable, as with a rule.
[[nodiscard]] nlohmann::json editable_attributes(const cib::Document& document, const std::string& id);

/// Returns the change that sets the editable attributes given in `args`. The ID and all other attributes are kept.
[[nodiscard]] edit::EditResult edit_constraint(const edit::EditContext& context, const std::string& id,
                                               const nlohmann::json& args);

/// The argument of the `cibadmin` command that is equivalent to edit_constraint().
struct ConstraintXml {
  std::string xml;        ///< empty if the constraint does not exist
  bool replaces = false;  ///< the edit removes an attribute, which `--modify` cannot do
};
/// Returns the XML that sets the editable attributes given in `args`.
[[nodiscard]] ConstraintXml edit_xml(const cib::Document& document, const std::string& id, const nlohmann::json& args);

}  // namespace relevo::cli::hostd::api
