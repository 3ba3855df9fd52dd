// Reads the votes and timers that the safety warnings need from this node's cluster.conf.
#pragma once

#include <optional>

#include "common/io/root.hpp"
#include "resmgr/advice/verify_safety.hpp"

namespace relevo::cli::view {

/// Returns nothing if the file is missing or invalid.
[[nodiscard]] std::optional<relevo::advice::MembershipSettings> read_membership_settings(const io::Root& root);

}  // namespace relevo::cli::view
