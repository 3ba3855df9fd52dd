// Maps errors to Pacemaker's exit codes, and prints them in the format of its tools.
#include "cli/support/pacemaker_exit.hpp"

#include <algorithm>

#include "cli/support/tool_output.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/cib_access.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"

namespace relevo::cli::pacemaker {
namespace {

/// Source: the list that `crm_error --exit --list` of 2.1.5 prints.
constexpr ExitText all_texts[] = {{0, "CRM_EX_OK", "OK"},
                                  {1, "CRM_EX_ERROR", "Error occurred"},
                                  {2, "CRM_EX_INVALID_PARAM", "Invalid parameter"},
                                  {3, "CRM_EX_UNIMPLEMENT_FEATURE", "Unimplemented"},
                                  {4, "CRM_EX_INSUFFICIENT_PRIV", "Insufficient privileges"},
                                  {5, "CRM_EX_NOT_INSTALLED", "Not installed"},
                                  {6, "CRM_EX_NOT_CONFIGURED", "Not configured"},
                                  {7, "CRM_EX_NOT_RUNNING", "Not running"},
                                  {8, "CRM_EX_PROMOTED", "Promoted"},
                                  {9, "CRM_EX_FAILED_PROMOTED", "Failed in promoted role"},
                                  {64, "CRM_EX_USAGE", "Incorrect usage"},
                                  {65, "CRM_EX_DATAERR", "Invalid data given"},
                                  {66, "CRM_EX_NOINPUT", "Input file not available"},
                                  {67, "CRM_EX_NOUSER", "User does not exist"},
                                  {68, "CRM_EX_NOHOST", "Host does not exist"},
                                  {69, "CRM_EX_UNAVAILABLE", "Necessary service unavailable"},
                                  {70, "CRM_EX_SOFTWARE", "Internal software bug"},
                                  {71, "CRM_EX_OSERR", "Operating system error occurred"},
                                  {72, "CRM_EX_OSFILE", "System file not available"},
                                  {73, "CRM_EX_CANTCREAT", "Cannot create output file"},
                                  {74, "CRM_EX_IOERR", "I/O error occurred"},
                                  {75, "CRM_EX_TEMPFAIL", "Temporary failure, try again"},
                                  {76, "CRM_EX_PROTOCOL", "Protocol violated"},
                                  {77, "CRM_EX_NOPERM", "Insufficient privileges"},
                                  {78, "CRM_EX_CONFIG", "Invalid configuration"},
                                  {100, "CRM_EX_FATAL", "Fatal error occurred, will not respawn"},
                                  {101, "CRM_EX_PANIC", "System panic required"},
                                  {102, "CRM_EX_DISCONNECT", "Not connected"},
                                  {103, "CRM_EX_OLD", "Update was older than existing configuration"},
                                  {104, "CRM_EX_DIGEST", "Digest mismatch"},
                                  {105, "CRM_EX_NOSUCH", "No such object"},
                                  {106, "CRM_EX_QUORUM", "Quorum required"},
                                  {107, "CRM_EX_UNSAFE", "Operation not safe"},
                                  {108, "CRM_EX_EXISTS", "Requested item already exists"},
                                  {109, "CRM_EX_MULTIPLE", "Multiple items match request"},
                                  {110, "CRM_EX_EXPIRED", "Requested item has expired"},
                                  {111, "CRM_EX_NOT_YET_IN_EFFECT", "Requested item is not yet in effect"},
                                  {112, "CRM_EX_INDETERMINATE", "Could not determine status"},
                                  {113, "CRM_EX_UNSATISFIED", "Not applicable under current conditions"},
                                  {124, "CRM_EX_TIMEOUT", "Timeout occurred"},
                                  {190, "CRM_EX_DEGRADED", "Service is active but might fail soon"},
                                  {191, "CRM_EX_DEGRADED_PROMOTED", "Service is promoted but might fail soon"},
                                  {193, "CRM_EX_NONE", "No exit status available"}};

}  // namespace

std::span<const ExitText> exit_texts() { return all_texts; }

const char* exit_text(int code) {
  const auto* const found =
      std::find_if(std::begin(all_texts), std::end(all_texts), [&](const ExitText& one) { return one.code == code; });
  return found == std::end(all_texts) ? "Unknown exit status" : found->text;
}

int exit_code_of(const Error& error) {
  const auto& reason = error.reason;
  if (!reason.find(msg::cib::version_too_old).empty() || !reason.find(msg::cib_access::older_than_file).empty())
    return exit_too_old;
  if (!reason.find(msg::pacemaker_tool::erase_needs_force).empty() ||
      !reason.find(msg::cib_access::upgrade_needs_force).empty())
    return exit_unsafe;
  if (!reason.find(msg::tool_option::ambiguous_attribute).empty()) return exit_multiple;
  if (reason.is(msg::pacemaker_tool::unknown_attribute_type)) return exit_protocol;
  switch (error.kind) {
    case ErrorKind::invalid:
      return exit_config;
    case ErrorKind::not_found:
      return exit_no_such_object;
    case ErrorKind::exists:
      return exit_exists;
    case ErrorKind::not_connected:
      return exit_disconnected;
    case ErrorKind::no_quorum:
      return exit_no_quorum;
    case ErrorKind::permission:
      return exit_permission;
    case ErrorKind::timeout:
      return exit_timeout;
    case ErrorKind::unsupported:
      return exit_unimplemented;
    case ErrorKind::try_again:
      return exit_try_again;
    case ErrorKind::failed:
      return exit_error;
  }
  return exit_error;
}

int report(const char* program, const Error& error) {
  write_error(fmt::format("{}: {}", program, error.message));
  return exit_code_of(error);
}

int report_usage_error(const char* program, const UserMessage& problem, std::string_view usage) {
  write_error(fmt::format("{}: {}", program, problem));
  fmt::print(stderr, "{}", usage);
  return exit_usage;
}

int refuse_one_operation(const char* program) {
  return report(program, {msg::pacemaker_tool::operation_cleanup_unsupported(), ErrorKind::unsupported});
}

}  // namespace relevo::cli::pacemaker
