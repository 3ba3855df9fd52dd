// Converts the requests and answers of host operations to and from JSON.
//
// Decoding accepts any input. A member that is missing or has another type keeps its default value, and an unknown
// member is ignored. Two releases can therefore exchange a type to which one of them has added a member.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/protocol/stored_message.hpp"

/// Lists the members of a type that are sent. Their names are the names on the wire, without a trailing underscore.
/// A type can have only one UserMessage. A type that needs more control defines to_wire() and from_wire() instead.
#define RELEVO_WIRE(...)                                       \
  static constexpr std::string_view wire_names = #__VA_ARGS__; \
  auto wire_members() { return std::tie(__VA_ARGS__); }        \
  auto wire_members() const { return std::tie(__VA_ARGS__); }

namespace relevo::cli::hostd {

/// Removes the first name from the list that RELEVO_WIRE has stored, and returns it.
[[nodiscard]] std::string take_wire_name(std::string_view& names);

template <class T>
concept IsOptional = std::same_as<T, std::optional<typename T::value_type>>;
template <class T>
concept IsList = std::same_as<T, std::vector<typename T::value_type>>;
template <class T>
concept IsMap = requires { typename T::mapped_type; };

/// Returns `value` as JSON. An empty optional member and a null member are left out.
template <class T>
[[nodiscard]] nlohmann::json encode(const T& value) {
  if constexpr (requires { to_wire(value); }) {
    return to_wire(value);
  } else if constexpr (requires { T::wire_names; }) {
    auto object = nlohmann::json::object();
    auto names = T::wire_names;
    [[maybe_unused]] const auto write = [&]<class Member>(const Member& member) {
      const auto name = take_wire_name(names);
      if constexpr (std::same_as<Member, UserMessage>)
        object = protocol::with_message(std::move(object), name.c_str(), member);
      else if (auto encoded = encode(member); !encoded.is_null())
        object[name] = std::move(encoded);
    };
    std::apply([&](const auto&... members) { (write(members), ...); }, value.wire_members());
    return object;
  } else if constexpr (IsOptional<T>) {
    return value ? encode(*value) : nlohmann::json();
  } else if constexpr (IsList<T>) {
    auto list = nlohmann::json::array();
    for (const auto& item : value) list.push_back(encode(item));
    return list;
  } else if constexpr (IsMap<T>) {
    auto object = nlohmann::json::object();
    for (const auto& [key, item] : value) object[key] = encode(item);
    return object;
  } else {
    return value;
  }
}

/// Reads `out` from `in`. Returns false, and leaves `out` unchanged, if `in` has another type or is out of range.
template <class T>
bool decode_into(const nlohmann::json& in, T& out) {
  if constexpr (std::same_as<T, nlohmann::json>) {
    out = in;
  } else if constexpr (requires { from_wire(in, out); }) {
    from_wire(in, out);
  } else if constexpr (requires { T::wire_names; }) {
    if (!in.is_object()) return false;
    auto names = T::wire_names;
    [[maybe_unused]] const auto read = [&]<class Member>(Member& member) {
      const auto name = take_wire_name(names);
      if constexpr (std::same_as<Member, UserMessage>)
        member = protocol::stored_message(in, name.c_str());
      else if (const auto found = in.find(name); found != in.end())
        decode_into(*found, member);
    };
    std::apply([&](auto&... members) { (read(members), ...); }, out.wire_members());
  } else if constexpr (IsOptional<T>) {
    // A value of the wrong type must not count as absent, or the receiver would silently use its default.
    decode_into(in, out.emplace());
  } else if constexpr (IsList<T>) {
    if (!in.is_array()) return false;
    for (const auto& item : in)
      if (!decode_into(item, out.emplace_back())) out.pop_back();
  } else if constexpr (IsMap<T>) {
    if (!in.is_object()) return false;
    for (auto item = in.begin(); item != in.end(); ++item) decode_into(*item, out[item.key()]);
  } else if constexpr (std::same_as<T, std::string> || std::same_as<T, bool>) {
    if (std::same_as<T, bool> ? !in.is_boolean() : !in.is_string()) return false;
    in.get_to(out);
  } else {
    if (in.is_number_unsigned() ? !std::in_range<T>(in.get<std::uint64_t>())
                                : !in.is_number_integer() || !std::in_range<T>(in.get<std::int64_t>()))
      return false;
    in.get_to(out);
  }
  return true;
}

/// Returns the value that `in` encodes, or the default value.
template <class T>
[[nodiscard]] T decode(const nlohmann::json& in) {
  T value{};
  decode_into(in, value);
  return value;
}

}  // namespace relevo::cli::hostd
