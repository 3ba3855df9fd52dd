// The bearer tokens of the HTTP API. The shared data holds only the digest of each token.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/daemon/tokens.hpp"
#include "cli/hostd/daemon/web_ui.hpp"

namespace relevo::cli::hostd {

/// The start of every token. It lets secret scanners recognize a token.
inline constexpr std::string_view api_token_prefix = "relevo_";

/// The stored properties of a token.
struct ApiToken {
  std::string name;
  Role role = Role::none;
  std::string created_by;  ///< the ACLs of this account apply to the token
  WallTime expires{};      ///< zero if the token never expires
  std::string digest{};
};

/// Returns the end of a lifetime such as `12h` or `90d`, or zero for `never`. Errors: invalid.
Result<WallTime> parse_token_expiry(std::string_view lifetime, WallTime now);
/// Stores a new token, and returns its secret text. Errors: invalid, for the name, the role or too many tokens; exists.
Result<std::string> create_api_token(const SharedStore& store, const StoreWriter& write, const ApiToken& token,
                                     WallTime now);
/// Revokes every token with this name. Two disconnected hosts can each have created one. Errors: not_found.
Status revoke_api_token(const SharedStore& store, const StoreWriter& write, const std::string& name);
/// Returns an array that describes the tokens, sorted by name. It includes expired tokens.
[[nodiscard]] nlohmann::json list_api_tokens(const SharedStore& store, WallTime now);
/// Returns the token with this digest, unless it is unknown, expired or revoked.
[[nodiscard]] std::optional<ApiToken> find_api_token(const SharedStore& store, const std::string& digest, WallTime now);

/// Returns the token in the `Authorization: Bearer` header, or nothing if the request has no such header.
[[nodiscard]] std::optional<std::string_view> bearer_of(const io::HttpRequest& request);

/// The result of check_bearer().
struct BearerCheck {
  std::optional<ApiToken> token{};  ///< set if the token is accepted
  Duration retry_after{};           ///< positive if the client has sent too many invalid tokens
};
/// Checks the token of a request, applies the login rate limit to an invalid one, and records the use of a valid one.
[[nodiscard]] BearerCheck check_bearer(const DaemonServices& services, const io::HttpRequest& request);

}  // namespace relevo::cli::hostd
