// `relevo vip`: addresses that servers share, for people who want nothing else. No word of clusters in any sentence;
// what it makes is an ordinary one, so every other command works on it, too.
#pragma once

#include <string>
#include <vector>

#include "cli/access/session.hpp"

namespace relevo::cli::vip {

int run(const std::vector<std::string>& args);

/// Prints a warning if fencing is enabled without a fence device.
void warn_if_fencing_blocks(access::Session& session);

}  // namespace relevo::cli::vip
