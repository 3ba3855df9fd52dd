// How a secret parameter is represented in the CIB and in an operation. See docs/internals/secrets.md.
#pragma once

#include <string_view>

namespace relevo::model {

/// The value of a secret parameter in the CIB.
inline constexpr std::string_view secret_placeholder = "lrm://";
/// An encrypted value starts with this text, which names the version of the format.
inline constexpr std::string_view encrypted_secret_prefix = "lrm://1/";
/// This prefix and the name of a parameter form the name of the meta attribute that holds its encrypted value.
inline constexpr std::string_view secret_attribute_prefix = "relevo-secret-";

/// Returns whether the value is the placeholder or an encrypted value. An agent can use neither.
[[nodiscard]] constexpr bool needs_decryption(std::string_view value) {
  return value == secret_placeholder || value.starts_with(encrypted_secret_prefix);
}

}  // namespace relevo::model
