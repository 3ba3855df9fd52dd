// Prints errors and notices with the prefixes of crmsh, and asks for confirmation.
#pragma once

#include "common/base/result.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::cli::crmsh {

/// Prints `ERROR: ...` on standard error and returns the exit code 1.
int report_error(const UserMessage& what);
/// Prints the error of a failed command. Returns the exit code.
int report_status(const Status& status);
/// Prints `WARNING: ...` on standard error.
void report_warning(const UserMessage& what);
/// Prints the notices and warnings of an edit. If it has errors, returns them instead.
Status report_notices(const edit::EditResult& result);
/// Returns true with `crm -F`, and false with `crm -n` or without a terminal. Otherwise asks the question.
bool confirm(const UserMessage& question);

}  // namespace relevo::cli::crmsh
