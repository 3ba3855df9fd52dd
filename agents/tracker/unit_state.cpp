// Encodes one D-Bus method call, Properties.Get for a unit's ActiveState, and decodes its reply.
#include "agents/tracker/unit_state.hpp"

#include <fmt/format.h>

#include <cctype>
#include <cstdint>

namespace relevo::agents::tracker {
namespace {

constexpr std::size_t fixed_header_size =
    16;  // the message header, up to and including the length of the header fields
constexpr char method_call = 1, method_return = 2, little_endian = 'l', big_endian = 'B';

/// Encodes a 32-bit number in little-endian byte order.
std::string encode_uint32(std::uint32_t value) {
  std::string out;
  for (int i = 0; i < 4; ++i) out += static_cast<char>(value >> (8 * i) & 0xFF);
  return out;
}

std::uint32_t decode_uint32(std::string_view text, std::size_t at, char byte_order) {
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
  text += encode_uint32(static_cast<std::uint32_t>(value.size())) + value + '\0';
}

/// Appends a header field: its code, the signature of its variant, and the value.
void add_field(std::string& fields, char code, char type, const std::string& value) {
  align(fields, 8);
  fields += {code, 1, type, '\0'};
  if (type == 'g')
    fields += static_cast<char>(value.size()) + value + '\0';
  else
    add_string(fields, value);
}

/// Escapes a unit name for an object path. Each byte that is not a letter or digit becomes `_XX`, as does a leading
/// digit.
std::string escape_unit_name(const std::string& unit) {
  std::string out;
  for (const char c : unit) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain = byte < 0x80 && (std::isalpha(byte) != 0 || (std::isdigit(byte) != 0 && !out.empty()));
    out += is_plain ? std::string(1, c) : fmt::format("_{:02x}", byte);
  }
  return out;
}

}  // namespace

std::string active_state_request(const std::string& unit) {
  std::string body, fields;
  add_string(body, "org.freedesktop.systemd1.Unit");
  add_string(body, "ActiveState");
  // The codes of the header fields are 1 PATH, 2 INTERFACE, 3 MEMBER and 8 SIGNATURE.
  add_field(fields, 1, 'o', "/org/freedesktop/systemd1/unit/" + escape_unit_name(unit));
  add_field(fields, 2, 's', "org.freedesktop.DBus.Properties");
  add_field(fields, 3, 's', "Get");
  add_field(fields, 8, 'g', "ss");
  // The header: byte order, message type, flags, protocol version, body length, serial number, length of the fields.
  std::string message = {little_endian, method_call, 0, 1};
  message += encode_uint32(static_cast<std::uint32_t>(body.size())) + encode_uint32(1) +
             encode_uint32(static_cast<std::uint32_t>(fields.size())) + fields;
  align(message, 8);
  return message + body;
}

std::optional<std::string> parse_active_state(std::string_view reply) {
  const auto line = reply.find("\r\n");
  if (line == std::string_view::npos) return std::nullopt;
  if (!reply.starts_with("OK")) return "";
  reply.remove_prefix(line + 2);
  // systemd sends signals on this socket without a subscription. They are skipped until the reply arrives.
  while (reply.size() >= fixed_header_size) {
    const char order = reply[0];  // systemd answers in the byte order of its host
    if (order != little_endian && order != big_endian) return "";
    const std::size_t body = fixed_header_size + (decode_uint32(reply, 12, order) + std::size_t{7}) / 8 * 8;
    const auto size = body + decode_uint32(reply, 4, order);
    if (reply.size() < size) return std::nullopt;
    const auto text = reply.substr(body, size - body);
    // The body is a variant: the signature `s` padded to 4 bytes, the length of the string, and the string.
    if (reply[1] == method_return)
      return text.size() < 8 || text.substr(0, 2) != "\1s" ? ""
                                                           : std::string(text.substr(8, decode_uint32(text, 4, order)));
    if (reply[1] == method_return + 1) return "";  // an error reply
    reply.remove_prefix(size);
  }
  return std::nullopt;
}

}  // namespace relevo::agents::tracker
