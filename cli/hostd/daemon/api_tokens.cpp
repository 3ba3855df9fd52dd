// Stores API tokens in the shared data.
//
// The entry `api-token/DIGEST` is written once, with the counter 1. Every later write removes it, with a higher
// counter. No merge can therefore restore a revoked token. The last use has a separate entry to preserve that rule.
#include "cli/hostd/daemon/api_tokens.hpp"

#include <algorithm>
#include <cctype>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/core/identity.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/http_api.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr const char* api_token_entry = "api-token/";
constexpr const char* last_use_entry = "api-token-use/";
/// The user name under which the rate limiter counts invalid tokens. No account name contains a colon.
constexpr const char* token_limiter_user = ":token";
constexpr std::size_t max_api_tokens = 200, max_token_name_length = 64, max_lifetime_length = 16;
constexpr std::chrono::days max_token_lifetime{3650};
/// Every host saves each recorded use to disk, so uses within this period are recorded once.
constexpr std::int64_t last_use_resolution_seconds = 300;

bool is_token_name(const std::string& name) {
  const auto is_alphanumeric = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; };
  return !name.empty() && name.size() <= max_token_name_length && is_alphanumeric(name.front()) &&
         std::ranges::all_of(name, [&](char c) { return is_alphanumeric(c) || c == '.' || c == '_' || c == '-'; });
}

std::vector<std::string> digests_named(const SharedStore& store, const std::string& name) {
  auto digests = store.names(api_token_entry);
  std::erase_if(digests, [&](const std::string& digest) {
    return resmgr::text_of(store.get(api_token_entry + digest), "name") != name;
  });
  return digests;
}

std::int64_t last_use_of(const SharedStore& store, const std::string& digest) {
  return resmgr::signed_of(store.get(last_use_entry + digest), "at");
}

}  // namespace

Result<WallTime> parse_token_expiry(std::string_view lifetime, WallTime now) {
  if (lifetime == "never") return WallTime{};
  // parse_duration() accepts days only in the ISO 8601 form.
  const auto text = lifetime.ends_with('d') ? "P" + std::string(lifetime.substr(0, lifetime.size() - 1)) + "D"
                                            : std::string(lifetime);
  const auto duration = lifetime.size() <= max_lifetime_length ? parse_duration(text) : std::nullopt;
  // A number without a unit would count as seconds, although the user probably means days.
  if (!duration || parse_uint(trim(lifetime)) || *duration < 1s || *duration > max_token_lifetime)
    return fail(ErrorKind::invalid, msg::http_api::token_lifetime_invalid());
  return WallTime{now.seconds + std::chrono::ceil<std::chrono::seconds>(*duration).count()};
}

Result<std::string> create_api_token(const SharedStore& store, const StoreWriter& write, const ApiToken& token,
                                     WallTime now) {
  if (!is_token_name(token.name)) return fail(ErrorKind::invalid, msg::http_api::token_name_invalid());
  if (token.role == Role::none) return fail(ErrorKind::invalid, msg::http_api::token_role_invalid());
  if (!digests_named(store, token.name).empty())
    return fail(ErrorKind::exists, msg::http_api::token_exists(token.name));
  if (store.names(api_token_entry).size() >= max_api_tokens)
    return fail(ErrorKind::invalid, msg::http_api::token_limit(max_api_tokens));
  auto secret = std::string(api_token_prefix) + new_secret();
  write(api_token_entry + digest_of_token(secret), {{"name", token.name},
                                                    {"role", role_name(token.role)},
                                                    {"created_by", token.created_by},
                                                    {"created", now.seconds},
                                                    {"expires", token.expires.seconds}});
  return secret;
}

Status revoke_api_token(const SharedStore& store, const StoreWriter& write, const std::string& name) {
  const auto digests = digests_named(store, name);
  if (digests.empty()) return fail(ErrorKind::not_found, msg::http_api::token_missing(name));
  for (const auto& digest : digests) write(api_token_entry + digest, nullptr);
  return {};
}

nlohmann::json list_api_tokens(const SharedStore& store, WallTime now) {
  std::vector<nlohmann::json> tokens;
  for (const auto& digest : store.names(api_token_entry)) {
    auto entry = store.get(api_token_entry + digest);
    if (!entry.is_object()) continue;
    entry["last_used"] = last_use_of(store, digest);
    entry["expired"] = !find_api_token(store, digest, now);
    tokens.push_back(std::move(entry));
  }
  std::ranges::sort(tokens, {}, [](const nlohmann::json& entry) { return resmgr::text_of(entry, "name"); });
  return tokens;
}

std::optional<ApiToken> find_api_token(const SharedStore& store, const std::string& digest, WallTime now) {
  const auto& entry = store.get(api_token_entry + digest);
  const auto role = role_from(resmgr::text_of(entry, "role")).value_or(Role::none);
  const WallTime expires{resmgr::signed_of(entry, "expires")};
  if (role == Role::none || (expires != WallTime{} && now >= expires)) return std::nullopt;
  return ApiToken{resmgr::text_of(entry, "name"), role, resmgr::text_of(entry, "created_by"), expires, digest};
}

std::optional<std::string_view> bearer_of(const io::HttpRequest& request) {
  const auto header = request.header("authorization");
  const auto scheme = header.substr(0, header.find(' '));
  if (!equals_ignoring_case(scheme, "Bearer")) return std::nullopt;
  return trim(header.substr(scheme.size()));
}

BearerCheck check_bearer(const DaemonServices& services, const io::HttpRequest& request) {
  const auto secret = bearer_of(request);
  if (!secret) return {};
  const auto now = services.loop.wall();
  auto token = find_api_token(services.shared_store(), digest_of_token(*secret), now);
  const auto address = ip_text(request.peer);
  const auto wait = services.login_limiter.begin(token_limiter_user, address, services.loop.now());
  if (wait == Duration{})
    services.login_limiter.record_result(token_limiter_user, address, token.has_value(), services.loop.now());
  // A valid token passes even during the delay. Tokens cannot be guessed, and one script with an expired token must
  // not lock out the other clients at its address.
  if (!token) return {std::nullopt, wait};
  if (now.seconds >= last_use_of(services.shared_store(), token->digest) + last_use_resolution_seconds)
    services.write(last_use_entry + token->digest, {{"at", now.seconds}});
  return {std::move(token)};
}

}  // namespace relevo::cli::hostd
