// Checks system accounts and passwords with PAM. Each check runs in a child process, because PAM modules can hang, leak
// memory or crash.
#pragma once

#include <string>

#include "cli/hostd/protocol/reply.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hostd {

/// Members of this group have the role `operating` unless they are given another.
inline constexpr const char* operator_group = "haclient";

/// Implements the hidden mode `relevo-hostd --account USER [--password] [--from ADDRESS]`.
///
/// Reads the password, if one is required, from standard input. Returns 0 if the account is valid and the password is
/// correct, and prints `operator_group` if the user is a member. Otherwise prints the reason and returns 1.
int account_main(const std::string& user, bool with_password, const std::string& address);

/// Runs account_main() in a child process and waits for it. Blocks, so call it on a worker thread.
///
/// Returns 200 with {"groups"}, 401 if the account or the password is rejected, or 503 after a timeout of 10 s.
[[nodiscard]] Reply verify_account(const std::string& user, const std::string& password, bool with_password,
                                   const std::string& address);
/// Logs why verify_account() refused a password, and removes that reason from the reply so that no client learns it.
void log_failed_login(Reply& reply, const std::string& address);

}  // namespace relevo::cli::hostd
