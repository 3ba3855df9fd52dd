// Reads and writes the subset of YAML that manifests use: one document without anchors and tags, in which every scalar
// is text.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/manifest/problems.hpp"

namespace relevo::manifest {

inline constexpr std::size_t max_yaml_depth = 32;
inline constexpr std::size_t max_yaml_values = 500'000;

/// A YAML value. The entries of a map keep their order.
struct Value {
  /// `nothing` is a key without a value.
  enum class Type : std::uint8_t { nothing, text, list, map };

  Type type = Type::nothing;
  std::string text{};
  std::vector<Value> items{};
  std::string key{};          ///< set for an entry of a map
  std::size_t line = 0;       ///< for an entry of a map, the line of its key
  bool is_multiline = false;  ///< format each entry on its own line, even if all would fit on one

  [[nodiscard]] static Value of(std::string_view text) { return {Type::text, std::string(text)}; }
  [[nodiscard]] bool is_text() const { return type == Type::text; }
  [[nodiscard]] bool is_list() const { return type == Type::list; }
  [[nodiscard]] bool is_map() const { return type == Type::map; }
  /// Returns the entry with this key, or null.
  [[nodiscard]] const Value* find(std::string_view name) const;
  /// Appends an entry to a map. A value of type `nothing` is omitted.
  void add(std::string_view name, Value value);
  /// Appends an item to a list.
  void append(Value value);
};

/// Parses a document. Returns nothing after a syntax error. A duplicate key is reported and omitted.
[[nodiscard]] std::optional<Value> parse_yaml(std::string_view text, Problems& problems);
/// Reports each key that is followed by a no-break space. Call it only after an error, because a valid value can
/// contain the same characters.
void report_no_break_spaces(std::string_view text, Problems& problems);
/// Formats a document. A short list or map is written on one line. A key or value is quoted unless every YAML 1.1 and
/// 1.2 library reads it as text.
[[nodiscard]] std::string format_yaml(const Value& root);

}  // namespace relevo::manifest
