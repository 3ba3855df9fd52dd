// Serves the requests that create, list and revoke API tokens.
#pragma once

#include "cli/hostd/daemon/replicator.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/daemon/tokens.hpp"
#include "cli/hostd/protocol/handlers.hpp"

namespace relevo::cli::hostd {

/// Returns the function that sets an entry of `shared_data`.
[[nodiscard]] StoreWriter writer_of(SharedData& shared_data);

/// Adds the handlers. They send a change to all hosts before they reply.
void add_api_token_handlers(Handlers& handlers, io::Loop& loop, SharedData& shared_data, Replicator& replicator);

}  // namespace relevo::cli::hostd
