// Converts the daemon's cmap reports into C values, and compares them.
#include "membership/corosync/key_map.hpp"

#include <charconv>
#include <cstring>
#include <nlohmann/json.hpp>

#include "common/message/parse_json.hpp"

namespace relevo::corosync {
namespace {

Value string_value(std::string_view text) {
  Value value{ValueType::str, to_bytes(text)};
  value.bytes.push_back(0);
  return value;
}

template <class Number>
Value number_value(ValueType type, const std::string& text) {
  Number number{};
  const auto* last = text.data() + text.size();
  if (const auto [end, error] = std::from_chars(text.data(), last, number); error != std::errc{} || end != last)
    return string_value(text);
  Value value{type, Bytes(sizeof number)};
  std::memcpy(value.bytes.data(), &number, sizeof number);
  return value;
}

Value value_of(std::string_view type, const std::string& text) {
  if (type == "i8") return number_value<std::int8_t>(ValueType::i8, text);
  if (type == "u8") return number_value<std::uint8_t>(ValueType::u8, text);
  if (type == "i16") return number_value<std::int16_t>(ValueType::i16, text);
  if (type == "u16") return number_value<std::uint16_t>(ValueType::u16, text);
  if (type == "i32") return number_value<std::int32_t>(ValueType::i32, text);
  if (type == "u32") return number_value<std::uint32_t>(ValueType::u32, text);
  if (type == "i64") return number_value<std::int64_t>(ValueType::i64, text);
  if (type == "u64") return number_value<std::uint64_t>(ValueType::u64, text);
  if (type == "flt") return number_value<float>(ValueType::flt, text);
  if (type == "dbl") return number_value<double>(ValueType::dbl, text);
  return string_value(text);
}

}  // namespace

std::optional<KeyMap> parse_key_map(std::string_view report) {
  const auto document = parse_json(report);
  if (!document.is_object()) return std::nullopt;
  KeyMap map;
  for (const auto& [key, entry] : document.items()) {
    const auto type = entry.find("type"), text = entry.find("value");
    if (type == entry.end() || text == entry.end() || !type->is_string() || !text->is_string()) return std::nullopt;
    map.emplace(key, value_of(type->get<std::string>(), text->get<std::string>()));
  }
  return map;
}

std::vector<KeyChange> changes_between(const KeyMap& before, const KeyMap& after) {
  std::vector<KeyChange> changes;
  for (const auto& [key, value] : after) {
    const auto old = before.find(key);
    if (old == before.end())
      changes.push_back({key, std::nullopt, value});
    else if (old->second != value)
      changes.push_back({key, old->second, value});
  }
  for (const auto& [key, value] : before)
    if (!after.contains(key)) changes.push_back({key, value, std::nullopt});
  return changes;
}

}  // namespace relevo::corosync
