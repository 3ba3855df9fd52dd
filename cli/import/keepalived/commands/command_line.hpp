// Splits the command lines of keepalived.conf as keepalived does, and converts them for the shell that Relevo uses.
//
// keepalived splits twice by the same rules: first the line into words, and then the command into arguments. It runs
// the program without a shell. Source: keepalived.conf(5), "Quoted strings", and the arguments that 2.2.7 passes.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::cli::keepalived {

using Words = std::vector<std::string>;

/// Splits text at blanks outside of quotes, removes the quotes, and replaces escape sequences such as `\x20`.
/// Returns nothing if a quote is not closed.
[[nodiscard]] std::optional<Words> split_quoted(std::string_view text);
/// Splits in the same way, but keeps the escape sequences for a shell. Only an escaped quote loses its backslash.
[[nodiscard]] std::optional<Words> split_keeping_escapes(std::string_view text);

/// Returns whether the command was written for a shell: it has an operator such as `|` or `>` outside of quotes.
[[nodiscard]] bool has_shell_operator(std::string_view command);
/// Returns a command for /bin/sh that passes the same arguments as keepalived. Returns nothing if a quote is not
/// closed.
[[nodiscard]] std::optional<std::string> to_shell_command(const std::string& command);
/// Returns the text as one word for a shell. It adds quotes only if they are needed.
[[nodiscard]] std::string shell_word(const std::string& text);
/// Returns a command that runs `command` as `USER` or `USER:GROUP`. As with keepalived, it has no other groups.
[[nodiscard]] std::string command_as_user(const std::string& command, const std::string& account);

/// Returns the last component of a path.
[[nodiscard]] std::string program_name(const std::string& path);
/// Returns whether `word` is in a list of words that spaces separate.
[[nodiscard]] bool is_any_of(std::string_view word, std::string_view list);

}  // namespace relevo::cli::keepalived
