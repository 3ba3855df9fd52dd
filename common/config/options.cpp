// The checks of values against the option table; see options.hpp. The table itself: option_rows.cpp.
#include "common/config/options.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/option_rows.hpp"
#include "common/message/codes/config.hpp"

namespace relevo::config {
namespace {

UserMessage allowed(const OptionRow& row) {
  switch (row.kind) {
    case Kind::boolean:
      return msg::config::allowed_boolean();
    case Kind::text:
      return msg::config::allowed_text();
    case Kind::word:
      return msg::config::allowed_word();
    case Kind::choice:
      return verbatim(join(split(row.choices, '|'), ", "));
    case Kind::number: break;
    case Kind::milliseconds:
      return msg::config::allowed_milliseconds(row.low, row.high);
  }
  if (row.low == row.high) return message_argument(row.low);
  return msg::config::allowed_number(row.low, row.high);
}

bool fits(const OptionRow& row, std::string_view value) {
  switch (row.kind) {
    case Kind::text: return true;
    case Kind::word:
      return value.find_first_of(" \t") == std::string_view::npos;
    case Kind::boolean: return parse_bool(value).has_value();
    case Kind::choice: {
      const auto words = split(row.choices, '|');
      return std::find(words.begin(), words.end(), value) != words.end();
    }
    case Kind::number:
    case Kind::milliseconds: break;
  }
  const auto n = parse_int(value);
  return n && *n >= row.low && *n <= row.high;
}

}  // namespace

const std::vector<OptionRow>& option_table() {
  static const std::vector<OptionRow> table = make_option_rows();
  return table;
}

const OptionRow* find_option(std::string_view section, std::string_view key) {
  const auto is_of = [key](const OptionRow& row) {
    return row.key == key || (row.key.ends_with('_') && key.starts_with(row.key) && key.size() > row.key.size());
  };
  for (const auto& row : option_table())
    if (row.section == section && is_of(row)) return &row;
  return nullptr;
}

Status check_value(const OptionRow& row, const Entry& entry, std::string_view file) {
  if (row.use == Use::refused)
    return fail(ErrorKind::unsupported, msg::config::key_unsupported(file, entry.line, row.key, row.section, row.why));
  if (fits(row, entry.value)) return {};
  const auto invalid =
      msg::config::invalid_value(file, entry.line, entry.value.substr(0, 60), row.key, row.section, allowed(row));
  const auto hint = entry.value.find('#') == std::string::npos ? UserMessage() : msg::config::comment_needs_own_line();
  return fail(ErrorKind::invalid, join_messages({invalid, row.why, hint}, "; "));
}

const OptionRow* find_raw_option(std::string_view raw_key) {
  const auto dot = raw_key.rfind('.');
  if (dot == std::string_view::npos) return nullptr;
  auto section = raw_key.substr(0, dot);
  // totem.interface.0 and nodelist.node.12: the number is no part of the section's path.
  const auto last = section.rfind('.');
  if (last != std::string_view::npos && parse_uint(section.substr(last + 1))) section = section.substr(0, last);
  return find_option(section, raw_key.substr(dot + 1));
}

std::span<const std::string_view> known_sections() {
  static constexpr std::string_view known[] = {"totem",
                                               "totem.interface",
                                               "totem.interface.member",
                                               "nodelist",
                                               "nodelist.node",
                                               "quorum",
                                               "quorum.device",
                                               "quorum.device.net",
                                               "quorum.device.witness",
                                               "quorum.device.heuristics",
                                               "logging",
                                               "logging.logger_subsys",
                                               "logging.logging_daemon",
                                               "system",
                                               "fencing",
                                               "resources",
                                               "uidgid"};
  return known;
}

bool is_known_section(std::string_view path) {
  const auto known = known_sections();
  return std::find(known.begin(), known.end(), path) != known.end();
}

bool is_old_section(std::string_view path) {
  return path == "amf" || path == "service" || path == "aisexec" || path == "corosync";
}

}  // namespace relevo::config
