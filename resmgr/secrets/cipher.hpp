// Encrypts and decrypts the values of secret parameters. See docs/internals/secrets.md.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::secrets {

inline constexpr std::size_t max_value_bytes = 64U << 10;

/// A key is a text of hexadecimal digits: 8 for its generation, and 64 random ones. The last key is the newest.
using Keys = std::set<std::string>;
using KeyMaterial = std::array<std::uint8_t, 32>;

/// Returns a key that is newer than all of `existing`.
[[nodiscard]] std::string make_key(const Keys& existing, const KeyMaterial& random);
/// Returns whether the text has the form of a key.
[[nodiscard]] bool is_key(std::string_view text);
/// Returns the public name of a key, which is also its checksum.
[[nodiscard]] std::string key_id(std::string_view key);

/// Errors: invalid, if the value is empty, is longer than max_value_bytes or contains a null byte.
Status check_value(std::string_view value);
/// Encrypts a value for one parameter of one primitive. Equal arguments give equal results. Errors: see check_value().
Result<std::string> encrypt(std::string_view key, std::string_view resource, std::string_view parameter,
                            std::string_view value);
/// Decrypts the result of encrypt(). Errors: not_found, if the value or its key is missing; invalid, if it is damaged.
Result<std::string> decrypt(const Keys& keys, std::string_view resource, std::string_view parameter,
                            std::string_view encrypted);

/// Returns whether any parameter needs decryption.
[[nodiscard]] bool has_secrets(const std::map<std::string, std::string>& parameters);
/// The result of substitute().
struct Substitution {
  std::vector<std::string> values;  ///< the texts to remove from the agent's output
  Status status;                    ///< the first error of decrypt()
};
/// Replaces the encrypted values in an agent's parameters. A value that cannot be decrypted becomes the placeholder.
/// `resource` may have the suffix of a clone instance.
[[nodiscard]] Substitution substitute(const Keys& keys, std::string_view resource,
                                      std::map<std::string, std::string>& parameters);

/// Returns the text with each of the values replaced by `***`.
[[nodiscard]] std::string redact(std::string text, std::vector<std::string> values);

}  // namespace relevo::secrets
