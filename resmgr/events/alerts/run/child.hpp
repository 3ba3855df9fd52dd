// Turns an alert call into the specification of a child process. The caller starts the process and handles its output.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/result.hpp"
#include "common/io/child.hpp"
#include "common/io/root.hpp"
#include "resmgr/events/alerts/calls.hpp"

namespace relevo::alerts {

/// Returns the current time. All calls for one event should use the same value.
[[nodiscard]] EventTime event_time_now();
/// Returns the path of sendmail, or an empty string if this host has none.
[[nodiscard]] std::string find_sendmail();
/// Returns why this host cannot execute the file at that path, or an empty message if it can.
/// For the path of a built-in alert, it checks the program that the alert needs.
[[nodiscard]] UserMessage why_unusable(const std::string& program);
/// Returns a process that runs the agent as the user hacluster, with Relevo's tools first in PATH.
///
/// `sequence` is the number of the call on this host.
/// Errors: not_found (the agent is unusable, or the user does not exist), permission (the caller is not root).
Result<io::ChildSpec> make_child_spec(Call call, std::uint64_t sequence, const EventTime& at, const io::Root& root);

}  // namespace relevo::alerts
