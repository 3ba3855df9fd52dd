// Makes certbot follow the service that declares its directory: only the node with the virtual IP renews, and a hook
// deploys the result.
#pragma once

#include "common/base/result.hpp"

namespace relevo::unit_guard {

/// The hidden command that the drop-ins and the hook run.
inline constexpr const char* files_command = "service-files";
/// certbot runs its hooks in the order of their names, so this one sees the files that the others have written.
inline constexpr const char* certbot_hook = "/etc/letsencrypt/renewal-hooks/deploy/zz-relevo-sync";

/// Installs or removes the drop-ins for certbot's units, and the hook. It changes only what differs.
Status set_certbot_guard(bool is_wanted);

}  // namespace relevo::unit_guard
