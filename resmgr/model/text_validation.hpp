// Validates the names and values that users, programs and agents supply, so that every tool can read them back.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::model {

/// The maximum length in bytes of the name of a node, a resource or an attribute.
inline constexpr std::size_t max_name_bytes = 4096;
/// The maximum length in bytes of the value of a transient attribute.
inline constexpr std::size_t max_value_bytes = 64U << 10;

/// Checks that a name is 1 to max_name_bytes bytes of UTF-8 without control characters.
/// `what` is the subject of the error message, such as `msg::model::attribute_name()`. Errors: invalid.
Status check_name(const UserMessage& what, std::string_view name);
/// Checks that a value is at most max_value_bytes bytes of UTF-8. It may be empty and may contain line breaks and tabs.
/// Errors: invalid.
Status check_value(const UserMessage& what, std::string_view value);

/// Replaces each byte that the XML parser would reject with `?`. Text from the first release may contain such bytes.
[[nodiscard]] std::string replace_invalid_bytes(std::string text);

}  // namespace relevo::model
