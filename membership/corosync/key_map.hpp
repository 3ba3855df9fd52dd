// The typed keys of libcmap, and the changes between two states of them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"

namespace relevo::corosync {

/// The numbers are those of cmap_value_types_t.
enum class ValueType : std::uint8_t { i8 = 1, u8, i16, u16, i32, u32, i64, u64, flt, dbl, str };

/// A value as a C program stores it. A string includes its final NUL byte.
struct Value {
  ValueType type = ValueType::str;
  Bytes bytes;
  bool operator==(const Value&) const = default;
};

/// The order of the map keeps the keys of each node together.
using KeyMap = std::map<std::string, Value, std::less<>>;

/// Reads the report `cmap` or `cmap-stats` of the membership daemon. A number that does not fit its type stays a
/// string.
[[nodiscard]] std::optional<KeyMap> parse_key_map(std::string_view report);

/// A key that was added, changed or removed.
struct KeyChange {
  std::string key;
  std::optional<Value> before, after;
  bool operator==(const KeyChange&) const = default;
};
/// Returns the additions and changes in the order of their keys, and then the removals.
[[nodiscard]] std::vector<KeyChange> changes_between(const KeyMap& before, const KeyMap& after);

}  // namespace relevo::corosync
