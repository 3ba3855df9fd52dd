// The route lookup and the request parsing of the HTTP API. Pure.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/schema/route_table.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hostd::api {

/// A request target, split into its path and its query parameters, with percent escapes decoded.
struct Target {
  std::string path;
  std::vector<std::pair<std::string, std::string>> query;
  /// Returns the first value of a query parameter, or an empty value if it is missing.
  [[nodiscard]] std::string_view value(std::string_view name) const;
};
/// Errors: invalid, for a malformed escape.
Result<Target> read_target(std::string_view target);

/// The result of a route lookup.
struct RouteMatch {
  const Route* route = nullptr;  ///< null if the path is unknown or does not allow the method
  std::string name;              ///< the name that follows the route's path
  std::string allowed;           ///< if `route` is null, the methods that the path allows; empty for an unknown path
};
[[nodiscard]] RouteMatch find_route(std::string_view method, std::string_view path);

/// Parses a JSON object of at most 128 KiB and 32 levels, without duplicate member names. An empty body yields an empty
/// object. Errors: invalid.
Result<nlohmann::json> read_body(std::string_view text);
/// Errors: invalid, if the body has a member that is not in `known`.
Status check_members(const nlohmann::json& body, std::span<const std::string_view> known);

}  // namespace relevo::cli::hostd::api
