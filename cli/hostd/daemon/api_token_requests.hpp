// Serves the requests that create, list and revoke API tokens.
#pragma once

#include "cli/hostd/core/reply.hpp"
#include "cli/hostd/daemon/replicator.hpp"
#include "cli/hostd/daemon/shared_data.hpp"

namespace relevo::cli::hostd {

/// Handles the operation `api-token`. `args` has `verb`, `requested_by`, and the token's `name`, `role` and `expires`.
/// A change is sent to all hosts before the reply, whose member `unreachable` names the hosts that did not confirm it.
void serve_api_token_request(SharedData& shared_data, Replicator& replicator, WallTime now, const nlohmann::json& args,
                             const Responder& responder);

}  // namespace relevo::cli::hostd
