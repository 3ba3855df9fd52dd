// Records the names that a resource agent writes into the configuration. `relevo apply` treats them as state.
#pragma once

#include <string_view>
#include <vector>

#include "cli/session/session.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::cib_admin {

/// Returns the operations to send together with a change of the value `name` of `owner`. They are empty unless a
/// resource agent has called this program, and writes that name for the first time.
[[nodiscard]] std::vector<cib::Operation> record_if_agent(const session::Session& session,
                                                          const cib::edit::PairOwner& owner, std::string_view name);

}  // namespace relevo::cli::cib_admin
