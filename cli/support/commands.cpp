// Looks up a subcommand in a table, and prints the list of subcommands.
#include "cli/support/commands.hpp"

#include <algorithm>

#include "cli/support/completion.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cli.hpp"

namespace relevo::cli {
namespace {

void list(const std::string& program, const CommandTable& table, const std::string& help) {
  if (list_for_completion(listed_commands(table))) return;
  print_help(help.empty() ? fmt::format("Usage: {} COMMAND ...\n\nCommands:\n{}", program, command_lines(table)) : help,
             {});
}

}  // namespace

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
      return command.run({args.begin() + static_cast<std::ptrdiff_t>(matched), args.end()});
  const auto known = listed_commands(table);
  const auto near = did_you_mean(args[0], known);
  const auto typed = with_typed_names(program);
  return print_usage_error(
      msg::cli::unknown_command(args[0], typed),
      near ? msg::cli::command_suggestion(typed, *near) : msg::cli::command_list_hint(typed, join(known, ", ")));
}

}  // namespace relevo::cli
