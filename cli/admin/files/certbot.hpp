// What certbot's unit and its deploy hook run, and the search for other schedulers of certbot.
#pragma once

#include "cli/plans/files/tree.hpp"

namespace relevo::cli::files {

/// Fails with the reason if this node must not renew certificates now.
Status may_renew();
/// Syncs the service that declares certbot's directory. It raises an alert after a failure, which certbot ignores.
Status deploy_renewal();

/// Returns the cron files and units that run certbot without the guard. It is empty unless `scope` has its directory.
[[nodiscard]] Strings other_certbot_schedulers(const Scope& scope);

}  // namespace relevo::cli::files
