// Web UI sessions. A session is an encrypted cookie that every host can decrypt. No host has to store it, so it
// survives a failover of the virtual IP. Pure: the caller supplies the time and the random bytes.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/time.hpp"

namespace relevo::cli::hostd::api {

using SessionKey = std::array<std::uint8_t, 32>;
using SessionNonce = std::array<std::uint8_t, 24>;

/// The content of a session cookie.
struct Session {
  std::string user;
  std::string id;  ///< the session ID, which is random for each login
  /// The digest of the key that the web UI sends in `X-Relevo-Key`. A cookie alone is not sufficient, because browsers
  /// send it to every port of a host.
  std::string key_digest;
  WallTime password_entered_at;  ///< when the password was last entered
  WallTime change_until;         ///< after this time, the session is read-only; user activity extends it
  WallTime expires_at;           ///< when the session expires
  bool operator==(const Session&) const = default;
};

/// Parses the session key from its hexadecimal form in the shared data. Returns nothing if it is invalid.
[[nodiscard]] std::optional<SessionKey> read_key(std::string_view hex);

/// Returns the value for Session::key_digest.
[[nodiscard]] std::string digest_of(std::string_view page_key);
/// Encrypts and authenticates a session, and returns the cookie value. `nonce` must be new for each call.
[[nodiscard]] std::string encrypt_session(const Session& session, const SessionKey& key, const SessionNonce& nonce);
/// Decrypts a cookie value. Returns nothing if it was modified, if `page_key` does not match, or if the session has
/// expired.
[[nodiscard]] std::optional<Session> decrypt_session(std::string_view encrypted, std::string_view page_key,
                                                     const SessionKey& key, WallTime now);

/// Returns the value of a Set-Cookie header: `__Host-relevo=...; Secure; ...`. An empty `encrypted` deletes the cookie.
[[nodiscard]] std::string set_cookie(const std::string& encrypted);
/// Returns the session cookie from a Cookie header, or an empty value if it is missing.
[[nodiscard]] std::string_view find_cookie(std::string_view header);

}  // namespace relevo::cli::hostd::api
