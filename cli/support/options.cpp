// Derives the parser's table from the declarations, and stores the parsed options by key.
#include "cli/support/options.hpp"

#include <algorithm>

#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pcs_options.hpp"

namespace relevo::cli {
namespace {

args::Option row_of(const Option& option) {
  args::Option row{.names = {}, .help = std::string(option.help)};
  const auto equals = option.synopsis.find("[=");
  if (equals != std::string_view::npos) row.value = args::Value::after_equals;
  for (auto& word : words(fmt::format("{} {}", option.synopsis.substr(0, equals), option.aliases))) {
    if (word.starts_with('-')) {
      row.names.push_back(word.substr(0, word.find(',')));
    } else {
      row.value = word.starts_with('[') && word.ends_with(']') ? args::Value::optional : args::Value::required;
      row.placeholder = std::move(word);
    }
  }
  return row;
}

UserMessage describe(const args::ParseError& error, const args::Table& table) {
  using Kind = args::ParseError::Kind;
  if (error.kind == Kind::unexpected_value) return msg::cli::flag_takes_no_value(error.name);
  if (error.kind == Kind::missing_value) return msg::cli::value_missing(error.name, table[error.option].placeholder);
  if (error.kind == Kind::ambiguous_option)
    return msg::cli::ambiguous_option(error.name.substr(2), error.candidates[0].substr(2),
                                      error.candidates[1].substr(2));
  // Every letter is similar to every other one.
  const auto near = error.name.size() > 2 ? did_you_mean(error.name, args::all_names(table)) : std::nullopt;
  return msg::cli::unknown_option(error.name, near ? msg::general::did_you_mean(*near) : UserMessage());
}

}  // namespace

std::string Option::key() const {
  const auto dashes = synopsis.find("--");
  const auto name = synopsis.substr(dashes == std::string_view::npos ? 1 : dashes + 2);
  return std::string(name.substr(0, name.find_first_of(" ,[")));
}

args::Table table_of(std::span<const Option> options) {
  args::Table table;
  for (const auto& option : options) table.push_back(row_of(option));
  return table;
}

std::vector<std::string> repeated_options(const args::Parsed& parsed, std::span<const Option> options) {
  std::map<std::size_t, std::string> first_values;
  std::vector<std::string> names;
  for (const auto& [index, name, value] : parsed.options)
    if (value && (options.empty() || !options[index].is_repeatable) &&
        first_values.try_emplace(index, *value).first->second != *value)
      names.push_back(name);
  return names;
}

void warn_no_effect(const std::string& option) { print_warning(msg::pcs_options::no_effect(option)); }

Result<Arguments> Arguments::parse(const std::vector<std::string>& args, std::span<const Option> options,
                                   const args::Syntax& syntax) {
  const auto table = table_of(options);
  auto parsed = args::parse(args, table, syntax);
  Arguments result;
  result.repeated_ = repeated_options(parsed, options);
  for (const auto& [index, name, value] : parsed.options) {
    const auto& option = options[index];
    if (const auto number = parse_uint(value.value_or(""));
        value && option.high != 0 && (!number || *number < option.low || *number > option.high))
      return fail(ErrorKind::invalid, msg::cli::number_out_of_range(name, option.low, option.high, *value));
    result.values_[option.key()].push_back(value.value_or(""));
    result.order_.push_back(option.key());
  }
  if (parsed.error) return fail(ErrorKind::invalid, describe(*parsed.error, table));
  result.words_ = std::move(parsed.operands);
  return result;
}

std::vector<std::string> Arguments::values(const std::string& key) const {
  const auto found = values_.find(key);
  return found == values_.end() ? std::vector<std::string>() : found->second;
}

std::string Arguments::value(const std::string& key, const std::string& fallback) const {
  return has(key) ? values(key).back() : fallback;
}

std::uint32_t Arguments::number(const std::string& key, std::uint32_t fallback) const {
  // `--wait=5 --wait` keeps the 5.
  for (const auto& text : values(key)) fallback = static_cast<std::uint32_t>(parse_uint(text).value_or(fallback));
  return fallback;
}

std::string Arguments::last_of(const std::vector<std::string>& keys) const {
  const auto found = std::find_first_of(order_.rbegin(), order_.rend(), keys.begin(), keys.end());
  return found == order_.rend() ? std::string() : *found;
}

}  // namespace relevo::cli
