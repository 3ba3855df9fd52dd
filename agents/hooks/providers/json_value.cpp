// Read access to JSON of an unknown shape.
#include "agents/hooks/providers/json_value.hpp"

#include <nlohmann/json.hpp>

#include "common/message/parse_json.hpp"

namespace relevo::hooks {

JsonValue::JsonValue(std::string_view text) : value_(std::make_shared<nlohmann::json>(parse_json(text))) {}

JsonValue JsonValue::operator[](const std::string& key) const {
  return {*this, is_object() && value_->contains(key) ? &value_->at(key) : nullptr};
}

std::vector<JsonValue> JsonValue::items() const {
  std::vector<JsonValue> result;
  if (is_array())
    for (const auto& item : *value_) result.push_back({*this, &item});
  return result;
}

std::string JsonValue::text() const { return value_ && value_->is_string() ? value_->get<std::string>() : ""; }
std::uint64_t JsonValue::number() const {
  return value_ && value_->is_number_unsigned() ? value_->get<std::uint64_t>() : 0;
}
bool JsonValue::is_true() const { return value_ && value_->is_boolean() && value_->get<bool>(); }
bool JsonValue::is_array() const { return value_ && value_->is_array(); }
bool JsonValue::is_object() const { return value_ && value_->is_object(); }
bool JsonValue::is_null() const { return value_ && value_->is_null(); }

}  // namespace relevo::hooks
