// corosync-quorumtool: the quorum as Corosync's users read it.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::corosync {

/// -s (default), -l, -p, -m, -e, with -i, -a, -H, -o. Exit: 0 quorate (or done), 2 not quorate, 1 error.
/// Source: corosync-quorumtool(8).
int quorumtool(const std::vector<std::string>& args);

}  // namespace relevo::cli::corosync
