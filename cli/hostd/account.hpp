// Accounts of this host, asked in a process of its own: PAM's modules may hang, leak and crash.
#pragma once

#include <string>

#include "cli/hostd/talk.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::hostd {

/// Members of this group have the role `operating` unless they are given another.
inline constexpr const char* operator_group = "haclient";

/// The hidden mode `relevo-hostd --account USER [--password] [--from ADDRESS]`: the password comes on standard input.
/// Ends with 0 when the account is in good order, and the password right where one is asked for. It then prints
/// `operator_group` if the user is a member. Otherwise it prints the reason for the refusal.
int account_main(const std::string& user, bool with_password, const std::string& address);

/// Runs that program and waits for it: 200 with {"groups"}, or 401. For a thread that may wait.
[[nodiscard]] Reply ask_account(const std::string& user, const std::string& password, bool with_password,
                                const std::string& address);
/// Logs why ask_account() refused a password, and removes that reason from the reply so that no client learns it.
void log_failed_login(Reply& reply, const std::string& address);

}  // namespace relevo::cli::hostd
