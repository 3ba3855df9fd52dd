// Finds the SELinux denials of Relevo's processes in the audit log.
#pragma once

#include <string_view>

#include "common/base/time.hpp"
#include "resmgr/doctor/facts.hpp"
#include "resmgr/doctor/host_view.hpp"

namespace relevo::doctor {

/// Counts the denials in `log` for processes that have a cluster domain or one of Relevo's names.
/// It skips those that have a time before `since`.
[[nodiscard]] Denials find_denials(std::string_view log, WallTime since);

/// Returns the denials of the last 24 hours from the end of the log of auditd, or else of the journal.
[[nodiscard]] Denials read_denials(const HostView& host, WallTime now);

}  // namespace relevo::doctor
