// Stores the parsed options of a tool by name, and words its parse errors.
#include "cli/compat/tool/arguments.hpp"

#include <algorithm>

#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::tool {
namespace {

constexpr args::Syntax tool_syntax{.short_options = args::ShortOptions::bundled, .abbreviations = true};

UserMessage describe(const args::ParseError& error, const std::vector<Option>& options) {
  using Kind = args::ParseError::Kind;
  const auto bare_name = error.name.substr(2);
  if (error.kind == Kind::missing_value) return msg::cli::option_needs_value(error.name);
  if (error.kind == Kind::unexpected_value) return msg::cli::option_takes_no_value(bare_name);
  if (error.kind == Kind::ambiguous_option)
    return msg::cli::ambiguous_option(bare_name, error.candidates[0].substr(2), error.candidates[1].substr(2));
  if (bare_name.empty()) return msg::cli::unknown_option(error.name, UserMessage());  // a letter gets no suggestion
  std::vector<std::string> known;
  known.reserve(options.size());
  for (const auto& option : options) known.push_back(option.name);
  const auto near = did_you_mean(bare_name, known);
  return msg::cli::unknown_option(error.name, near ? msg::general::did_you_mean("--" + *near) : UserMessage());
}

}  // namespace

args::Table table_of(const std::vector<Option>& options) {
  args::Table table;
  table.reserve(options.size());
  for (const auto& option : options) {
    args::Option row{.names = {"--" + option.name}, .key = option.key()};
    if (option.letter != 0) row.names.push_back({'-', option.letter});
    if (option.has_value) row.value = option.may_lack_value ? args::Value::optional : args::Value::required;
    table.push_back(std::move(row));
  }
  return table;
}

int Arguments::count(const std::string& name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? 0 : static_cast<int>(found->second.size());
}

std::string Arguments::value(const std::string& name, const std::string& fallback) const {
  const auto found = values_.find(name);
  return found == values_.end() ? fallback : found->second.back();
}

std::string Arguments::last_of(const std::vector<std::string>& names) const {
  const auto found = std::find_first_of(order_.rbegin(), order_.rend(), names.begin(), names.end());
  return found == order_.rend() ? std::string() : *found;
}

Result<Arguments> Arguments::parse(const std::vector<std::string>& args, const std::vector<Option>& options) {
  auto parsed = args::parse(args, table_of(options), tool_syntax);
  if (parsed.error) return fail(ErrorKind::invalid, describe(*parsed.error, options));
  Arguments result;
  for (const auto& match : parsed.options) {
    const auto& key = options[match.option].key();
    result.values_[key].push_back(match.value.value_or(""));
    result.order_.push_back(key);
  }
  result.words_ = std::move(parsed.operands);
  return result;
}

}  // namespace relevo::cli::tool
