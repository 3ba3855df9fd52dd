// Describes and validates the form fields of the web UI, which are agent parameters and meta attributes. Pure.
#pragma once

#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::cli::hostd::api {

using Fields = std::vector<edit::AgentParameter>;

/// Returns the meta attributes that the web UI offers for a primitive, group or clone. `kind` is the XML element name.
[[nodiscard]] Fields meta_attribute_fields(std::string_view kind);
[[nodiscard]] nlohmann::json fields_json(const Fields& fields);

/// Validates the entered values, and returns an error with `id` and `text` for each invalid field. With `is_new`, a
/// required field that was not sent is an error too.
///
/// The web UI applies the same rules and translates the IDs (cli/hostd/web/parts/fields.tsx).
[[nodiscard]] nlohmann::json validate_fields(const Fields& fields, const edit::Pairs& entered, bool is_new);

}  // namespace relevo::cli::hostd::api
