// Join tokens (invitations), with which a host becomes trusted without sending a password. A token is valid once, for
// 10 minutes. Pure, except that it generates random bytes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::cli::hostd {

/// The content of a join token: the name, address and public key of the inviting host, and a one-time secret.
struct JoinToken {
  std::string name, address;
  std::uint16_t port = 0;
  std::string key, secret;

  /// Returns the token as `NAME,ADDRESS,PORT,KEY,SECRET`.
  [[nodiscard]] std::string to_string() const;
  /// Parses the output of to_string(). Errors: invalid.
  static Result<JoinToken> parse(const std::string& line);
};

/// The unused tokens that this host has issued. They are kept only in memory, so a restart invalidates them.
class JoinTokenStore {
 public:
  static constexpr Duration lifetime = std::chrono::minutes(10);

  /// Issues a token and returns its secret. `address` is the address at which the joining host reaches this host.
  std::string add(const std::string& address, Instant now);
  /// Consumes a token and returns its address. Returns nothing if the secret is unknown, used or expired.
  std::optional<std::string> consume(const std::string& secret, Instant now);

 private:
  struct Pending {
    std::string address;
    Instant expires_at;
  };
  std::map<std::string, Pending> pending_;  ///< by the secret's digest
};

}  // namespace relevo::cli::hostd
