// Starts the supervisor process, for `cluster start`, and for `cluster stop` if the previous supervisor has died.
#pragma once

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// Starts the supervisor in its own session, so that neither Ctrl-C nor a hangup reaches it. It takes over daemons that
/// are already running. With `stop_only`, it only stops them. Fails if the supervisor is not running after 5 s.
Status start_supervisor(const io::Root& root, bool stop_only = false);

}  // namespace relevo::cli::supervisor
