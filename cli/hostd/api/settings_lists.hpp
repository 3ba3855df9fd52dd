// Lists the cluster properties, constraints, fencing configuration and alerts for the HTTP API. Pure.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "resmgr/cib/document.hpp"

namespace relevo::cli::hostd::api {

/// Returns the body of `GET properties`: the properties that an administrator can set, with their configured values.
[[nodiscard]] nlohmann::json list_properties(const cib::Document& document);
/// Returns the body of `GET constraints`.
[[nodiscard]] nlohmann::json list_constraints(const cib::Document& document);
/// Returns the body of `GET fencing`.
[[nodiscard]] nlohmann::json list_fencing(const cib::Document& document);
/// Returns the body of `GET alerts`, with secrets hidden.
[[nodiscard]] nlohmann::json list_alerts(const cib::Document& document);

/// Returns the target of a `fencing-level` element in the syntax of pcs: `n1`, `regexp%n.*` or `attrib%site=a`.
[[nodiscard]] std::string level_target(const pugi::xml_node& level);

}  // namespace relevo::cli::hostd::api
