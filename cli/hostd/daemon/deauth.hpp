// Implements `pcs host deauth`, which revokes the trust in hosts.
#pragma once

#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/daemon/web_certificate.hpp"
#include "cli/hostd/protocol/handlers.hpp"

namespace relevo::cli::hostd {

/// Removes the hosts that `request` names, or all hosts if it names none, but keeps this host's entry. Then replaces
/// the session key, and the web certificate unless the administrator installed it.
void deauthenticate_hosts(SharedData& shared_data, WebCertificate& certificate, const HostNames& request,
                          const Responder& responder);

}  // namespace relevo::cli::hostd
