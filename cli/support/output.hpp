// What every command says to people: lines on standard output, errors with a hint on standard error.
#pragma once

#include <fmt/format.h>

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::cli {

/// `Error: MESSAGE` and, when there is one, `Hint: HINT`, on standard error. Gives the exit code of the error.
int print_error(const Error& error, const UserMessage& hint = {});
/// The same for a mistake in the words of the command. Gives exit_usage.
int print_usage_error(const UserMessage& message, const UserMessage& hint = {});
/// For errors of asking a daemon: how to start it, when it does not run.
[[nodiscard]] UserMessage start_hint(const Error& error);
void print_warning(const UserMessage& message);
/// What a person at the terminal answers, in one line without blanks around it; empty when there is none.
[[nodiscard]] std::string ask(std::string_view question);
/// Asks a person at the terminal; whatever is not `y` or `yes` means no.
[[nodiscard]] bool says_yes(std::string_view question);
/// One line on standard output, flushed: a reader behind a pipe sees it at once.
void print_line(std::string_view line);
/// Pretty-printed, one document, with a final newline.
void print_json(const nlohmann::json& document);

template <class... Args>
void say(fmt::format_string<Args...> format, Args&&... args) {
  print_line(fmt::format(format, std::forward<Args>(args)...));
}

}  // namespace relevo::cli
