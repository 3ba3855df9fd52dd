// Writes the messages of crm to standard error.
#include "cli/compat/crmsh/report.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>

#include "cli/compat/crmsh/preferences.hpp"
#include "cli/support/output.hpp"

namespace relevo::cli::crmsh {

int report_error(const UserMessage& what) {
  std::fflush(stdout);
  fmt::print(stderr, "ERROR: {}\n", what);
  return 1;
}

int report_status(const Status& status) { return status ? 0 : report_error(status.error().reason); }

void report_warning(const UserMessage& what) { fmt::print(stderr, "WARNING: {}\n", what); }

Status report_notices(const edit::EditResult& result) {
  if (!result.errors.empty()) return fail(ErrorKind::invalid, join_messages(result.errors, "\nERROR: "));
  for (const auto& line : result.info) fmt::print(stderr, "INFO: {}\n", line);
  for (const auto& line : result.warnings) report_warning(line);
  return {};
}

bool confirm(const UserMessage& question) {
  if (!is_enabled("force")) return !is_enabled("answer_no") && ::isatty(STDIN_FILENO) == 1 && says_yes(question.text());
  fmt::print(stderr, "INFO: {}y\n", question);
  return true;
}

}  // namespace relevo::cli::crmsh
