// Implements both sides of the exchange between shell completion and a command.
#include "cli/support/completion.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "cli/support/output.hpp"
#include "cli/support/self.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"

namespace relevo::cli {
namespace {

constexpr const char* completion_variable = "RELEVO_LIST_FOR_COMPLETION";

/// Returns the lines that `relevo COMMAND --help` prints for completion.
std::vector<std::string> listed_names(const std::vector<std::string>& command) {
  io::ChildSpec spec;
  spec.program = self_path();
  spec.arguments = command;
  spec.arguments.emplace_back("--help");
  spec.environment[completion_variable] = "1";
  spec.timeout = std::chrono::seconds(5);
  auto lines = split(io::run_and_wait(spec).out, '\n');
  // A command without a table prints its ordinary help, whose lines are not names.
  std::erase_if(lines, [](const std::string& line) { return line.empty() || line.find(' ') != std::string::npos; });
  return lines;
}

}  // namespace

void print_help(std::string_view text, const args::Table& table) {
  if (list_for_completion(args::completions(table, ""))) return;
  fmt::print("{}", with_typed_names(text));
  std::fflush(stdout);
}

bool list_for_completion(const std::vector<std::string>& names) {
  if (std::getenv(completion_variable) == nullptr) return false;
  for (const auto& name : names) print_line(name);
  return true;
}

CommandWords command_words(const std::vector<std::string>& words) {
  // Completion must never execute a command. After an operand, --help can be an operand too, as in `lab exec`.
  // A word is therefore passed on only if the command before it has listed that word as a subcommand.
  std::vector<std::string> command;
  auto names = listed_names(command);
  for (const auto& word : words) {
    if (word.starts_with('-') || std::find(names.begin(), names.end(), word) == names.end()) break;
    command.push_back(word);
    names = listed_names(command);
  }
  CommandWords found;
  for (auto& name : names) {
    if (name.starts_with('-'))
      found.options.push_back(std::move(name));
    else if (command == words && !name.ends_with(':'))
      found.subcommands.push_back(std::move(name));
  }
  return found;
}

}  // namespace relevo::cli
