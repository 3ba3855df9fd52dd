// Collects another host's part of a report through relevo-hostd.
#pragma once

#include "cli/diagnosis/report/content/log_filter.hpp"
#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::cluster_report {

/// Returns the host's data and its clock offset. The times of `selection` refer to the local clock.
Result<HostData> collect_remote(const io::Root& root, const std::string& host, const Selection& selection);

}  // namespace relevo::cli::cluster_report
