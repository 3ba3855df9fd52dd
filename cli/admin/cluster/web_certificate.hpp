// Checks whether the certificate of the web UI covers a virtual IP.
#pragma once

#include <string>

#include "common/io/root.hpp"

namespace relevo::cli::cluster_admin {

/// Prints a note if the self-signed web certificate does not cover a new address. Prints only if standard error is a
/// terminal, so scripts are not affected.
void warn_if_not_in_certificate(const io::Root& root, const std::string& address);

}  // namespace relevo::cli::cluster_admin
