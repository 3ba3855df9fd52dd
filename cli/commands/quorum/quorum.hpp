// `relevo quorum`: the quorum as corosync-quorumtool shows it, orders about its votes, the arbiter in the cluster's configuration.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::quorum {

int run(const std::vector<std::string>& args);

}  // namespace relevo::cli::quorum
