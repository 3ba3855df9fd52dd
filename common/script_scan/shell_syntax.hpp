// Splits a script into simple commands, for inspection only. Control flow is dropped, and any text is accepted.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::script_scan {

/// Literal text, or a reference to a variable. The output of a command is a reference to the variable `?`.
struct WordPart {
  std::string text;  ///< for a variable, its default value
  std::string variable{};
  bool is_quoted = false;
};
using Word = std::vector<WordPart>;

/// A simple command. The commands of a substitution precede the command that contains it.
struct Command {
  std::size_t line = 0;
  std::vector<Word> words;
  std::string function;         ///< the function whose body contains the command, if any
  std::string here_document;    ///< the text of `<<WORD`
  bool is_piped = false;        ///< it reads a pipe or a here-string
  bool is_conditional = false;  ///< it is inside `if` or `case`, or follows `&&` or `||`
};

/// Parses a script for sh or bash. `<FILE` yields the command `cat FILE`, and output redirections are dropped.
[[nodiscard]] std::vector<Command> parse_shell(std::string_view text);

/// Converts a script in Python, Perl or a similar language to shell commands with the same line numbers. Only the
/// assignments of strings remain, and the statements that run a program or open a file.
[[nodiscard]] std::string embedded_shell_commands(std::string_view text);

/// Returns the length of the variable name at the start of `text`.
[[nodiscard]] std::size_t name_length(std::string_view text);
/// Returns whether `word` is in a list of words that single spaces separate.
[[nodiscard]] bool is_listed(std::string_view word, std::string_view list);

}  // namespace relevo::script_scan
