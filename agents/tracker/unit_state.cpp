// See unit_state.hpp.
#include "agents/tracker/unit_state.hpp"

#include <fmt/format.h>

#include <cctype>
#include <cstdint>

namespace relevo::agents::tracker {
namespace {

constexpr std::size_t fixed_head = 16;  // up to and with the length of the fields
constexpr char is_call = 1, is_return = 2, little_endian = 'l', big_endian = 'B';

std::string number(std::uint32_t value) {
  std::string out;
  for (int i = 0; i < 4; ++i) out += static_cast<char>(value >> (8 * i) & 0xFF);
  return out;
}

std::uint32_t number_at(std::string_view text, std::size_t at, char byte_order) {
  std::uint32_t out = 0;
  for (std::size_t i = 0; i < 4; ++i)
    out |= std::uint32_t{static_cast<unsigned char>(text[at + i])} << (8 * (byte_order == big_endian ? 3 - i : i));
  return out;
}

void align(std::string& text, std::size_t to) {
  while (text.size() % to != 0) text += '\0';
}

void add_string(std::string& text, const std::string& value) {
  align(text, 4);
  text += number(static_cast<std::uint32_t>(value.size())) + value + '\0';
}

void add_field(std::string& fields, char code, char type, const std::string& value) {
  align(fields, 8);
  fields += {code, 1, type, '\0'};
  if (type == 'g')
    fields += static_cast<char>(value.size()) + value + '\0';
  else
    add_string(fields, value);
}

/// As part of an object's path: what is no letter or digit becomes its number.
std::string path_part(const std::string& unit) {
  std::string out;
  for (const char c : unit) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain = byte < 0x80 && (std::isalpha(byte) != 0 || (std::isdigit(byte) != 0 && !out.empty()));
    out += is_plain ? std::string(1, c) : fmt::format("_{:02x}", byte);
  }
  return out;
}

}  // namespace

std::string question_about(const std::string& unit) {
  std::string body, fields;
  add_string(body, "org.freedesktop.systemd1.Unit");
  add_string(body, "ActiveState");
  add_field(fields, 1, 'o', "/org/freedesktop/systemd1/unit/" + path_part(unit));
  add_field(fields, 2, 's', "org.freedesktop.DBus.Properties");
  add_field(fields, 3, 's', "Get");
  add_field(fields, 8, 'g', "ss");
  std::string message = {little_endian, is_call, 0, 1};
  message += number(static_cast<std::uint32_t>(body.size())) + number(1) +
             number(static_cast<std::uint32_t>(fields.size())) + fields;
  align(message, 8);
  return message + body;
}

std::optional<std::string> state_in(std::string_view answer) {
  const auto line = answer.find("\r\n");
  if (line == std::string_view::npos) return std::nullopt;
  if (!answer.starts_with("OK")) return "";
  answer.remove_prefix(line + 2);
  while (answer.size() >= fixed_head) {
    const char order = answer[0];  // systemd answers in the byte order of its host
    if (order != little_endian && order != big_endian) return "";
    const std::size_t body = fixed_head + (number_at(answer, 12, order) + std::size_t{7}) / 8 * 8;
    const auto size = body + number_at(answer, 4, order);
    if (answer.size() < size) return std::nullopt;
    const auto text = answer.substr(body, size - body);
    // The value comes with its type, `s`, and its length.
    if (answer[1] == is_return)
      return text.size() < 8 || text.substr(0, 2) != "\1s" ? ""
                                                           : std::string(text.substr(8, number_at(text, 4, order)));
    if (answer[1] == is_return + 1) return "";  // an error
    answer.remove_prefix(size);
  }
  return std::nullopt;
}

}  // namespace relevo::agents::tracker
