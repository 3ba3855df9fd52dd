// Describes and validates the form fields of the web UI, which are agent parameters and meta attributes. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/said.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::hostd::api {

using Fields = std::vector<edit::AgentParameter>;

/// The error in one form field.
struct FieldError {
  std::string id;  ///< the kind of error in the HTTP API, such as `required`
  UserMessage message;
};
/// Maps the name of each invalid field to its error.
using FieldErrors = std::map<std::string, FieldError>;

/// Returns the form field for a cluster property or a meta attribute.
[[nodiscard]] edit::AgentParameter field_of(const model::ClusterOption& option);
/// Returns the meta attributes that the web UI offers for a primitive, group or clone. `kind` is the XML element name.
[[nodiscard]] Fields meta_attribute_fields(std::string_view kind);
[[nodiscard]] nlohmann::json fields_json(const Fields& fields);
/// Returns the fields_json() of meta_attribute_fields(), and adds the descriptions of the fields to `index`.
[[nodiscard]] nlohmann::json meta_attribute_fields_json(std::string_view kind, MessageIndex& index);

/// Validates the entered values, and returns an error for each invalid field. With `is_new`, a required field that
/// was not sent is an error too.
///
/// The web UI applies the same rules and translates the IDs (cli/hostd/web/parts/fields.tsx).
[[nodiscard]] FieldErrors validate_fields(const Fields& fields, const edit::Pairs& entered, bool is_new);

}  // namespace relevo::cli::hostd::api
