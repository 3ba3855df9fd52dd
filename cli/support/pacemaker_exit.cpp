// Maps errors to Pacemaker's exit codes, and prints them in the format of its tools.
#include "cli/support/pacemaker_exit.hpp"

#include <algorithm>

#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {
namespace {

/// Source: the list that `crm_error --exit --list` of 2.1.5 prints.
constexpr ExitText all_texts[] = {{0, "OK"},
                                  {1, "Error occurred"},
                                  {2, "Invalid parameter"},
                                  {3, "Unimplemented"},
                                  {4, "Insufficient privileges"},
                                  {5, "Not installed"},
                                  {6, "Not configured"},
                                  {7, "Not running"},
                                  {8, "Promoted"},
                                  {9, "Failed in promoted role"},
                                  {64, "Incorrect usage"},
                                  {65, "Invalid data given"},
                                  {66, "Input file not available"},
                                  {67, "User does not exist"},
                                  {68, "Host does not exist"},
                                  {69, "Necessary service unavailable"},
                                  {70, "Internal software bug"},
                                  {71, "Operating system error occurred"},
                                  {72, "System file not available"},
                                  {73, "Cannot create output file"},
                                  {74, "I/O error occurred"},
                                  {75, "Temporary failure, try again"},
                                  {76, "Protocol violated"},
                                  {77, "Insufficient privileges"},
                                  {78, "Invalid configuration"},
                                  {100, "Fatal error occurred, will not respawn"},
                                  {101, "System panic required"},
                                  {102, "Not connected"},
                                  {103, "Update was older than existing configuration"},
                                  {104, "Digest mismatch"},
                                  {105, "No such object"},
                                  {106, "Quorum required"},
                                  {107, "Operation not safe"},
                                  {108, "Requested item already exists"},
                                  {109, "Multiple items match request"},
                                  {110, "Requested item has expired"},
                                  {111, "Requested item is not yet in effect"},
                                  {112, "Could not determine status"},
                                  {113, "Not applicable under current conditions"},
                                  {124, "Timeout occurred"},
                                  {190, "Service is active but might fail soon"},
                                  {191, "Service is promoted but might fail soon"},
                                  {193, "No exit status available"}};

}  // namespace

std::span<const ExitText> exit_texts() { return all_texts; }

const char* exit_text(int code) {
  const auto* const found =
      std::find_if(std::begin(all_texts), std::end(all_texts), [&](const ExitText& one) { return one.code == code; });
  return found == std::end(all_texts) ? "Unknown exit status" : found->text;
}

int exit_code_of(const Error& error) {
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
  fmt::print(stderr, "{}: {}\n", program, error.message);
  return exit_code_of(error);
}

int report_usage_error(const char* program, const UserMessage& problem, std::string_view usage) {
  fmt::print(stderr, "{}: {}\n{}", program, problem, usage);
  return exit_usage;
}

int refuse_one_operation(const char* program) {
  return report(program, {msg::pacemaker_tool::operation_cleanup_unsupported(), ErrorKind::unsupported});
}

}  // namespace relevo::cli::pacemaker
