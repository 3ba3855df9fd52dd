// Warns that a prediction is based on a CIB that ACLs have filtered.
#pragma once

#include "resmgr/client/client.hpp"

namespace relevo::cli::session {

/// Prints a warning if the ACLs can hide part of the CIB from the caller.
void warn_about_partial_view(resmgr::Client& client);

}  // namespace relevo::cli::session
