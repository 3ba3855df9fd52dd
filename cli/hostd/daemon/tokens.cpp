// Issues, checks and revokes pcs login tokens. They are stored in the shared data as `token/HOST/NUMBER`.
#include "cli/hostd/daemon/tokens.hpp"

#include <sodium.h>

#include <array>

#include <nlohmann/json.hpp>

#include "cli/hostd/core/identity.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::int64_t token_seconds = std::int64_t{90} * 24 * 3600;
constexpr std::string_view token_prefix = "token/";
/// The limit for each issuing host. It bounds the size of the shared data when a script logs in repeatedly.
constexpr int max_tokens_per_host = 100;

std::int64_t expiry_of(const nlohmann::json& entry) {
  return static_cast<std::int64_t>(resmgr::number_of(entry, "until", 0));
}

/// Returns the entry name for a new token: the first unused or expired slot, or else the slot that expires first.
std::string free_token_slot(const SharedStore& store, const std::string& host, WallTime now) {
  std::string oldest;
  std::int64_t oldest_expiry = 0;
  for (int i = 1; i <= max_tokens_per_host; ++i) {
    auto name = fmt::format("{}{}/{}", token_prefix, host, i);
    const auto expiry = expiry_of(store.get(name));
    if (expiry <= now.seconds) return name;
    if (!oldest.empty() && expiry >= oldest_expiry) continue;
    oldest = std::move(name);
    oldest_expiry = expiry;
  }
  return oldest;
}

}  // namespace

std::string digest_of_token(std::string_view token) {
  std::array<std::uint8_t, 32> digest{};
  const auto bytes = as_bytes(token);
  crypto_generichash(digest.data(), digest.size(), bytes.data(), bytes.size(), nullptr, 0);
  return to_hex(digest.data(), digest.size());
}

std::string issue_token(const SharedStore& store, const StoreWriter& write, const std::string& host,
                        const std::string& user, const std::string& address, WallTime now) {
  auto token = new_secret();
  write(free_token_slot(store, host, now), {{"digest", digest_of_token(token)},
                                            {"user", user},
                                            {"address", address},
                                            {"until", static_cast<std::uint64_t>(now.seconds + token_seconds)}});
  return token;
}

std::optional<std::string> owner_of_token(const SharedStore& store, std::string_view token, WallTime now) {
  const auto digest = digest_of_token(token);
  for (const auto& name : store.names(token_prefix)) {
    const auto& entry = store.get(std::string(token_prefix) + name);
    const auto known = resmgr::text_of(entry, "digest");
    if (known.size() == digest.size() && sodium_memcmp(known.data(), digest.data(), digest.size()) == 0 &&
        now.seconds < expiry_of(entry))
      return resmgr::text_of(entry, "user");
  }
  return std::nullopt;
}

std::map<std::string, LoginToken> list_tokens(const SharedStore& store, WallTime now) {
  std::map<std::string, LoginToken> out;
  for (const auto& name : store.names(token_prefix))
    if (auto token = decode<LoginToken>(store.get(std::string(token_prefix) + name)); now.seconds < token.until)
      out[name] = std::move(token);
  return out;
}

bool revoke_tokens(const SharedStore& store, const StoreWriter& write, const std::string& name) {
  bool found = name == "all";
  for (const auto& one : store.names(token_prefix)) {
    if (name != "all" && name != one) continue;
    write(std::string(token_prefix) + one, nullptr);
    found = true;
  }
  return found;
}

}  // namespace relevo::cli::hostd
