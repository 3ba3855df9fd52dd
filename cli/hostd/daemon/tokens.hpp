// Login tokens for the original pcs client. A token is a random string, and the shared data holds only its digest.
// Pure, except that it generates random bytes.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "cli/hostd/daemon/shared_store.hpp"
#include "cli/hostd/protocol/messages.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::hostd {

/// Sets an entry of the shared data, like SharedData::write().
using StoreWriter = std::function<void(const std::string& name, nlohmann::json value)>;

/// Returns the BLAKE2b digest of a token in hexadecimal.
[[nodiscard]] std::string digest_of_token(std::string_view token);
/// Issues a token that is valid for 90 days. `host` is the issuing host, and `address` is the client's address.
[[nodiscard]] std::string issue_token(const SharedStore& store, const StoreWriter& write, const std::string& host,
                                      const std::string& user, const std::string& address, WallTime now);
/// Returns the user of a token, or nothing if the token is unknown, expired or revoked.
[[nodiscard]] std::optional<std::string> owner_of_token(const SharedStore& store, std::string_view token, WallTime now);
/// Returns the valid tokens, by name.
[[nodiscard]] std::map<std::string, LoginToken> list_tokens(const SharedStore& store, WallTime now);
/// Revokes the named token, or all tokens if `name` is `all`. Returns false if the named token does not exist.
bool revoke_tokens(const SharedStore& store, const StoreWriter& write, const std::string& name);

}  // namespace relevo::cli::hostd
