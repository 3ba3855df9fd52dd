// Collects this host's part of a report with the permissions of the calling user.
#pragma once

#include "cli/diagnosis/report/content/log_filter.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::cluster_report {

/// Returns the files and logs without secrets. A file that cannot be collected contains the error message.
/// `with_doctor` adds doctor.txt, which has the findings for all hosts.
[[nodiscard]] HostData collect_local(const io::Root& root, const Selection& selection, bool with_doctor);

}  // namespace relevo::cli::cluster_report
