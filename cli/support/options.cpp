// Stores the options that common/args has parsed, and reports errors in the words of the relevo commands.
#include "cli/support/options.hpp"

#include <map>

#include "cli/support/completion.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/args.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pcs_options.hpp"

namespace relevo::cli {

void warn_no_effect(const std::string& option) { print_warning(msg::pcs_options::no_effect(option)); }

Options::Options(std::string usage, std::string about) : usage_(std::move(usage)), about_(std::move(about)) {
  usage_ = with_typed_names(usage_);
  flag("--help,-h", "Show this help and exit", help_wanted_);
}

Options& Options::add(const std::string& names, args::Value value, std::string placeholder, std::string help,
                      Target target) {
  table_.push_back({split(names, ','), value, std::move(placeholder), std::move(help)});
  targets_.push_back(target);
  return *this;
}

Options& Options::flag(const std::string& names, std::string help, bool& target) {
  return add(names, args::Value::none, "", std::move(help), {.flag = &target});
}

Options& Options::flag(const std::string& names, std::string help, bool& target, std::uint32_t& number,
                       std::uint32_t low, std::uint32_t high) {
  return add(names, args::Value::after_equals, "", std::move(help),
             {.flag = &target, .number = &number, .low = low, .high = high});
}

Options& Options::value(const std::string& names, std::string placeholder, std::string help, std::string& target) {
  return add(names, args::Value::required, std::move(placeholder), std::move(help), {.text = &target});
}

Options& Options::values(const std::string& names, std::string placeholder, std::string help,
                         std::vector<std::string>& target) {
  return add(names, args::Value::required, std::move(placeholder), std::move(help), {.texts = &target});
}

Options& Options::number(const std::string& names, std::string help, std::uint32_t& target, std::uint32_t low,
                         std::uint32_t high) {
  return add(names, args::Value::required, "N", std::move(help), {.number = &target, .low = low, .high = high});
}

Options& Options::ignored(const std::string& names, const std::string& why) {
  return add(names, args::Value::none, "", "Ignored; " + why, {.is_ignored = true});
}

Options& Options::stop_after(std::size_t words) {
  syntax_.stop_after_operands = words;
  return *this;
}

Options& Options::words(std::size_t least, std::size_t most) {
  least_ = least;
  most_ = most;
  return *this;
}

Status Options::store(const args::Match& match) const {
  const auto& target = targets_[match.option];
  if (target.is_ignored) warn_no_effect(match.name);
  if (target.flag != nullptr) *target.flag = true;
  if (!match.value) return {};
  const auto& value = *match.value;
  // An empty file name, as from an unset shell variable, must not select the running cluster instead.
  if (value.empty() && table_[match.option].placeholder == "FILE")
    return fail(ErrorKind::invalid, msg::pcs_options::empty_value(match.name));
  if (target.text != nullptr) *target.text = value;
  if (target.texts != nullptr) target.texts->push_back(value);
  if (target.number == nullptr) return {};
  const auto number = parse_uint(value);
  if (!number || *number < target.low || *number > target.high)
    return fail(ErrorKind::invalid, msg::cli::number_out_of_range(match.name, target.low, target.high, value));
  *target.number = static_cast<std::uint32_t>(*number);
  return {};
}

UserMessage Options::describe(const args::ParseError& error) const {
  using Kind = args::ParseError::Kind;
  if (error.kind == Kind::unexpected_value) return msg::cli::flag_takes_no_value(error.name);
  if (error.kind == Kind::missing_value) return msg::cli::value_missing(error.name, table_[error.option].placeholder);
  const auto near = did_you_mean(error.name, args::all_names(table_));
  return msg::cli::unknown_option(error.name, near ? msg::general::did_you_mean(*near) : UserMessage());
}

Result<std::vector<std::string>> Options::parse(const std::vector<std::string>& args) {
  auto parsed = args::parse(args, table_, syntax_);
  std::map<std::size_t, std::string> first_values;
  for (const auto& match : parsed.options) {
    // Only one value would be used. The user may have expected both, as with two addresses.
    if (match.value && targets_[match.option].texts == nullptr &&
        first_values.try_emplace(match.option, *match.value).first->second != *match.value)
      return fail(ErrorKind::invalid, msg::args::repeated_option(match.name));
    if (auto stored = store(match); !stored) return pass(stored.error());
  }
  if (parsed.error) return fail(ErrorKind::invalid, describe(*parsed.error));
  auto found = std::move(parsed.operands);
  if (help_wanted_) return found;
  if (found.size() < least_) return fail(ErrorKind::invalid, msg::cli::argument_missing(usage_));
  if (found.size() > most_) return fail(ErrorKind::invalid, msg::cli::extra_argument(found[most_], usage_));
  return found;
}

std::optional<int> Options::parse_or_end(const std::vector<std::string>& args, std::vector<std::string>& words) {
  auto parsed = parse(args);
  if (!parsed) return print_usage_error(parsed.error().reason);
  if (help_wanted_) {
    print_help(fmt::format("Usage: {}\n\n{}\n\nOptions:\n{}", usage_, about_, args::help_lines(table_)), table_);
    return exit_ok;
  }
  words = std::move(*parsed);
  return std::nullopt;
}

std::optional<int> Options::parse_or_end(const std::vector<std::string>& args) {
  std::vector<std::string> words;
  return parse_or_end(args, words);
}

}  // namespace relevo::cli
