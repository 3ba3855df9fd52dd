// Reads the state of this node for an order. It changes nothing, and loads no module.
#pragma once

#include <string>

#include "cli/plans/mirror/protocol.hpp"

namespace relevo::cli::mirror {

/// Returns the state. Errors: the record is damaged, so no decision is safe.
Result<Survey> survey_here(const Order& order);
/// Returns the state of the DRBD resource, or nothing if it does not run.
[[nodiscard]] std::optional<takeover::DrbdState> drbd_state(const std::string& name);
/// Returns the signatures on a device.
Result<std::vector<Signature>> signatures_of(const std::string& device);
/// Returns the directory on which the mirror is mounted during the copy.
[[nodiscard]] std::string staging_path(const std::string& name);

}  // namespace relevo::cli::mirror
