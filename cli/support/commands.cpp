// Looks up a command in a table, parses its arguments, and prints its help.
#include "cli/support/commands.hpp"

#include <algorithm>

#include "cli/support/completion.hpp"
#include "cli/support/output.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/pcs_options.hpp"

namespace relevo::cli {
namespace {

void list(const std::string& program, const CommandTable& table, const std::string& help) {
  if (list_for_completion(listed_commands(table))) return;
  print_help(help.empty() ? fmt::format("Usage: {} COMMAND ...\n\nCommands:\n{}", program, command_lines(table)) : help,
             {});
}

Status check_arguments(const Arguments& parsed, const Usage& usage, const std::string& usage_line) {
  for (const auto& name : parsed.repeated()) print_warning(msg::cli::last_value_used(name));
  for (const auto& option : usage.options) {
    const auto key = option.key(), name = (key.size() > 1 ? "--" : "-") + key;
    if (parsed.has(key) && option.help.starts_with("Ignored")) warn_no_effect(name);
    // An empty file name, as from an unset shell variable, must not select the running cluster instead.
    if (parsed.has(key) && option.synopsis.ends_with(" FILE") && parsed.value(key).empty())
      return fail(msg::pcs_options::empty_value(name));
  }
  const auto& operands = parsed.words();
  if (parsed.has("help")) return {};
  if (operands.size() < usage.least) return fail(msg::cli::argument_missing(usage_line));
  if (operands.size() > usage.most) return fail(msg::cli::extra_argument(operands[usage.most], usage_line));
  return {};
}

}  // namespace

Usage::Usage(std::string_view syntax, std::size_t least_operands, std::size_t most_operands, std::string description,
             std::vector<Option> declared, int usage_error_code, std::size_t last_operand)
    : arguments(syntax),
      least(least_operands),
      most(most_operands),
      about(std::move(description)),
      options(std::move(declared)),
      error_code(usage_error_code),
      stop_after(last_operand) {}

int run_with_usage(const std::string& program, const Usage& usage, const CommandHandler& handler,
                   const std::vector<std::string>& args) {
  std::vector<Option> options{{"--help, -h", "Show this help and exit"}};
  options.insert(options.end(), usage.options.begin(), usage.options.end());
  const auto line = with_typed_names(trim(fmt::format("{} {}", program, usage.arguments)));
  const auto parsed = Arguments::parse(
      args, options, {.short_options = args::ShortOptions::attached_value, .stop_after_operands = usage.stop_after});
  if (const auto valid = parsed ? check_arguments(*parsed, usage, line) : pass(parsed.error()); !valid) {
    (void)print_usage_error(valid.error().reason);
    return usage.error_code;
  }
  if (!parsed->has("help")) return handler(*parsed);
  const auto table = table_of(options);
  print_help(fmt::format("Usage: {}\n\n{}\n\nOptions:\n{}", line, usage.about, args::help_lines(table)), table);
  return exit_ok;
}

Command::Command(std::string_view names, std::string_view help, CommandHandler handler, Usage usage)
    : CommandDeclaration(names, "", "", help),
      run([handler = std::move(handler), usage = std::move(usage)](const auto& program, const auto& args) {
        return run_with_usage(program, usage, handler, args);
      }) {}

Command::Command(std::string_view names, std::string_view help, CommandTable (*table)(), const char* default_name)
    : CommandDeclaration(names, "", "", help), run([=](const std::string& program, std::vector<std::string> args) {
        if (default_name != nullptr && (args.empty() || (args[0].starts_with("--") && args[0] != "--help")))
          args.emplace(args.begin(), default_name);
        return run_command(program, table(), args);
      }) {}

Command::Command(std::string_view names, std::string_view help, CommandFunction function)
    : CommandDeclaration(names, "", "", help),
      run([function = std::move(function)](const auto& /*program*/, const auto& args) { return function(args); }) {}

CommandDeclaration::CommandDeclaration(std::string_view names, std::string_view syntax, std::string_view option_names,
                                       std::string_view help)
    : aliases(split(names, ',')), arguments(syntax), options(words(option_names)), summary(help) {
  name = aliases.front();
  aliases.erase(aliases.begin());
}

std::size_t CommandDeclaration::matched_words(const std::vector<std::string>& typed) const {
  const auto length_of = [&typed](const std::string& pattern) {
    const auto parts = words(pattern);
    const bool matches = parts.size() <= typed.size() &&
                         std::equal(typed.begin(), typed.begin() + std::ssize(parts), parts.begin(), is_choice);
    return matches ? parts.size() : 0;
  };
  auto longest = length_of(name);
  for (const auto& alias : aliases) longest = std::max(longest, length_of(alias));
  return longest;
}

bool CommandDeclaration::has_option(std::string_view option) const { return std::ranges::count(options, option) != 0; }

bool is_choice(const std::string& word, std::string_view choices) {
  return std::ranges::count(split(choices, '|'), word) != 0;
}

std::vector<std::string> listed_commands(const CommandTable& table) {
  std::vector<std::string> names;
  for (const auto& command : table)
    if (!command.summary.empty()) names.push_back(command.name);
  return names;
}

std::string command_lines(const CommandTable& table) {
  std::string lines;
  for (const auto& command : table)
    if (!command.summary.empty()) lines += fmt::format("  {:<16} {}\n", command.name, command.summary);
  return lines;
}

int run_command(const std::string& program, const CommandTable& table, const std::vector<std::string>& args,
                const std::string& help) {
  if (args.size() > 1 && args[0] == "help" && args[1] != "help") {
    std::vector<std::string> asked(args.begin() + 1, args.end());
    // Only command names are passed on: after `--` or an option that takes a value, --help would be an argument.
    asked.erase(std::find_if(asked.begin(), asked.end(), [](const auto& word) { return word.starts_with('-'); }),
                asked.end());
    asked.resize(std::min<std::size_t>(asked.size(), 2));
    asked.emplace_back("--help");
    return run_command(program, table, asked, help);
  }
  if (args.empty() || args[0] == "help" || args[0] == "--help" || args[0] == "-h") {
    list(program, table, help);
    return args.empty() ? exit_usage : exit_ok;
  }
  for (const auto& command : table)
    if (const auto matched = command.matched_words(args); matched != 0)
      return command.run(program + " " + command.name,
                         {args.begin() + static_cast<std::ptrdiff_t>(matched), args.end()});
  const auto known = listed_commands(table);
  const auto near = did_you_mean(args[0], known);
  const auto typed = with_typed_names(program);
  return print_usage_error(
      msg::cli::unknown_command(args[0], typed),
      near ? msg::cli::command_suggestion(typed, *near) : msg::cli::command_list_hint(typed, join(known, ", ")));
}

}  // namespace relevo::cli
