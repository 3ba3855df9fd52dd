// Reads the command line of a daemon in two passes. The first assigns each argument to an option, the subcommand or its
// operand. The second checks and stores the values.
#include "common/args/daemon_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/args.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::args {
namespace {

constexpr int exit_malformed_value = 104;
constexpr int exit_value_not_allowed = 105;
constexpr int exit_missing_operand = 106;
constexpr int exit_unexpected_argument = 109;
constexpr int exit_wrong_value_count = 114;

Exit usage_error(int code, const UserMessage& reason) { return {code, reason.text()}; }

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

std::string_view without_plus_sign(std::string_view number) {
  number = trim(number);
  return number.substr(number.starts_with('+') ? 1 : 0);
}

/// Converts the value of a flag. No value means true. A value that starts with a number is true if that is positive.
std::optional<bool> flag_value(const std::string& value) {
  const auto word = to_lower(value);
  if (is_one_of(word, {"", "{}", "+", "t", "true", "y", "yes", "on", "enable"})) return true;
  if (is_one_of(word, {"-", "f", "false", "n", "no", "off", "disable"})) return false;
  const auto digits = without_plus_sign(word);
  std::int64_t number = 0;
  if (std::from_chars(digits.data(), digits.data() + digits.size(), number).ec != std::errc()) return std::nullopt;
  return number > 0;
}

std::optional<Exit> store_flag(const std::string& name, const std::string& value, bool& target) {
  const auto converted = flag_value(value);
  if (!converted) return usage_error(exit_malformed_value, msg::args::invalid_boolean(name, value));
  target = *converted;
  return std::nullopt;
}

/// Converts an integer in the notation of C. Returns nothing if it is malformed or out of range.
std::optional<std::uint32_t> number_in_range(const std::string& value, std::uint32_t low, std::uint32_t high) {
  auto digits = without_plus_sign(value);
  const bool is_hex = digits.starts_with("0x") || digits.starts_with("0X");
  const int base = is_hex ? 16 : digits.starts_with('0') ? 8 : 10;
  if (is_hex) digits.remove_prefix(2);
  std::uint32_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number, base);
  if (error != std::errc() || end != digits.data() + digits.size() || number < low || number > high)
    return std::nullopt;
  return number;
}

/// Stores a port number. An empty value resets the target.
template <class Port>
std::optional<Exit> store_port(const std::string& name, const std::string& value, Port& target) {
  const auto number = number_in_range(value, 0, UINT16_MAX);
  if (!number && !value.empty())
    return usage_error(exit_malformed_value, msg::args::invalid_number(name, value, 0, UINT16_MAX));
  target = number ? Port(static_cast<std::uint16_t>(*number)) : Port();
  return std::nullopt;
}

/// Returns whether an argument that starts with '-' cannot be the name of an option, such as `-1` or `---`.
bool is_not_an_option_name(std::string_view argument) {
  const bool is_long = argument.starts_with("--");
  const std::string_view excluded = is_long ? "-! \n" : "0123456789! \n";
  return excluded.find(argument[is_long ? 2 : 1]) != std::string_view::npos;
}

/// The parser stops at each operand and at `--`, because they can change which options apply.
constexpr Syntax daemon_syntax{.short_options = ShortOptions::bundled,
                               .double_dash_ends_options = false,
                               .empty_value_takes_next = true,
                               .stop_after_operands = 1,
                               .is_operand = is_not_an_option_name};

}  // namespace

OptionGroup::OptionGroup() { add("-h,--help", Value::after_equals, "", "Show this help and exit", {}); }

OptionGroup& OptionGroup::add(const std::string& names, Value value, std::string placeholder, std::string help,
                              Binding binding) {
  const bool hidden = help.empty();
  table_.push_back({split(names, ','), value, std::move(placeholder), std::move(help), hidden});
  bindings_.push_back(std::move(binding));
  return *this;
}

OptionGroup& OptionGroup::flag(const std::string& names, std::string help, bool& target) {
  return add(
      names, Value::after_equals, "", std::move(help),
      {[&target](const std::string& name, const std::string& value) { return store_flag(name, value, target); }});
}

OptionGroup& OptionGroup::text(const std::string& names, std::string placeholder, std::string help,
                               std::string& target) {
  return add(names, Value::required, std::move(placeholder), std::move(help),
             {[&target](const std::string&, const std::string& value) -> std::optional<Exit> {
               target = value;
               return std::nullopt;
             }});
}

OptionGroup& OptionGroup::choice(const std::string& names, std::string help, std::vector<std::string> choices,
                                 std::string& target) {
  text(names, join(choices, "|"), std::move(help), target);
  bindings_.back().check = [allowed = std::move(choices)](const std::string& name,
                                                          const std::string& value) -> std::optional<Exit> {
    if (std::find(allowed.begin(), allowed.end(), value) != allowed.end()) return std::nullopt;
    return usage_error(exit_value_not_allowed, msg::args::invalid_choice(name, value, join(allowed, ", ")));
  };
  return *this;
}

OptionGroup& OptionGroup::number(const std::string& names, std::string placeholder, std::string help, std::uint32_t low,
                                 std::uint32_t high, std::uint32_t& target) {
  const auto store = [low, high, &target](const std::string& name, const std::string& value) -> std::optional<Exit> {
    const auto converted = number_in_range(value, low, high);
    if (!converted) return usage_error(exit_value_not_allowed, msg::args::invalid_number(name, value, low, high));
    target = *converted;
    return std::nullopt;
  };
  return add(names, Value::required, std::move(placeholder), std::move(help), {.store = store, .check = store});
}

OptionGroup& OptionGroup::port(const std::string& names, std::string help, std::uint16_t& target) {
  return add(
      names, Value::required, "PORT", std::move(help),
      {[&target](const std::string& name, const std::string& value) { return store_port(name, value, target); }});
}

OptionGroup& OptionGroup::port(const std::string& names, std::string help, std::optional<std::uint16_t>& target) {
  return add(
      names, Value::required, "PORT", std::move(help),
      {[&target](const std::string& name, const std::string& value) { return store_port(name, value, target); }});
}

OptionGroup& OptionGroup::version(std::string version) {
  return add(
      "--version", Value::after_equals, "", "Show the version and exit",
      {[line = std::move(version) + "\n"](const std::string& name, const std::string& value) -> std::optional<Exit> {
        bool wanted = false;
        if (auto error = store_flag(name, value, wanted)) return error;
        return wanted ? std::optional(Exit{0, line}) : std::nullopt;
      }});
}

std::optional<Exit> OptionGroup::store_values() const {
  for (std::size_t i = 0; i < bindings_.size(); ++i) {
    const auto& [store, check, matches] = bindings_[i];
    if (matches.empty() || !store) continue;
    if (check) {
      for (const auto& match : matches)
        if (auto error = check(match.name, match.value.value_or(""))) return error;
    }
    const auto& last = matches.back();
    if (matches.size() > 1 && table_[i].value == Value::required)
      return usage_error(exit_wrong_value_count, msg::args::repeated_option(last.name));
    if (auto ended = store(last.name, last.value.value_or(""))) return ended;
  }
  return std::nullopt;
}

DaemonOptions::DaemonOptions(std::string program, std::string about, OptionGroup options,
                             std::vector<Subcommand> subcommands)
    : program_(std::move(program)),
      about_(std::move(about)),
      options_(std::move(options)),
      subcommands_(std::move(subcommands)) {}

std::optional<Exit> DaemonOptions::parse(int argc, const char* const* argv) {
  return parse(std::vector<std::string>(argv + std::min(argc, 1), argv + argc));
}

std::optional<Exit> DaemonOptions::parse(std::vector<std::string> arguments) {
  std::optional<Exit> ended;
  while (!arguments.empty() && !ended) {
    if (in_subcommand_ ? subcommand_options_ended_ : program_options_ended_) {
      read_operand(arguments.front());
      arguments.erase(arguments.begin());
    } else {
      ended = read_options(arguments);
    }
  }
  if (!ended) ended = evaluate();
  if (ended && ended->code != 0)
    ended->text = fmt::format("{}: {}\n{}\n", program_, ended->text, msg::args::help_hint(program_));
  return ended;
}

/// Reads up to and including the next operand or unknown option, and removes those arguments.
std::optional<Exit> DaemonOptions::read_options(std::vector<std::string>& arguments) {
  // The options of the subcommand come first, so they hide the options of the daemon that have the same name.
  auto table = in_subcommand_ ? subcommands_[*selected_].options.table_ : Table();
  const auto own = table.size();
  table.insert(table.end(), options_.table_.begin(), options_.table_.end());

  auto parsed = args::parse(arguments, table, daemon_syntax);
  for (auto& match : parsed.options) {
    auto& binding = match.option < own ? subcommands_[*selected_].options.bindings_[match.option]
                                       : options_.bindings_[match.option - own];
    binding.matches.push_back(std::move(match));
  }

  if (const auto& error = parsed.error) {
    if (error->kind == ParseError::Kind::missing_value)
      return usage_error(exit_wrong_value_count,
                         msg::args::missing_value(error->name, table[error->option].placeholder));
    arguments.erase(arguments.begin(), arguments.begin() + static_cast<std::ptrdiff_t>(error->position));
    auto& rejected = arguments.front();
    if (!rejected.starts_with("--") && rejected[1] != error->name[1]) {
      // The rest of a bundle is read as an argument of its own, so `-t-debug` means `-t --debug`.
      rejected.erase(1, rejected.find(error->name[1], 1) - 1);
    } else {
      // An unknown option is reported last, because --help and --version take precedence.
      unexpected_.push_back(rejected);
      arguments.erase(arguments.begin());
    }
    return std::nullopt;
  }

  arguments = std::move(parsed.operands);
  if (arguments.empty()) return std::nullopt;
  const auto& operand = arguments.front();
  if (operand == "--" && !in_subcommand_)
    program_options_ended_ = true;
  else if (operand == "--" && needs_operand())
    subcommand_options_ended_ = true;
  else if (in_subcommand_ && (operand == "--" || operand == "++"))
    in_subcommand_ = false;  // Both end the subcommand. Options of the daemon may follow.
  else
    read_operand(operand);
  arguments.erase(arguments.begin());
  return std::nullopt;
}

void DaemonOptions::read_operand(const std::string& operand) {
  if (in_subcommand_ && needs_operand()) {
    *subcommands_[*selected_].operand_value = operand;
    has_operand_ = true;
    return;
  }
  for (std::size_t i = 0; !selected_ && i < subcommands_.size(); ++i) {
    if (subcommands_[i].name != operand) continue;
    selected_ = i;
    in_subcommand_ = true;
    return;
  }
  unexpected_.push_back(operand);
}

bool DaemonOptions::needs_operand() const {
  return selected_ && subcommands_[*selected_].operand_value != nullptr && !has_operand_;
}

/// The order of these steps decides the exit code of a command line with several mistakes.
std::optional<Exit> DaemonOptions::evaluate() const {
  const auto* command = selected_ ? &subcommands_[*selected_] : nullptr;
  if (auto ended = options_.store_values()) return ended;
  if (command != nullptr) {
    if (auto ended = command->options.store_values()) return ended;
  }
  if (options_.wants_help() || (command != nullptr && command->options.wants_help())) return Exit{0, help()};
  if (command != nullptr && needs_operand())
    return usage_error(exit_missing_operand, msg::args::missing_operand(command->name, command->operand));
  if (!unexpected_.empty()) return reject_unexpected();
  return std::nullopt;
}

Exit DaemonOptions::reject_unexpected() const {
  auto known = completions(options_.table_, "--");
  for (const auto& command : subcommands_) known.push_back(command.name);
  const auto& argument = unexpected_.front();
  const auto near = did_you_mean(argument.substr(0, argument.find('=')), known);
  // A correct name in the wrong place, such as a second subcommand, needs no suggestion.
  const auto suggestion = near && !argument.starts_with(*near) ? msg::general::did_you_mean(*near) : UserMessage();
  return usage_error(exit_unexpected_argument, msg::args::unexpected_argument(argument, suggestion));
}

std::string DaemonOptions::help() const {
  const auto synopsis = [](const Subcommand& command, std::string_view between) {
    return fmt::format("{}{}{}{}", command.name, between, command.operand.empty() ? "" : " ", command.operand);
  };
  if (selected_) {
    const auto& command = subcommands_[*selected_];
    return fmt::format("{}\nUsage: {} {}\n\nOptions:\n{}", command.help, program_, synopsis(command, " [OPTIONS]"),
                       help_lines(command.options.table_));
  }
  auto text = fmt::format("{}\nUsage: {} [OPTIONS]{}\n\nOptions:\n{}", about_, program_,
                          subcommands_.empty() ? "" : " [SUBCOMMAND]", help_lines(options_.table_));
  if (!subcommands_.empty()) text += "\nSubcommands:\n";
  for (const auto& command : subcommands_) text += help_line(synopsis(command, ""), command.help);
  return text;
}

}  // namespace relevo::args
