// The route table and the request parsing of the HTTP API. The table gives each route's minimum role and allowed body
// members. A path that is not listed returns 404. Pure.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/accounts.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hostd::api {

/// The API endpoints. See docs/guide/page.md.
enum class Endpoint : std::uint8_t {
  about,
  login,
  confirm,
  logout,
  me,
  active,
  state,
  live,
  events,
  explain,
  resource,
  agents,
  agent,
  plan,
  apply,
  cluster,
  roles,
  assign_role,
  hosts,
  invite,
};

struct Route {
  Endpoint endpoint;
  std::string_view method;                ///< GET never changes anything; POST requires a matching Origin header
  std::string_view path;                  ///< below /relevo/v1/; a trailing `/` means that a name follows
  Role role;                              ///< the minimum role; a change can require a higher one (change_request.hpp)
  std::vector<std::string_view> members;  ///< the allowed body members; parse_change_request() checks those of a change
};
[[nodiscard]] std::span<const Route> routes();

inline constexpr std::string_view api_prefix = "/relevo/v1/";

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
