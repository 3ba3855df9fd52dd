// The only file that uses libyaml. The library handles byte order marks, UTF-16 and CRLF.
#include "resmgr/manifest/yaml.hpp"

#include <yaml.h>

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/parse.hpp"
#include "resmgr/manifest/manifest.hpp"

namespace relevo::manifest {
namespace {

constexpr std::string_view no_break_space = "\xC2\xA0";

/// Returns the first line up to `last` that is indented with a tab or a no-break space. libyaml names neither.
std::optional<std::size_t> misindented_line(std::string_view text, std::size_t last) {
  for (std::size_t number = 1; number <= last && !text.empty(); ++number) {
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    // A tab is valid in some places, such as the indentation of JSON, so it counts only on the line of the error.
    if (text.starts_with(no_break_space) || (number == last && text.starts_with('\t'))) return number;
    text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
  }
  return std::nullopt;
}

/// Returns whether YAML reads this text as null unless it is quoted.
bool is_null_word(std::string_view text) { return text == "null" || text == "Null" || text == "NULL" || text == "~"; }

bool is_ascii_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// Returns whether every YAML library reads the unquoted text as text. Libraries differ in their numbers and dates, so
/// the function accepts a few forms instead of rejecting many.
bool is_always_text(std::string_view text) {
  if (text.empty()) return false;
  const auto is_one_of = [](std::string_view word, std::initializer_list<std::string_view> known) {
    return std::ranges::any_of(known, [&](std::string_view one) { return equals_ignoring_case(word, one); });
  };
  constexpr std::string_view digits = "0123456789";
  // A YAML 1.2 library may read an exponent without a mantissa as a number.
  if (text.find_first_not_of("eE+-0123456789") == std::string_view::npos)
    return text.size() == 1 && is_ascii_letter(text[0]);
  if (is_ascii_letter(text[0]) || text[0] == '/')
    return !is_one_of(text, {"y", "n", "yes", "no", "on", "off", "true", "false", "null"});
  const auto unit = text.substr(std::min(text.find_first_not_of(digits), text.size()));
  const bool is_duration = unit.size() < text.size() && is_one_of(unit, {"ms", "s", "sec", "m", "min", "h"});
  const bool is_ipv4_address = text.find_first_not_of("0123456789.") == std::string_view::npos &&
                               std::ranges::count(text, '.') == 3 && text[0] != '.';
  return is_duration || is_ipv4_address || text == "-INFINITY";
}

/// Returns whether the text has a character that only YAML 1.1 treats as a line break.
bool has_unicode_line_break(std::string_view text) {
  return std::ranges::any_of(std::initializer_list<std::string_view>{"\xC2\x85", "\xE2\x80\xA8", "\xE2\x80\xA9"},
                             [&](std::string_view one) { return text.find(one) != std::string_view::npos; });
}

/// Returns the value of the escape `\uXXXX` at the start of `text`, or 0.
unsigned utf16_escape(std::string_view text) {
  unsigned unit = 0;
  const std::string escape(text.substr(0, 6));
  const bool is_escape = escape.size() == 6 && escape.starts_with("\\u") &&
                         std::from_chars(escape.data() + 2, escape.data() + 6, unit, 16).ptr == escape.data() + 6;
  return is_escape ? unit : 0;
}

/// JSON escapes a character above U+FFFF as a surrogate pair, which libyaml rejects. This function converts each pair
/// in a JSON document to the escape of YAML. It leaves other documents unchanged.
std::string without_surrogate_pairs(std::string_view text) {
  const auto start = text.find_first_not_of(" \t\r\n\xEF\xBB\xBF");
  if (start == std::string_view::npos || text[start] != '{') return std::string(text);
  std::string out;
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (!is_quoted && (c == '\'' || c == '#' || c == '\\')) return std::string(text);
    if (c == '"') is_quoted = !is_quoted;
    if (c != '\\') {
      out += c;
    } else if (const auto high = utf16_escape(text.substr(at)), low = high == 0 ? 0 : utf16_escape(text.substr(at + 6));
               (high & 0xFC00U) == 0xD800 && (low & 0xFC00U) == 0xDC00) {
      out += fmt::format("\\U{:08X}", 0x10000 + ((high & 0x3FFU) << 10) + (low & 0x3FFU));
      at += 11;
    } else {
      out += text.substr(at++, 2);
    }
  }
  return out;
}

/// Makes one pass over a text, with either check_tokens() or read_document().
class YamlParser {
 public:
  YamlParser(std::string_view text, Problems& problems) : text_(text), problems_(problems) {
    const int initialized = yaml_parser_initialize(&parser_);
    RELEVO_ASSERT(initialized == 1, "libyaml is out of memory");
    yaml_parser_set_input_string(&parser_, reinterpret_cast<const yaml_char_t*>(text.empty() ? "" : text.data()),
                                 text.size());
  }
  ~YamlParser() {
    yaml_event_delete(&event_);
    yaml_parser_delete(&parser_);
  }
  YamlParser(const YamlParser&) = delete;
  YamlParser& operator=(const YamlParser&) = delete;

  /// Rejects anchors and tags before parsing, because libyaml needs quadratic time for %TAG directives.
  bool check_tokens() {
    bool is_valid = true;
    // read_document() reports syntax errors and excessive nesting.
    for (yaml_token_t token; parser_.flow_level <= max_scanned_depth && yaml_parser_scan(&parser_, &token) == 1;) {
      const auto type = token.type;
      const auto at = token.start_mark.line + 1;
      yaml_token_delete(&token);
      if (type == YAML_STREAM_END_TOKEN) break;
      if (type == YAML_ANCHOR_TOKEN || type == YAML_ALIAS_TOKEN || type == YAML_TAG_TOKEN ||
          type == YAML_TAG_DIRECTIVE_TOKEN)
        is_valid = reject(at, msg::manifest::anchor_or_tag());
    }
    return is_valid;
  }

  bool read_document(Value& root) {
    if (!advance(2)) return false;
    if (event_.type == YAML_STREAM_END_EVENT) return true;
    if (!advance() || !read_value(root, 1) || !advance(2)) return false;
    // Templates often end with a separator, which begins an empty document.
    while (event_.type != YAML_STREAM_END_EVENT) {
      const auto separator = line();
      if (!advance()) return false;
      if (event_.type != YAML_SCALAR_EVENT || event_.data.scalar.length != 0)
        return reject(separator, msg::manifest::second_document());
      if (!advance(2)) return false;
    }
    return true;
  }

 private:
  static constexpr int max_scanned_depth = static_cast<int>(max_yaml_depth);

  [[nodiscard]] std::size_t line() const { return event_.start_mark.line + 1; }

  bool reject(std::size_t at, const UserMessage& message) {
    problems_.error(at, message);
    return false;
  }

  bool advance(int events = 1) {
    for (; events > 0; --events) {
      yaml_event_delete(&event_);
      if (yaml_parser_parse(&parser_, &event_) == 1) continue;
      const std::string_view problem = parser_.problem != nullptr ? parser_.problem : "";
      if (parser_.error == YAML_READER_ERROR)
        return reject(xml::line_at(text_, parser_.problem_offset), msg::manifest::invalid_encoding(problem));
      if (const auto at = misindented_line(text_, parser_.problem_mark.line + 1);
          at && parser_.error == YAML_SCANNER_ERROR)
        return reject(*at, msg::manifest::invalid_indentation());
      const auto start = parser_.context != nullptr ? parser_.context_mark : parser_.problem_mark;
      return reject(parser_.problem_mark.line + 1, msg::manifest::invalid_yaml(problem, start.line + 1));
    }
    return true;
  }

  bool read_value(Value& value, std::size_t depth) {
    value.line = line();
    if (depth > max_yaml_depth) return reject(line(), msg::manifest::too_deep(max_yaml_depth));
    if (++values_ > max_yaml_values) return reject(line(), msg::manifest::too_many_values(max_yaml_values));
    if (event_.type == YAML_MAPPING_START_EVENT) return read_map(value, depth);
    if (event_.type == YAML_SEQUENCE_START_EVENT) return read_list(value, depth);
    if (event_.type != YAML_SCALAR_EVENT) return reject(line(), msg::manifest::anchor_or_tag());
    const auto& scalar = event_.data.scalar;
    value.text.assign(reinterpret_cast<const char*>(scalar.value), scalar.length);
    // A null keeps its text, because a key may be named `null`.
    const bool is_null = scalar.style == YAML_PLAIN_SCALAR_STYLE && (value.text.empty() || is_null_word(value.text));
    if (!is_null) value.type = Value::Type::text;
    return xml::first_bad_character(value.text) == std::string_view::npos ||
           reject(line(), msg::manifest::control_character());
  }

  bool read_list(Value& list, std::size_t depth) {
    list.type = Value::Type::list;
    while (advance()) {
      if (event_.type == YAML_SEQUENCE_END_EVENT) return true;
      if (!read_value(list.items.emplace_back(), depth + 1)) break;
    }
    return false;
  }

  bool read_map(Value& map, std::size_t depth) {
    map.type = Value::Type::map;
    std::map<std::string, std::size_t> lines;
    while (advance()) {
      if (event_.type == YAML_MAPPING_END_EVENT) return true;
      Value key, entry;
      const bool is_plain_key = event_.type == YAML_SCALAR_EVENT && event_.data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
      if (!read_value(key, depth + 1) || !advance() || !read_value(entry, depth + 1)) break;
      entry.key = key.text;
      entry.line = key.line;
      if (key.text.empty())
        problems_.error(key.line, msg::manifest::key_not_text());
      else if (is_plain_key && key.text.ends_with(no_break_space))
        problems_.error(key.line, msg::manifest::no_break_space(key.text.substr(0, key.text.find(no_break_space))));
      else if (const auto [first, is_new] = lines.emplace(key.text, key.line); !is_new)
        problems_.error(key.line, msg::manifest::duplicate_key(key.text, first->second));
      else
        map.items.push_back(std::move(entry));
    }
    return false;
  }

  std::string_view text_;
  Problems& problems_;
  yaml_parser_t parser_{};
  yaml_event_t event_{};
  std::size_t values_ = 0;
};

class YamlEmitter {
 public:
  YamlEmitter() {
    const int initialized = yaml_emitter_initialize(&emitter_);
    RELEVO_ASSERT(initialized == 1, "libyaml is out of memory");
    yaml_emitter_set_unicode(&emitter_, 1);
    yaml_emitter_set_width(&emitter_, -1);
    yaml_emitter_set_output(&emitter_, append_output, &text_);
  }
  ~YamlEmitter() { yaml_emitter_delete(&emitter_); }
  YamlEmitter(const YamlEmitter&) = delete;
  YamlEmitter& operator=(const YamlEmitter&) = delete;

  std::string format(const Value& root) {
    emit(yaml_stream_start_event_initialize(&event_, YAML_UTF8_ENCODING));
    emit(yaml_document_start_event_initialize(&event_, nullptr, nullptr, nullptr, 1));
    emit_value(root, 0);
    emit(yaml_document_end_event_initialize(&event_, 1));
    emit(yaml_stream_end_event_initialize(&event_));
    return text_;
  }

 private:
  static constexpr std::size_t max_line_length = 100;

  static int append_output(void* text, unsigned char* data, std::size_t size) {
    static_cast<std::string*>(text)->append(reinterpret_cast<const char*>(data), size);
    return 1;
  }

  /// Estimates the length of the value on one line.
  static std::size_t line_length(const Value& value) {
    auto length =
        value.key.size() + 4 + (value.text.find('\n') == std::string::npos ? value.text.size() : max_line_length);
    for (const auto& item : value.items) length += line_length(item);
    return length;
  }

  /// A CIB contains only valid UTF-8, so libyaml accepts every scalar.
  void emit(int initialized) {
    const bool is_written = initialized == 1 && yaml_emitter_emit(&emitter_, &event_) == 1;
    RELEVO_ASSERT(is_written, "libyaml has refused an event");
  }

  void emit_text(std::string text) {
    // libyaml changes to double quotes if the chosen style cannot represent the text.
    auto style =
        text.find('"') == std::string::npos ? YAML_DOUBLE_QUOTED_SCALAR_STYLE : YAML_SINGLE_QUOTED_SCALAR_STYLE;
    if (has_unicode_line_break(text))
      style = YAML_DOUBLE_QUOTED_SCALAR_STYLE;
    else if (text.find('\n') != std::string::npos)
      style = YAML_LITERAL_SCALAR_STYLE;
    else if (is_always_text(text) && !text.ends_with(no_break_space))  // the parser refuses such a key
      style = YAML_ANY_SCALAR_STYLE;
    emit(yaml_scalar_event_initialize(&event_, nullptr, nullptr, reinterpret_cast<yaml_char_t*>(text.data()),
                                      static_cast<int>(text.size()), 1, 1, style));
  }

  void emit_value(const Value& value, std::size_t depth) {
    if (value.is_text()) return emit_text(value.text);
    const bool is_one_line = depth > 1 && !value.is_multiline && 2 * depth + line_length(value) <= max_line_length;
    if (value.is_list()) {
      emit(yaml_sequence_start_event_initialize(&event_, nullptr, nullptr, 1,
                                                is_one_line ? YAML_FLOW_SEQUENCE_STYLE : YAML_BLOCK_SEQUENCE_STYLE));
      for (const auto& item : value.items) emit_value(item, depth + 1);
      return emit(yaml_sequence_end_event_initialize(&event_));
    }
    emit(yaml_mapping_start_event_initialize(&event_, nullptr, nullptr, 1,
                                             is_one_line ? YAML_FLOW_MAPPING_STYLE : YAML_BLOCK_MAPPING_STYLE));
    for (const auto& entry : value.items) {
      emit_text(entry.key);
      emit_value(entry, depth + 1);
    }
    emit(yaml_mapping_end_event_initialize(&event_));
  }

  std::string text_;
  yaml_emitter_t emitter_{};
  yaml_event_t event_{};
};

}  // namespace

const Value* Value::find(std::string_view name) const {
  const auto found = std::ranges::find(items, name, &Value::key);
  return found == items.end() ? nullptr : &*found;
}

void Value::add(std::string_view name, Value value) {
  if (value.type == Type::nothing) return;
  type = Type::map;
  value.key = name;
  items.push_back(std::move(value));
}

void Value::append(Value value) {
  type = Type::list;
  items.push_back(std::move(value));
}

std::optional<Value> parse_yaml(std::string_view text, Problems& problems) {
  if (text.size() > max_manifest_bytes) {
    problems.error(0, msg::manifest::too_large(max_manifest_bytes >> 20));
    return std::nullopt;
  }
  Value root;
  const auto yaml = without_surrogate_pairs(text);
  if (!YamlParser(yaml, problems).check_tokens() || !YamlParser(yaml, problems).read_document(root))
    return std::nullopt;
  return root;
}

void report_no_break_spaces(std::string_view text, Problems& problems) {
  if (text.size() > max_manifest_bytes) return;
  const auto pattern = fmt::format(":{}", no_break_space);
  std::size_t number = 0;
  for (const auto& line : split(text, '\n')) {
    ++number;
    const auto colon = line.find(pattern);
    if (colon == std::string::npos) continue;
    // The key is the only word between the start of the line or of a flow entry and the colon.
    const auto before = std::string_view(line).substr(0, colon);
    const auto separator = before.find_last_of("{[,");
    auto key = before.substr(separator == std::string_view::npos ? 0 : separator + 1);
    key.remove_prefix(std::min(key.find_first_not_of(" -\"'"), key.size()));
    key = key.substr(0, key.find_last_not_of("\"'") + 1);
    if (!key.empty() && key.find_first_of(" #") == std::string_view::npos &&
        xml::first_bad_character(key) == std::string_view::npos)
      problems.error(number, msg::manifest::no_break_space(key));
  }
}

std::string format_yaml(const Value& root) { return YamlEmitter().format(root); }

}  // namespace relevo::manifest
