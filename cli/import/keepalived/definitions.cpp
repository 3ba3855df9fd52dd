// Expands the variables, sequences and lists of keepalived.conf.
// Source: keepalived.conf(5), "Parameter substitution", "Sequence blocks", "List blocks".
#include "cli/import/keepalived/definitions.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

// These limits bound the work for recursive definitions and very long sequences.
constexpr std::size_t max_line_length = 64U << 10;
constexpr std::size_t max_replacements = 1000;
constexpr std::size_t max_iterations = 65'536;

bool is_name_character(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

std::size_t name_end(std::string_view text, std::size_t from) {
  while (from < text.size() && is_name_character(text[from])) ++from;
  return from;
}

/// A variable reference: `${NAME}`, or `$NAME` followed by white space or the end of the line.
struct VariableReference {
  std::size_t end = 0;  ///< the index just past the reference
  std::string_view name;
  std::string_view arguments;
};

/// Parses the variable reference that starts with the `$` at index `dollar`. Returns nothing if there is none.
std::optional<VariableReference> parse_reference(std::string_view text, std::size_t dollar) {
  const bool braced = dollar + 1 < text.size() && text[dollar + 1] == '{';
  const auto begin = dollar + (braced ? 2 : 1);
  const auto end = name_end(text, begin);
  if (end == begin) return std::nullopt;
  const auto name = text.substr(begin, end - begin);
  if (braced) {
    const auto close = text.find('}', end);
    if (close == std::string_view::npos || (close != end && text[end] != ' ')) return std::nullopt;
    return VariableReference{close + 1, name, text.substr(end, close - end)};
  }
  if (end < text.size() && std::isspace(static_cast<unsigned char>(text[end])) == 0) return std::nullopt;
  return VariableReference{end, name, {}};
}

/// Parses a number in a sequence: decimal, or hexadecimal with the prefix `0x`, with an optional minus sign.
std::optional<std::int64_t> sequence_number(std::string_view text) {
  const bool is_negative = !text.empty() && text[0] == '-';
  if (is_negative) text.remove_prefix(1);
  const bool is_hex = text.starts_with("0x");
  if (is_hex) text.remove_prefix(2);
  std::int32_t number = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number, is_hex ? 16 : 10);
  if (read.ec != std::errc() || read.ptr != text.data() + text.size() || number < 0) return std::nullopt;
  return is_negative ? -std::int64_t{number} : std::int64_t{number};
}

/// Splits at commas outside of braces.
std::vector<std::string> arguments_of(std::string_view text) {
  std::vector<std::string> parts(1);
  int depth = 0;
  for (const char c : text) {
    depth += c == '{' ? 1 : c == '}' ? -1 : 0;
    if (c == ',' && depth == 0)
      parts.emplace_back();
    else
      parts.back() += c;
  }
  for (auto& part : parts) part = std::string(trim(part));
  return parts;
}

/// Returns the elements of a tuple such as `{a, b}`. Text without braces is a tuple of one element.
std::vector<std::string> tuple_of(std::string_view text) {
  if (text.size() < 2 || text.front() != '{' || text.back() != '}') return {std::string(text)};
  return arguments_of(text.substr(1, text.size() - 2));
}

/// Fills `repetition` from the arguments of `~SEQ(name, [start, [step,]] end)`.
/// `is_hex` selects hexadecimal output, for `~SEQx`.
Status fill_sequence(Repetition& repetition, const std::vector<std::string>& arguments, bool is_hex) {
  std::vector<std::int64_t> numbers;
  for (std::size_t i = 1; i < arguments.size(); ++i) {
    const auto number = sequence_number(arguments[i]);
    if (!number) return fail(ErrorKind::invalid, msg::keepalived::invalid_sequence_number(arguments[i]));
    numbers.push_back(*number);
  }
  if (numbers.empty() || numbers.size() > 3) return fail(ErrorKind::invalid, msg::keepalived::invalid_sequence());
  const auto end = numbers.back();
  const auto start = numbers.size() > 1 ? numbers[0] : (end < 0 ? -1 : 1);
  const auto step = numbers.size() > 2 ? numbers[1] : (end < start ? -1 : 1);
  if (step == 0) return fail(ErrorKind::invalid, msg::keepalived::sequence_step_zero());
  repetition.names = {arguments[0]};
  for (auto at = start; step > 0 ? at <= end : at >= end; at += step) {
    if (repetition.iterations.size() == max_iterations)
      return fail(ErrorKind::invalid, msg::keepalived::sequence_too_long());
    repetition.iterations.push_back({is_hex ? fmt::format("{:x}", at) : fmt::format("{}", at)});
  }
  return {};
}

}  // namespace

bool Definitions::try_define(std::string_view line) {
  if (line.empty() || line[0] != '$') return false;
  const auto end = name_end(line, 1);
  if (end == 1 || end >= line.size() || line[end] != '=') return false;
  set(std::string(line.substr(1, end - 1)), std::string(trim(line.substr(end + 1))));
  return true;
}

std::optional<std::string> Definitions::multiline_value(std::string_view line) const {
  if (line.empty() || line[0] != '$') return std::nullopt;
  const auto found = parse_reference(line, 0);
  if (!found || found->end != line.size()) return std::nullopt;
  const auto value = values_.find(found->name);
  if (value == values_.end() || value->second.find('\n') == std::string::npos) return std::nullopt;
  return value->second;
}

Result<std::string> Definitions::expand(std::string line) const {
  std::size_t replacements = 0;
  for (auto at = line.find('$'); at != std::string::npos; at = line.find('$', at)) {
    const auto found = parse_reference(line, at);
    if (found && (found->name == "_RANDOM" || found->name == "_ENV"))
      return fail(ErrorKind::invalid, msg::keepalived::runtime_variable(found->name));
    const auto value = found ? values_.find(found->name) : values_.end();
    if (value == values_.end()) {
      ++at;
      continue;
    }
    const auto text = value->second;
    line.replace(at, found->end - at, text);
    // The inserted value is scanned again, so a recursive definition would expand forever without these limits.
    if (++replacements > max_replacements || line.size() > max_line_length)
      return fail(ErrorKind::invalid, msg::keepalived::variable_expansion_limit());
  }
  return line;
}

Result<std::optional<Repetition>> read_repetition(std::string_view line) {
  const bool is_list = line.starts_with("~LST("), is_hex = line.starts_with("~SEQx(");
  if (!is_list && !is_hex && !line.starts_with("~SEQ(")) return std::nullopt;
  const auto open = line.find('('), close = line.find(')');
  if (close == std::string_view::npos) return fail(ErrorKind::invalid, msg::keepalived::unclosed_list());
  const auto arguments = arguments_of(line.substr(open + 1, close - open - 1));
  Repetition repetition;
  repetition.rest = std::string(trim(line.substr(close + 1)));
  if (!is_list) {
    if (const auto filled = fill_sequence(repetition, arguments, is_hex); !filled) return pass(filled.error());
    return repetition;
  }
  repetition.names = tuple_of(arguments[0]);
  for (std::size_t i = 1; i < arguments.size(); ++i) {
    auto values = tuple_of(arguments[i]);
    if (values.size() != repetition.names.size())
      return fail(ErrorKind::invalid, msg::keepalived::list_value_count(arguments[i]));
    repetition.iterations.push_back(std::move(values));
  }
  return repetition;
}

}  // namespace relevo::cli::keepalived
