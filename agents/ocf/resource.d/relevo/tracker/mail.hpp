// Mail notifications for state changes. A child process sends each mail, so a slow server cannot block the tracker.
#pragma once

#include <string>

#include "agents/tracker/rules.hpp"
#include "common/io/child.hpp"

namespace relevo::agents::tracker {

/// The internal command-line argument that makes the agent run send_mail().
constexpr const char* send_mail_argument = "mail";

/// Returns the child process that sends the mail about `event`. The message is passed in its environment.
[[nodiscard]] io::ChildSpec mail_process_for(const Mail& mail, const Instance& instance, const std::string& event);
/// The main function of that process. It uses plain SMTP (RFC 5321) without authentication, and logs a failure to
/// syslog. Returns the exit code.
int send_mail();

}  // namespace relevo::agents::tracker
