// Implements keepalived's quoting rules, and the quoting for /bin/sh.
#include "cli/import/keepalived/commands/command_line.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/text.hpp"

namespace relevo::cli::keepalived {
namespace {

/// The characters that have no special meaning for a shell.
constexpr std::string_view plain_characters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:=,@%+^";

/// Removes the escape sequence that follows a backslash from `rest`, and returns its character.
char take_escape(std::string_view& rest) {
  constexpr std::string_view names = "abEfnrtv", values = "\a\b\x1b\f\n\r\t\v";
  constexpr unsigned control_mask = 0x1f;
  const bool is_hex = rest[0] == 'x';
  const auto digits = is_hex ? rest.substr(1, 2) : rest.substr(0, 3);
  unsigned number = 0;
  if (const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), number, is_hex ? 16 : 8);
      read.ptr != digits.data()) {
    rest.remove_prefix(static_cast<std::size_t>(read.ptr - rest.data()));
    return static_cast<char>(number);
  }
  const char name = rest[0];
  rest.remove_prefix(1);
  if (name == 'c' && !rest.empty()) {
    const auto letter = static_cast<unsigned char>(rest[0]);
    rest.remove_prefix(1);
    return static_cast<char>(letter & control_mask);
  }
  const auto index = names.find(name);
  return index == std::string_view::npos ? name : values[index];
}

std::optional<Words> split_words(std::string_view rest, bool keeps_escapes) {
  Words out;
  bool is_in_word = false;
  char quote = 0;
  while (!rest.empty()) {
    const char c = rest[0];
    rest.remove_prefix(1);
    if (quote == 0 && std::string_view(" \t\n\r\f\v").find(c) != std::string_view::npos) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) out.emplace_back();
    if (c == '\\' && !rest.empty() && keeps_escapes) {
      if (rest[0] != '"' && rest[0] != quote) out.back() += c;
      out.back() += rest[0];
      rest.remove_prefix(1);
    } else if (c == '\\' && !rest.empty()) {
      // An argument cannot contain a null character.
      if (const char escaped = take_escape(rest); escaped != '\0') out.back() += escaped;
    } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else {
      out.back() += c;
    }
  }
  return quote == 0 ? std::optional(std::move(out)) : std::nullopt;
}

/// Replaces each quoted or escaped character by `_`.
std::string mask_quoted(std::string_view text) {
  std::string out(text);
  char quote = 0;
  for (std::size_t i = 0; i < out.size(); ++i) {
    const char c = out[i];
    const bool is_quote = quote == 0 ? c == '"' || c == '\'' : c == quote;
    if (quote != 0 || is_quote || c == '\\') out[i] = '_';
    if (is_quote) quote = quote == 0 ? c : '\0';
    if (c == '\\' && i + 1 < out.size()) out[++i] = '_';
  }
  return out;
}

/// Inside a word, `&`, `;` and `|` are usually part of a URL or of a pattern.
bool is_operator(const std::string& word) {
  const auto has = [&word](const char* text) { return word.find(text) != std::string::npos; };
  const bool is_pipe = has("|") && (word.starts_with('|') || word.ends_with('|') ||
                                    is_any_of(program_name(word.substr(word.rfind('|') + 1)),
                                              "grep egrep fgrep wc awk sed cut head tail tr jq xargs"));
  return is_pipe || word == "&" || word.ends_with(';') || word.starts_with('<') || word.starts_with('>') || has(">/") ||
         word.ends_with('>') || has(">&") || has("&&") || has("||") || has("$(") || has("`") || has(";exit");
}

bool is_plain(std::string_view word) {
  return word == "[" || word == "]" || word == "!" ||
         (!word.empty() && word.find_first_not_of(plain_characters) == std::string_view::npos);
}

}  // namespace

std::optional<Words> split_quoted(std::string_view text) { return split_words(text, false); }

std::optional<Words> split_keeping_escapes(std::string_view text) { return split_words(text, true); }

bool has_shell_operator(std::string_view command) {
  const auto all = words(mask_quoted(command));
  if (all.empty()) return false;
  // `test -n "$(pidof nginx)"` has its only operator in quotes.
  const bool is_test = is_any_of(program_name(all[0]), "test [") && command.find("$(") != std::string_view::npos;
  return is_test || all[0] == "[[" || std::ranges::any_of(all, is_operator);
}

std::optional<std::string> to_shell_command(const std::string& command) {
  auto arguments = split_quoted(command);
  if (!arguments) return std::nullopt;
  // The user's own text is easier to recognize, so it stays if a shell splits it in the same way.
  if (command.find_first_of("\\$`\n\r\f\v") == std::string::npos &&
      std::ranges::all_of(words(mask_quoted(command)), is_plain))
    return command;
  for (auto& argument : *arguments) argument = shell_word(argument);
  return join(*arguments, " ");
}

std::string shell_word(const std::string& text) {
  if (is_plain(text)) return text;
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

std::string command_as_user(const std::string& command, const std::string& account) {
  const auto colon = account.find(':');
  const auto user = shell_word(account.substr(0, colon));
  const auto group =
      colon == std::string::npos ? fmt::format("\"$(id -g {})\"", user) : shell_word(account.substr(colon + 1));
  // setpriv replaces itself with the program. A waiting parent such as runuser would match `pgrep -f`.
  const bool needs_shell = has_shell_operator(command) || command.starts_with("exit ") || command.starts_with("! ");
  return fmt::format("setpriv --reuid={} --regid={} --clear-groups {}", user, group,
                     needs_shell ? "sh -c " + shell_word(command) : command);
}

std::string program_name(const std::string& path) { return path.substr(path.rfind('/') + 1); }

bool is_any_of(std::string_view word, std::string_view list) {
  return std::ranges::any_of(words(list), [word](const std::string& one) { return one == word; });
}

}  // namespace relevo::cli::keepalived
