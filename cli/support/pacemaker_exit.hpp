// The exit codes and the error format of Pacemaker's tools. Relevo's own commands use cli/support/exit_codes.hpp.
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
  exit_invalid_parameter = 2,
  exit_unimplemented = 3,
  exit_permission = 4,
  exit_usage = 64,
  exit_data = 65,
  exit_no_input = 66,
  exit_software = 70,
  exit_io = 74,
  exit_try_again = 75,
  exit_protocol = 76,
  exit_config = 78,
  exit_disconnected = 102,
  exit_too_old = 103,
  exit_no_such_object = 105,
  exit_no_quorum = 106,
  exit_unsafe = 107,
  exit_exists = 108,
  exit_multiple = 109,
  exit_timeout = 124,
};

/// Returns the exit code for an error.
[[nodiscard]] int exit_code_of(const Error& error);

/// An exit code and its description.
struct ExitText {
  int code;
  const char* name;  ///< the symbolic name that `crm_error --name` prints
  const char* text;
};
/// Returns all exit codes with their descriptions.
[[nodiscard]] std::span<const ExitText> exit_texts();
/// Returns the description of an exit code.
[[nodiscard]] const char* exit_text(int code);

/// Prints `PROGRAM: MESSAGE` on standard error. Returns the exit code for the error.
int report(const char* program, const Error& error);
/// Prints `PROGRAM: PROBLEM` and then `usage` on standard error. Returns exit_usage.
int report_usage_error(const char* program, const UserMessage& problem, std::string_view usage = {});
/// Prints that failures can be cleared only for a whole resource, not for one operation. Returns the exit code.
int refuse_one_operation(const char* program);

}  // namespace relevo::cli::pacemaker
