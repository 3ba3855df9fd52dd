// `relevo service sync`, which deploys the declared files of this node.
//
//   1. Read the files, run the configuration tests, and check the keys of the certificates.
//   2. Run a trial with the files on a standby.
//   3. Reload or restart the units here, and wait for the health checks. After a failure, restore the previous files.
//   4. Record the revision, and install it on the other nodes, one at a time.
//
// The revision exists only from step 4 on, so no other node can fetch files that have not served clients. After an
// interruption before it, the files are ordinary local edits. After one in it, the other nodes catch up by themselves.
// If the service runs everywhere, the node with the addresses already gets the revision in step 3.
#pragma once

#include "cli/admin/files/checks.hpp"

namespace relevo::cli::files {

/// Runs the command for the service with this name or unit, and prints its progress.
/// It succeeds only if every online node has the revision.
Status sync(const std::string& name, const SyncOptions& options);

}  // namespace relevo::cli::files
