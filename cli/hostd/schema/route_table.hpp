// The routes of the HTTP API. The router enforces this table, and the OpenAPI document is generated from it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "cli/hostd/protocol/role.hpp"
#include "resmgr/client/access.hpp"

namespace relevo::cli::hostd::api {

inline constexpr std::string_view api_prefix = "/relevo/v1/";

/// The API endpoints. See docs/guide/http-api.md.
enum class Endpoint : std::uint8_t {
  about,
  openapi,
  login,
  confirm,
  logout,
  me,
  active,
  state,
  live,
  events,
  placement,
  latency,
  explain,
  resource,
  constraints,
  properties,
  fencing,
  alerts,
  agents,
  agent,
  doctor,
  plan,
  apply,
  export_config,
  apply_config,
  cluster,
  plan_stop,
  services,
  service_logs,
  plan_service,
  change_service,
  roles,
  assign_role,
  hosts,
  invite,
  tokens,
  create_token,
  revoke_token,
};

/// What a route does. This decides whether it accepts API tokens and idempotency keys.
enum class Effect : std::uint8_t {
  reads,
  changes,     ///< the response is recorded under the request's Idempotency-Key
  credential,  ///< creates or ends a credential; API tokens and Idempotency-Key are refused
};

/// One method on one path.
struct Route {
  Endpoint endpoint;
  std::string_view method;  ///< GET never changes anything
  std::string_view path;    ///< below /relevo/v1/; a trailing `/` means that a name follows
  Role role;                ///< the minimum role; a change can require a higher one (change_types.hpp)
  /// The right that the user also needs while ACLs are enabled. It is empty only if the route reveals nothing of the
  /// CIB.
  std::optional<resmgr::Right> right;
  Effect effect;
  std::string_view response;  ///< the name of the response's schema in schemas.json
  std::string_view summary;
  std::vector<std::string_view>
      members{};  ///< the allowed body members; parse_change_request() checks those of a change
  std::vector<std::string_view> parameters{};  ///< the query parameters and headers, as schemas.json names them

  /// Returns whether the body is a change request.
  [[nodiscard]] bool takes_change() const { return endpoint == Endpoint::plan || endpoint == Endpoint::apply; }
};
/// Returns all routes. A path that is not listed returns 404.
[[nodiscard]] std::span<const Route> routes();

}  // namespace relevo::cli::hostd::api
