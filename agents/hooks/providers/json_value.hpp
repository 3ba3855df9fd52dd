// Read access to JSON of an unknown shape.
#pragma once

#include <cstdint>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

namespace relevo::hooks {

/// A part of a document. A missing value or a value of another type reads as empty, 0 or false.
class JsonValue {
 public:
  /// Parses a document. Invalid text gives a missing value.
  explicit JsonValue(std::string_view text);

  /// Returns a member of an object.
  [[nodiscard]] JsonValue operator[](const std::string& key) const;
  /// Returns the elements of an array.
  [[nodiscard]] std::vector<JsonValue> items() const;
  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::uint64_t number() const;
  [[nodiscard]] bool is_true() const;
  [[nodiscard]] bool is_array() const;
  [[nodiscard]] bool is_object() const;
  /// Returns false for a missing value.
  [[nodiscard]] bool is_null() const;

 private:
  JsonValue(const JsonValue& parent, const nlohmann::json* part) : value_(parent.value_, part) {}

  /// Shares the document. A copy of deeply nested JSON could overflow the stack.
  std::shared_ptr<const nlohmann::json> value_;
};

}  // namespace relevo::hooks
