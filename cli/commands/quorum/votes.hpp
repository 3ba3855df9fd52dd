// Orders to the running cluster about its votes, for an emergency. They change no file. Words and texts of pcs(8).
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::quorum {

/// `expected-votes N`: as corosync-quorumtool -e.
int expected_votes(const std::vector<std::string>& args);
/// `unblock [--force]`: the nodes that never came are waited for no longer. Asks first; without a terminal it wants --force.
int unblock(const std::vector<std::string>& args);

}  // namespace relevo::cli::quorum
