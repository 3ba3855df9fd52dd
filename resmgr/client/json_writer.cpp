// Writes the same text as nlohmann::json::dump(). That function decodes each byte of a string as UTF-8, which would
// block the main loop for too long when the string is a large CIB.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "resmgr/client/protocol.hpp"

namespace relevo::resmgr {
namespace {

std::string dump_json(const nlohmann::json& value) {
  return value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

void append_json_string(std::string& out, std::string_view text) {
  const auto is_ascii = [](unsigned char c) { return c < 0x80; };
  const auto is_plain = [&](unsigned char c) { return c >= ' ' && is_ascii(c) && c != '"' && c != '\\'; };
  out.reserve(out.size() + text.size() + text.size() / 4);
  out += '"';
  while (!text.empty()) {
    auto length = static_cast<std::size_t>(std::ranges::find_if_not(text, is_plain) - text.begin());
    if (length > 0) {
      out.append(text, 0, length);
    } else if (text.front() == '"' || text.front() == '\n') {
      length = 1;
      out += '\\';
      out += text.front() == '"' ? '"' : 'n';
    } else {
      // An ASCII byte is never part of a longer UTF-8 sequence, so the library can encode this piece separately.
      length = static_cast<std::size_t>(std::find_if(text.begin() + 1, text.end(), is_ascii) - text.begin());
      const auto quoted = dump_json(text.substr(0, length));
      out.append(quoted, 1, quoted.size() - 2);
    }
    text.remove_prefix(length);
  }
  out += '"';
}

void append_json(std::string& out, const nlohmann::json& value) {
  if (value.is_string()) {
    append_json_string(out, value.get_ref<const std::string&>());
  } else if (value.is_object() && !value.empty()) {
    for (auto member = value.begin(); member != value.end(); ++member) {
      out += member == value.begin() ? '{' : ',';
      append_json_string(out, member.key());
      out += ':';
      append_json(out, member.value());
    }
    out += '}';
  } else {
    out += dump_json(value);
  }
}

}  // namespace

std::string write_json(const nlohmann::json& value) {
  std::string out;
  append_json(out, value);
  return out;
}

}  // namespace relevo::resmgr
