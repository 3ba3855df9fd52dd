// Parses and formats the name of a resource instance. The instance of a clone is named `ID:N`, such as `db:1`.
// Every other instance has the ID of its resource as its name.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

namespace relevo::model {

/// The two parts of `ID:N`. The ID refers to the text that was parsed, so that text must outlive this value.
struct InstanceName {
  std::string_view primitive;           ///< The ID in the configuration. For a cloned group, it is the group's ID.
  std::optional<std::uint32_t> number;  ///< Absent if the name has no instance number.

  /// Compares both parts.
  friend bool operator==(const InstanceName&, const InstanceName&) = default;
};

/// Splits `db:1` into `db` and 1. The number is the decimal digits after the last colon.
/// A name that does not end in such a number, such as `db` or `db:x`, is an ID as a whole.
[[nodiscard]] inline InstanceName parse_instance_name(std::string_view name) {
  const auto colon = name.rfind(':');
  if (colon == std::string_view::npos) return {name, std::nullopt};
  const auto digits = name.substr(colon + 1);
  std::uint32_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error != std::errc() || end != digits.data() + digits.size()) return {name, std::nullopt};
  return {name.substr(0, colon), number};
}

/// Returns `ID:N`, or the ID alone if there is no number.
[[nodiscard]] inline std::string format_instance_name(std::string_view primitive, std::optional<std::uint32_t> number) {
  std::string name(primitive);
  if (number) name.append(":").append(std::to_string(*number));
  return name;
}

/// Returns the name without its instance number: `db` for both `db:1` and `db`. The result refers to `name`.
[[nodiscard]] inline std::string_view primitive_id(std::string_view name) {
  return parse_instance_name(name).primitive;
}

/// Returns a copy of primitive_id(), for a caller that keeps the ID or needs a std::string as a key.
[[nodiscard]] inline std::string primitive_id_string(std::string_view name) { return std::string(primitive_id(name)); }

/// Returns whether the name ends in an instance number.
[[nodiscard]] inline bool has_instance_number(std::string_view name) {
  return parse_instance_name(name).number.has_value();
}

}  // namespace relevo::model
