// Exit codes of Pacemaker's programs. Not those of our own verbs (cli/support/exit_codes.hpp).
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::cli::pacemaker {

/// Source: the list that `crm_error --exit --list` of 2.1.5 prints.
enum Exit : int {
  exit_ok = 0,
  exit_error = 1,
  exit_unimplemented = 3,
  exit_permission = 4,
  exit_usage = 64,
  exit_data = 65,
  exit_no_input = 66,
  exit_io = 74,
  exit_try_again = 75,
  exit_config = 78,
  exit_disconnected = 102,
  exit_no_such_object = 105,
  exit_no_quorum = 106,
  exit_exists = 108,
  exit_timeout = 124,
};

[[nodiscard]] int exit_code_of(const Error& error);

struct ExitText {
  int code;
  const char* text;
};
/// All codes of Pacemaker's programs with their meaning.
[[nodiscard]] std::span<const ExitText> exit_texts();
[[nodiscard]] const char* exit_text(int code);

/// `PROGRAM: MESSAGE` on standard error; gives the exit code.
int report(const char* program, const Error& error);
/// Prints `PROGRAM: PROBLEM` and then `usage` on standard error. Returns exit_usage.
int report_usage_error(const char* program, const UserMessage& problem, std::string_view usage = {});
/// For who names an operation whose failures are to be forgotten: only those of a whole resource can be.
int refuse_one_operation(const char* program);

}  // namespace relevo::cli::pacemaker
