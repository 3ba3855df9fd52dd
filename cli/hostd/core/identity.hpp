// The host key, with which hosts authenticate each other, and related cryptographic functions. A host signs a value
// that is unique to the TLS connection, so a man-in-the-middle cannot relay the signature.
#pragma once

#include <string>
#include <string_view>

#include "cli/hostd/protocol/base64.hpp"
#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hostd {

/// The Ed25519 key pair of this host. It is generated at the first start, and the private key never leaves the host.
class Identity {
 public:
  /// Loads the key pair, or generates it if the file does not exist. Errors: the file is invalid, or cannot be read or
  /// written.
  static Result<Identity> load(const std::string& path);

  /// Returns the public key in base64.
  [[nodiscard]] const std::string& key() const { return public_; }
  /// Signs the TLS channel binding, and returns the signature in base64. `side` is `client` or `server`. It is signed
  /// too, so that a peer cannot reflect a signature back to its sender.
  [[nodiscard]] std::string sign(std::string_view side, BytesView binding) const;

 private:
  std::string public_, secret_;
};

/// Verifies a signature from Identity::sign() against the public key `key`.
[[nodiscard]] bool verify_signature(const std::string& key, std::string_view side, BytesView binding,
                                    const std::string& proof);
/// Returns a hash of a public key that is short enough to compare by eye: `3F2A-91BC-...`.
[[nodiscard]] std::string fingerprint(const std::string& key);
/// Returns the keyed BLAKE2b digest of `text` in base64. `secret` can have any length.
[[nodiscard]] std::string keyed_digest(const std::string& secret, const std::string& text);
/// Returns 32 random bytes in hexadecimal.
[[nodiscard]] std::string new_secret();

}  // namespace relevo::cli::hostd
